package io.stowage.system.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExitCauseTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\tat java.base/java.lang.Thread.run(Thread.java:1474)",
                "INFO member 0 has left",
                "stowage: the member stopped: null",
                "stowage: the member stopped: java.nio.channels.ClosedChannelException",
                "stowage: internal error: index 3"
            })
    void shouldRejectALineWithoutACause(final String line) {
        assertThat(ExitCause.isNamed(line, Set.of())).isFalse();
    }

    @Test
    void shouldRequireOneOfTheInjectedCauses() {
        final String line = "stowage: the member stopped: it stalled for 12 s";
        assertThat(ExitCause.isNamed(line, Set.of(ExitCause.FULL_DISK))).isFalse();
        assertThat(ExitCause.isNamed(line, Set.of(ExitCause.FULL_DISK, ExitCause.STALL)))
                .isTrue();
        assertThat(ExitCause.isNamed(line, Set.of())).isTrue();
    }
}
