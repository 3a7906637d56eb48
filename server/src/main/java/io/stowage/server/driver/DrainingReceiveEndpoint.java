package io.stowage.server.driver;

import static io.aeron.protocol.HeaderFlyweight.HDR_TYPE_DATA;
import static io.aeron.protocol.HeaderFlyweight.HDR_TYPE_PAD;
import static io.aeron.protocol.HeaderFlyweight.HDR_TYPE_SETUP;

import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.Configuration;
import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ReceiveChannelEndpointSupplier;
import io.aeron.driver.media.ImageConnection;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.media.UdpChannelTransport;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.stowage.codecs.wire.Protocol;
import io.stowage.server.encryption.MemberEncryption;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A receive endpoint that reads queued datagrams in bulk, for a socket to which hundreds of clients publish. Aeron
 * reads one datagram per socket and duty cycle, and a cycle takes longer with more streams. With a few hundred clients,
 * heartbeats alone would arrive faster than they are read. Confined to the driver's receiver thread.
 */
public class DrainingReceiveEndpoint extends ReceiveChannelEndpoint {
    /**
     * The most datagrams read from a socket per duty cycle, so that one socket cannot starve the driver's other work.
     */
    static final int MAX_DATAGRAMS = 256;

    /** As in Aeron, an endpoint with several sockets stops replying to a source that has been idle for this long. */
    private static final long SOURCE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    /** An idle source sends a heartbeat every second. */
    private static final long RESPONSIVE_NS = TimeUnit.MILLISECONDS.toNanos(1_250);

    private static final int LOG_STREAM = ConsensusModule.Configuration.logStreamId();

    /** The indexes of a follower's sockets while it has two: it adds the catch-up replay first. */
    private static final int REPLAY_TRANSPORT = 0;

    private static final int LIVE_TRANSPORT = 1;

    private final SocketWriter writer = new SocketWriter(context);
    private boolean isPeerResponsive = true;
    private final Received received;
    private final DriverIdleStrategy activity;
    private final DatagramFilter filter;
    private final int port;
    private final CatchUpProgress catchUp = new CatchUpProgress();
    private final FrameValidator validator = new FrameValidator();
    private int expectedLogOffset;

    DrainingReceiveEndpoint(
            final UdpChannel channel,
            final DataPacketDispatcher dispatcher,
            final AtomicCounter status,
            final MediaDriver.Context context,
            final Received received,
            final DriverIdleStrategy activity,
            final DatagramFilter filter) {
        super(channel, dispatcher, status, context);
        this.received = received;
        this.activity = activity;
        this.filter = filter;
        this.port = channel.remoteData().getPort();
    }

    /**
     * Returns the factory with which one media driver creates receive endpoints that read datagrams in bulk. They
     * report traffic to {@code activity}, and apply {@code filter}.
     */
    public static ReceiveChannelEndpointSupplier supplier(
            final DriverIdleStrategy activity, final DatagramFilter filter) {
        final Received received = new Received();
        final MemberEncryption encryption = filter.encryption();
        return (channel, dispatcher, status, context) -> encryption != null
                ? new DecryptingReceiveEndpoint(
                        channel, dispatcher, status, context, received, activity, filter, encryption)
                : new DrainingReceiveEndpoint(channel, dispatcher, status, context, received, activity, filter);
    }

    @Override
    public int onDataPacket(
            final DataHeaderFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transportIndex) {
        onDatagram(buffer, length, source, transportIndex);
        // The log has one sender, who fills its datagrams if more are to come.
        if (!hasDestinationControl() || length > Protocol.MTU_LENGTH / 2) {
            drainSocket(transportIndex);
        }
        return length;
    }

    @Override
    public void onSetupMessage(
            final SetupFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transportIndex) {
        onDatagram(buffer, length, source, transportIndex);
        drainSocket(transportIndex);
    }

    @Override
    public void onRttMeasurement(
            final RttMeasurementFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transportIndex) {}

    @Override
    public void receiveHook(final UnsafeBuffer buffer, final int length, final InetSocketAddress source) {
        if (FrameDescriptor.frameType(buffer, 0) == DataHeaderFlyweight.HDR_TYPE_EXT) {
            final ByteBuffer reply = filter.reply(port, buffer, length, source);
            if (reply != null) {
                sendTo(reply, source);
            }
        }
    }

    @Override
    public void openDatagramChannel(final AtomicCounter status) {
        super.openDatagramChannel(status);
        writer.sizeBuffer(sendDatagramChannel);
    }

    @Override
    protected void send(final ByteBuffer frame, final int length, final ImageConnection[] connections) {
        final long nowNs = context.receiverCachedNanoClock().nanoTime();
        for (int index = 0; index < connections.length; index++) {
            final ImageConnection connection = connections[index];
            if (connection != null
                    && (!hasDestinationControl() || nowNs - connection.timeOfLastActivityNs < SOURCE_TIMEOUT_NS)) {
                isPeerResponsive = nowNs - connection.timeOfLastActivityNs < RESPONSIVE_NS;
                send(frame.position(0), length, index, connection.controlAddress);
            }
        }
        // All other sends answer a datagram that has just arrived.
        isPeerResponsive = true;
    }

    @Override
    protected void send(
            final ByteBuffer frame, final int length, final int transportIndex, final InetSocketAddress peer) {
        if (!hasDestinationControl()) {
            sendTo(frame, peer);
        } else if (hasDestination(transportIndex)) {
            writer.send(destination(transportIndex).receiveDatagramChannel(), frame, peer, false);
        }
    }

    @Override
    public int sendTo(final ByteBuffer frame, final InetSocketAddress peer) {
        return writer.send(sendDatagramChannel, frame, peer, isPeerResponsive) ? frame.remaining() : 0;
    }

    @Override
    public void sendNakMessage(
            final ImageConnection[] sources,
            final int sessionId,
            final int streamId,
            final int termId,
            final int termOffset,
            final int length) {
        final boolean isCatchingUp =
                streamId == LOG_STREAM && hasDestination(REPLAY_TRANSPORT) && hasDestination(LIVE_TRANSPORT);
        final int lostBytes = isCatchingUp ? catchUp.lostBytes(termId, termOffset, length) : length;
        if (lostBytes > 0) {
            validator.onNak(streamId, sessionId, termId, termOffset, lostBytes);
            super.sendNakMessage(sources, sessionId, streamId, termId, termOffset, lostBytes);
        }
    }

    private int onData(
            final DataHeaderFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transportIndex) {
        if (header.streamId() == LOG_STREAM) {
            if (transportIndex == LIVE_TRANSPORT
                    && hasDestination(REPLAY_TRANSPORT)
                    && catchUp.isFarAhead(header.termId(), header.termOffset())) {
                return length;
            }
            if (header.termOffset() != expectedLogOffset) {
                activity.onRetryDue();
            }
            expectedLogOffset = header.termOffset() + (header.frameLength() == 0 ? 0 : length);
            if (transportIndex == REPLAY_TRANSPORT) {
                catchUp.onReceived(header.termId(), expectedLogOffset);
            }
        }
        if (length > DataHeaderFlyweight.HEADER_LENGTH || header.headerType() == HDR_TYPE_PAD) {
            activity.onReceived(header.streamId());
        } else if (revokesCatchUpReplay(header, buffer, length)) {
            return length;
        } else if (header.streamId() == LOG_STREAM && DataHeaderFlyweight.isEndOfStream(buffer)) {
            // The election after a hand-over begins when the archive has seen the end of the log.
            activity.onLogEnded();
        }
        return super.onDataPacket(header, buffer, length, source, transportIndex);
    }

    /**
     * Returns whether a frame is the heartbeat that revokes a catch-up replay. The leader's archive sends it as soon as
     * the follower has recorded the replay. If the follower has not added the live log as a second destination by then,
     * its image closes with entries that the service has not read, and the consensus module waits for the service
     * forever. The heartbeat is therefore dropped, as the network might have done; the leader also ends the catch-up
     * with a message.
     */
    private boolean revokesCatchUpReplay(
            final DataHeaderFlyweight header, final UnsafeBuffer buffer, final int length) {
        return hasDestinationControl()
                && header.streamId() == LOG_STREAM
                && DataHeaderFlyweight.isHeartbeat(buffer, length)
                && DataHeaderFlyweight.isRevoked(buffer);
    }

    private void drainSocket(final int transportIndex) {
        final UdpChannelTransport socket = hasDestinationControl() ? destination(transportIndex) : this;
        for (int i = 1; i < MAX_DATAGRAMS; i++) {
            final InetSocketAddress source = socket.receive(received.bytes);
            if (source == null) {
                return;
            }
            final int length = received.bytes.position();
            if (isValidFrame(received.buffer, length)) {
                receiveHook(received.buffer, length, source);
                onDatagram(received.buffer, length, source, transportIndex);
            }
        }
    }

    /** Returns the configured port; 0 if it is ephemeral, or the endpoint has several sockets. */
    final int port() {
        return port;
    }

    /** Every datagram passes through here before it reaches a stream. */
    void onDatagram(
            final UnsafeBuffer buffer, final int length, final InetSocketAddress source, final int transportIndex) {
        dispatch(buffer, length, source, transportIndex, filter);
    }

    final void dispatch(
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transportIndex,
            final DatagramFilter dataFilter) {
        switch (FrameDescriptor.frameType(buffer, 0)) {
            case HDR_TYPE_DATA, HDR_TYPE_PAD -> {
                received.data.wrap(buffer);
                // A follower merges the log from two sources, which overlap by design.
                if (counted(validator.isValid(received.data, length))
                        && dataFilter.accepts(port, buffer, length)
                        && (received.data.streamId() == LOG_STREAM || validator.claimRange())) {
                    onData(received.data, buffer, length, source, transportIndex);
                }
            }
            case HDR_TYPE_SETUP -> {
                activity.onActivity();
                received.setup.wrap(buffer);
                if (counted(validator.isValid(received.setup, length, context.imageLivenessTimeoutNs()))) {
                    super.onSetupMessage(received.setup, buffer, length, source, transportIndex);
                }
            }
            // RTT measurements are not used.
            default -> {}
        }
    }

    private boolean counted(final boolean isValid) {
        if (!isValid) {
            context.systemCounters()
                    .get(SystemCounterDescriptor.INVALID_PACKETS)
                    .increment();
        }
        return isValid;
    }

    /**
     * The buffer for the current datagram. All receive endpoints of a driver share it, because they run on one thread.
     */
    static final class Received {
        private final ByteBuffer bytes =
                BufferUtil.allocateDirectAligned(Configuration.MAX_UDP_PAYLOAD_LENGTH, BitUtil.CACHE_LINE_LENGTH);
        private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        private final DataHeaderFlyweight data = new DataHeaderFlyweight(buffer);
        private final SetupFlyweight setup = new SetupFlyweight(buffer);
    }
}
