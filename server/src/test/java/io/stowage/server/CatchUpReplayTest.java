package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.stowage.faults.FreePorts;
import io.stowage.server.driver.CrowdedDriver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a follower receives the replay with which it catches up. */
@Timeout(60)
class CatchUpReplayTest {
    private static final int LOG = ConsensusModule.Configuration.logStreamId();

    @TempDir
    private Path directory;

    /** The leader revokes a catch-up replay when the follower has recorded it, which may be before the follower's service has read it. */
    @Test
    void shouldKeepTheUnreadLogWhenTheReplayIsRevoked() {
        try (CrowdedDriver driver = CrowdedDriver.launch(settings());
                Aeron aeron = Aeron.connect(
                        new Aeron.Context().aeronDirectoryName(driver.driver().aeronDirectoryName()))) {
            final Image log = revokedWithOneUnreadEntry(aeron, LOG);
            final Image otherStream = revokedWithOneUnreadEntry(aeron, LOG + 1);

            await(otherStream::isClosed);

            assertThat(log.isClosed()).as("the log is closed").isFalse();
            assertThat(log.poll((entry, offset, length, header) -> {}, 2)).isOne();
        }
    }

    @Test
    void shouldNotRequestWhatTheReplayHasYetToSend() throws IOException {
        final int port = FreePorts.inARow(2);
        try (CrowdedDriver driver = CrowdedDriver.launch(settings());
                Aeron aeron = Aeron.connect(
                        new Aeron.Context().aeronDirectoryName(driver.driver().aeronDirectoryName()));
                DatagramChannel replay = DatagramChannel.open()
                        .connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port));
                DatagramChannel live = DatagramChannel.open()
                        .connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port + 1))) {
            final Subscription log = aeron.addSubscription("aeron:udp?control-mode=manual", LOG);
            log.addDestination("aeron:udp?endpoint=127.0.0.1:" + port);
            log.addDestination("aeron:udp?endpoint=127.0.0.1:" + (port + 1));
            final ByteBuffer setup = ByteBuffer.allocate(SetupFlyweight.HEADER_LENGTH);
            new SetupFlyweight(setup)
                    .streamId(LOG)
                    .termLength(64 << 10)
                    .mtuLength(1408)
                    .headerType(HeaderFlyweight.HDR_TYPE_SETUP)
                    .frameLength(setup.capacity());
            exchange(replay, setup, HeaderFlyweight.HDR_TYPE_SM);
            exchange(live, heartbeat(8192), HeaderFlyweight.HDR_TYPE_SM);

            assertThat(requestedBytes(replay, 1024)).isEqualTo(1024);

            // Without the replay, the rest is lost too.
            log.removeDestination("aeron:udp?endpoint=127.0.0.1:" + port);
            int requested;
            do {
                requested = requestedBytes(live, 8192);
            } while (requested == 1024);
            assertThat(requested).isEqualTo(8192);
        }
    }

    private static int requestedBytes(final DatagramChannel source, final int sentBytes) throws IOException {
        return new NakFlyweight(exchange(source, heartbeat(sentBytes), HeaderFlyweight.HDR_TYPE_NAK)).length();
    }

    private static ByteBuffer heartbeat(final int position) {
        final ByteBuffer frame = ByteBuffer.allocate(DataHeaderFlyweight.HEADER_LENGTH);
        new DataHeaderFlyweight(frame).streamId(LOG).termOffset(position).headerType(HeaderFlyweight.HDR_TYPE_DATA);
        return frame;
    }

    /** Repeats a frame until a reply of the given type arrives. */
    private static ByteBuffer exchange(final DatagramChannel source, final ByteBuffer frame, final int replyType)
            throws IOException {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(5);
        final ByteBuffer reply = ByteBuffer.allocate(128);
        source.configureBlocking(false);
        while (!Thread.currentThread().isInterrupted()) {
            try {
                source.write(frame.clear());
                if (source.read(reply.clear()) > 0 && new HeaderFlyweight(reply).headerType() == replyType) {
                    return reply;
                }
            } catch (final PortUnreachableException notBoundYet) {
                // The driver opens its sockets asynchronously.
            }
            idle.idle();
        }
        throw new AssertionError("timed out");
    }

    private MediaDriver.Context settings() {
        return new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("aeron").toString())
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(new SleepingMillisIdleStrategy())
                .publicationTermBufferLength(64 << 10);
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
