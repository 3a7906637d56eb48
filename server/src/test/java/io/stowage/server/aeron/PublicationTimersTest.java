package io.stowage.server.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.SendChannelEndpoint;
import io.stowage.faults.FreePorts;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a real media driver in virtual time, in which Aeron's own timers of 100 ms never expire. */
@Timeout(60)
class PublicationTimersTest {
    private static final int STREAM = ConsensusModule.Configuration.logStreamId();
    private static final long STEP_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final int STEPS = 200;

    private final PublicationTimers timers = new PublicationTimers();
    private final CachedNanoClock clock = new CachedNanoClock();

    @Test
    void shouldConnectALateFollowerAndEndTheLogBeforeAeronWould(@TempDir final Path directory) {
        clock.update(System.nanoTime());
        timers.failingOver(true);
        final String channel = "aeron:udp?alias=log|term-length=64k|endpoint=127.0.0.1:" + FreePorts.inARow(1);
        try (MediaDriver driver = launch(directory);
                Aeron aeron = Aeron.connect(new Aeron.Context()
                        .aeronDirectoryName(driver.aeronDirectoryName())
                        .driverAgentInvoker(driver.sharedAgentInvoker())
                        .useConductorAgentInvoker(true))) {
            final Publication log = aeron.addExclusivePublication(channel, STREAM);
            run(driver, aeron);

            final Subscription follower = aeron.addSubscription(channel, STREAM);
            run(driver, aeron);
            assertThat(follower.isConnected()).isTrue();

            log.close();
            run(driver, aeron);
            assertThat(follower.imageAtIndex(0).isEndOfStream()).isTrue();
        }
    }

    private void run(final MediaDriver driver, final Aeron aeron) {
        for (int i = 0; i < STEPS; i++) {
            clock.advance(STEP_NS);
            timers.poll(clock.nanoTime());
            driver.sharedAgentInvoker().invoke();
            aeron.conductorAgentInvoker().invoke();
        }
    }

    private MediaDriver launch(final Path directory) {
        return MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("driver").toString())
                .threadingMode(ThreadingMode.INVOKER)
                .nanoClock(clock)
                .sendChannelEndpointSupplier(
                        (channel, status, context) -> new SendChannelEndpoint(channel, status, context) {
                            @Override
                            public void registerForSend(final NetworkPublication publication) {
                                super.registerForSend(publication);
                                timers.onAdded(publication, clock.nanoTime());
                            }
                        }));
    }
}
