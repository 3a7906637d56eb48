package io.stowage.server.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.stowage.codecs.wire.DriverTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that a media driver and its client stay connected when the wall clock jumps. */
@Timeout(60)
@Tag("slow")
class DriverClockTest {
    private static final long LIVENESS_MS = 2_000;
    private static final long KEEP_ALIVE_MS = 100;

    private final AtomicLong aheadMs = new AtomicLong();

    @Test
    void shouldKeepClientConnectedAcrossClockJumps() {
        final String directory = CommonContext.generateRandomDirName();
        final DriverTime time = new DriverTime(directory);
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
                        .aeronDirectoryName(directory)
                        .dirDeleteOnShutdown(true)
                        .threadingMode(ThreadingMode.SHARED)
                        .sharedIdleStrategy(new SleepingMillisIdleStrategy(1))
                        .epochClock(() -> System.currentTimeMillis() + aheadMs.get())
                        .cachedEpochClock(new DriverClock(directory))
                        .timerIntervalNs(TimeUnit.MILLISECONDS.toNanos(KEEP_ALIVE_MS))
                        .clientLivenessTimeoutNs(TimeUnit.MILLISECONDS.toNanos(LIVENESS_MS)));
                Aeron client = Aeron.connect(new Aeron.Context()
                        .aeronDirectoryName(driver.aeronDirectoryName())
                        .epochClock(time)
                        .keepAliveIntervalNs(TimeUnit.MILLISECONDS.toNanos(KEEP_ALIVE_MS))
                        .driverTimeoutMs(LIVENESS_MS)
                        .errorHandler(expected -> {}))) {
            for (final long seconds : List.of(3_600L, -86_400L, 30L * 86_400, 0L)) {
                aheadMs.set(TimeUnit.SECONDS.toMillis(seconds));
                waitPastLivenessTimeout(time, client);

                assertThat(client.isClosed())
                        .as("after a step to %d s", seconds)
                        .isFalse();
                client.addSubscription("aeron:ipc", 1).close();
            }
        }
    }

    /**
     * Waits until the driver has run on the changed clock for longer than the liveness timeout, or the client has
     * closed.
     */
    private void waitPastLivenessTimeout(final DriverTime time, final Aeron client) {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(10);
        final long enoughMs = System.currentTimeMillis() + aheadMs.get() + 2 * LIVENESS_MS;
        while (!client.isClosed() && Math.abs(time.time() - enoughMs) > LIVENESS_MS / 2) {
            idle.idle();
        }
    }
}
