package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The leader revokes a catch-up replay when the follower has recorded it, which may be before the follower's service has read it. */
@Timeout(60)
class CatchUpReplayTest {
    private static final int LOG = ConsensusModule.Configuration.logStreamId();

    @TempDir
    private Path directory;

    @Test
    void shouldKeepTheUnreadLogWhenTheReplayIsRevoked() {
        final MediaDriver.Context settings = new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("aeron").toString())
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(new SleepingMillisIdleStrategy())
                .publicationTermBufferLength(64 << 10);
        try (CrowdedDriver driver = CrowdedDriver.launch(settings);
                Aeron aeron = Aeron.connect(
                        new Aeron.Context().aeronDirectoryName(driver.driver().aeronDirectoryName()))) {
            final Image log = revokedWithOneUnreadEntry(aeron, LOG);
            final Image otherStream = revokedWithOneUnreadEntry(aeron, LOG + 1);

            await(otherStream::isClosed);

            assertThat(log.isClosed()).as("the log is closed").isFalse();
            assertThat(log.poll((entry, offset, length, header) -> {}, 2)).isOne();
        }
    }

    /**
     * Returns the service's image of a replay that was revoked with one entry unread. The channels match those of a
     * follower and of the leader's replay, and a second subscriber plays the follower's archive.
     */
    private static Image revokedWithOneUnreadEntry(final Aeron aeron, final int stream) {
        final String channel = "aeron:udp?control-mode=manual|tags=" + stream;
        final Subscription archive = aeron.addSubscription(channel, stream);
        final Subscription service = aeron.addSubscription(channel, stream);
        archive.addDestination("aeron:udp?endpoint=127.0.0.1:0");
        await(() -> archive.resolvedEndpoint() != null);
        final ExclusivePublication replay = aeron.addExclusivePublication(
                "aeron:udp?linger=0|eos=false|endpoint=" + archive.resolvedEndpoint(), stream);
        await(() -> service.isConnected() && replay.offer(new UnsafeBuffer(new byte[8])) > 0);
        await(() -> archive.poll((entry, offset, length, header) -> {}, 1) > 0);
        final Image image = service.imageAtIndex(0);
        replay.revoke();
        return image;
    }

    private static void await(final BooleanSupplier condition) {
        final IdleStrategy idle = new SleepingMillisIdleStrategy();
        while (!condition.getAsBoolean()) {
            assertThat(Thread.currentThread().isInterrupted()).as("timed out").isFalse();
            idle.idle();
        }
    }
}
