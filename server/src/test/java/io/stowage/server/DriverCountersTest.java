package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.stowage.server.driver.CrowdedDriver;
import io.stowage.server.driver.EmbeddedDriver;
import io.stowage.server.lifecycle.ServerException;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.agrona.concurrent.status.CountersManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the driver's counter buffer is sized for the configured sessions, and that too high a limit is refused.
 */
class DriverCountersTest {
    private static final int BYTES_PER_SESSION = 24 * 128;

    @ParameterizedTest
    @ValueSource(ints = {1, 4_096, 87_381, 87_382, 131_072})
    void shouldHaveCountersForAllSessionsInAFileThatTheDriverCanMap(final int sessions) {
        final int bytes = EmbeddedDriver.counterBytes(sessions);
        assertThat((long) bytes).isGreaterThanOrEqualTo((long) sessions * BYTES_PER_SESSION);
        assertThat(5L * bytes + Configuration.conductorBufferLength() + Configuration.toClientsBufferLength())
                .isLessThan(Integer.MAX_VALUE - (2L << 20));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldFreeUnusedCountersAndKeepThemUsable(@TempDir final Path directory) throws IOException {
        final MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("aeron").toString())
                .threadingMode(ThreadingMode.INVOKER)
                .sharedIdleStrategy(YieldingIdleStrategy.INSTANCE)
                .counterValuesBufferLength(EmbeddedDriver.counterBytes(4_096));
        try (CrowdedDriver _ = CrowdedDriver.launch(context)) {
            final Process du = new ProcessBuilder("du", "-m", context.cncFile().toString()).start();
            assertThat(Integer.parseInt(du.inputReader().readLine().split("\t", -1)[0]))
                    .isBetween(8, 16);

            final CountersManager counters = context.countersManager();
            for (int i = 0; i < 5_000; i++) {
                assertThat(counters.getCounterLabel(counters.allocate("counter " + i)))
                        .isEqualTo("counter " + i);
            }
        }
    }

    @Test
    void shouldNameSettingWhenSessionLimitIsTooHigh() {
        assertThatThrownBy(() -> EmbeddedDriver.counterBytes(131_073))
                .isInstanceOf(ServerException.class)
                .hasMessage(
                        "session.max-sessions can be at most 131072 (the media driver's counter limit), not 131073");
    }
}
