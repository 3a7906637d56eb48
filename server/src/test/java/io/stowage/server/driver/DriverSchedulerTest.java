package io.stowage.server.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.stowage.server.lifecycle.Wakeups;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a real media driver. The test's thread plays the consensus module. */
@Timeout(60)
class DriverSchedulerTest {
    private static final int LOG = ConsensusModule.Configuration.logStreamId();
    private static final long SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(25);

    private final Wakeups wakeups = new Wakeups();
    private final DriverScheduler scheduler = new DriverScheduler(wakeups, -1);
    private CrowdedDriver driver;
    private Aeron own;
    private Subscription subscription;
    private Publication publication;

    @BeforeEach
    void start(@TempDir final Path directory) throws InterruptedException {
        wakeups.enable();
        driver = CrowdedDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("aeron").toString())
                .threadingMode(ThreadingMode.SHARED)
                .publicationTermBufferLength(64 << 10)
                .sharedIdleStrategy(scheduler));
        own = wakeups.connect(client());
        subscription = own.addSubscription("aeron:udp?endpoint=127.0.0.1:0", LOG);
        await(() -> subscription.resolvedEndpoint() != null);
        publication = own.addPublication("aeron:udp?endpoint=" + subscription.resolvedEndpoint(), LOG);
        await(() -> publication.availableWindow() > 0 && subscription.isConnected());
        await(() -> scheduler.runInline(0, SLEEP_NS));
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(own, driver);
    }

    @Test
    void shouldWakeTheArchiveForEachLogEntry() throws InterruptedException {
        for (int i = 0; i < 20; i++) {
            wakeups.archive().endSleep();
            publish();
            await(() -> scheduler.runInline(0, SLEEP_NS) && receive());
            assertThat(wakeups.archive().endSleep()).isTrue();
        }
    }

    @Test
    void shouldKeepRunningWhileTheConsensusModuleIsBlocked() throws InterruptedException {
        publish();
        await(this::receive);
        await(() -> scheduler.runInline(0, SLEEP_NS));
    }

    @Test
    void shouldPollOnlyWhileAnotherProcessIsConnected() throws InterruptedException {
        try (Aeron foreign = Aeron.connect(client())) {
            foreign.addSubscription("aeron:ipc", 1);
            await(() -> {
                for (int i = 0; i < 50; i++) {
                    if (scheduler.runInline(0, SLEEP_NS)) {
                        return false;
                    }
                    wakeups.service().park(SLEEP_NS / 5);
                }
                return true;
            });
        }
        await(() -> scheduler.runInline(0, SLEEP_NS));
    }

    @Test
    void shouldSleepWhileNothingArrives() {
        int cycles = 0;
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        for (; System.nanoTime() - endNs < 0; cycles++) {
            if (!scheduler.runInline(0, SLEEP_NS)) {
                wakeups.consensus().park(SLEEP_NS);
            }
        }
        // A slower machine has fewer cycles.
        assertThat(cycles).isLessThan(300);
    }

    @Test
    void shouldDeliverDeferredCommitPositionsInOrderWithoutFurtherTraffic() throws InterruptedException {
        final Subscription follower = own.addSubscription("aeron:udp?endpoint=127.0.0.1:0", CommitFrames.STREAM);
        await(() -> follower.resolvedEndpoint() != null);
        final Publication leader =
                own.addPublication("aeron:udp?endpoint=" + follower.resolvedEndpoint(), CommitFrames.STREAM);
        await(() -> leader.availableWindow() > 0 && follower.isConnected());
        await(() -> scheduler.runInline(0, SLEEP_NS));
        final List<Long> sent = LongStream.rangeClosed(1, 30).boxed().toList();

        for (final long position : sent) {
            assertThat(leader.offer(CommitFrames.message(1, position))).isPositive();
            wakeups.driver().wake();
            scheduler.runInline(1, SLEEP_NS);
        }

        final List<Long> received = new ArrayList<>();
        await(() -> {
            scheduler.runInline(0, SLEEP_NS);
            follower.poll((buffer, offset, _, _) -> received.add(CommitFrames.position(buffer, offset)), sent.size());
            return received.size() >= sent.size();
        });
        assertThat(received).isEqualTo(sent);
        assertThat(own.countersReader().getCounterValue(SystemCounterDescriptor.NAK_MESSAGES_SENT.id()))
                .isZero();
    }

    private Aeron.Context client() {
        return new Aeron.Context().aeronDirectoryName(driver.driver().aeronDirectoryName());
    }

    private void publish() {
        assertThat(publication.offer(new UnsafeBuffer(new byte[8]))).isPositive();
        wakeups.driver().wake();
    }

    private boolean receive() {
        return subscription.poll((buffer, offset, length, header) -> {}, 1) > 0;
    }

    private static void await(final BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(1);
        }
    }
}
