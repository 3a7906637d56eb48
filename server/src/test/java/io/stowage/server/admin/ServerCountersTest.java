package io.stowage.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.stowage.server.config.IdleStrategyKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ServerCountersTest {
    @Test
    void shouldStayReadableAfterAeronClientCloses() {
        // given
        try (MediaDriver driver = MediaDriver.launchEmbedded(new MediaDriver.Context()
                .aeronDirectoryName(CommonContext.generateRandomDirName())
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .sharedIdleStrategy(IdleStrategyKind.SLEEP.create())
                .threadingMode(ThreadingMode.SHARED))) {
            final Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            final ServerCounters counters = new ServerCounters(aeron);
            counters.set(ServerCounter.JOURNAL_POSITION, 41);
            counters.increment(ServerCounter.JOURNAL_POSITION);

            // when
            aeron.close();

            // then
            assertThat(counters.get(ServerCounter.JOURNAL_POSITION)).isEqualTo(42);
        }
    }
}
