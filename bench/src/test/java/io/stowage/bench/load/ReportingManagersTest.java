package io.stowage.bench.load;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.Aeron;
import io.stowage.codecs.Role;
import io.stowage.engine.state.Limits;
import io.stowage.server.config.IdleStrategyKind;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ReportingManagersTest {
    @TempDir
    private Path scratch;

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldEndWithARefusalAndNotWaitForAnotherAnswer() {
        final Limits limits = Limits.small();
        final int[] tooMany = IntStream.rangeClosed(1, limits.stagedRows()).toArray();
        try (LoadedServer server = LoadedServer.threaded(scratch, limits, IdleStrategyKind.BACKOFF);
                Aeron aeron = server.connectAeron()) {
            assertThatThrownBy(() -> ReportingManagers.report(
                            server.session(aeron, Role.EXTENT_MANAGER, 1), tooMany, IdleStrategyKind.BACKOFF.create()))
                    .hasMessageStartingWith("a report was answered ");
        }
    }
}
