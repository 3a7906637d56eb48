package io.stowage.server.driver;

import static io.aeron.protocol.HeaderFlyweight.HDR_TYPE_ERR;
import static io.aeron.protocol.HeaderFlyweight.HDR_TYPE_NAK;
import static io.aeron.protocol.HeaderFlyweight.HDR_TYPE_RSP_SETUP;
import static io.aeron.protocol.HeaderFlyweight.HDR_TYPE_RTTM;
import static io.aeron.protocol.HeaderFlyweight.HDR_TYPE_SM;

import io.aeron.driver.Configuration;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.SendChannelEndpointSupplier;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.ErrorFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.stowage.server.encryption.MemberEncryption;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A send endpoint that reads queued control messages in bulk, rather than one per duty cycle. It is for a socket that
 * carries hundreds of streams to one destination, as in a process with many clients. The counterpart of
 * {@link DrainingReceiveEndpoint}. Confined to the driver's sender thread.
 */
public class DrainingSendEndpoint extends IsolatingSendEndpoint {
    private final HeartbeatThrottle heartbeats = new HeartbeatThrottle();
    private final DataHeaderFlyweight outgoing = new DataHeaderFlyweight();
    private final Received received;
    private final DriverIdleStrategy activity;
    private final DatagramFilter filter;

    DrainingSendEndpoint(
            final UdpChannel channel,
            final AtomicCounter status,
            final MediaDriver.Context context,
            final Received received,
            final DriverIdleStrategy activity,
            final DatagramFilter filter) {
        super(channel, status, context);
        this.received = received;
        this.activity = activity;
        this.filter = filter;
    }

    /**
     * Returns the factory with which one media driver creates send endpoints that read control messages in bulk. They
     * report NAKs to {@code activity}, and pass outgoing datagrams to {@code filter}.
     */
    public static SendChannelEndpointSupplier supplier(final DriverIdleStrategy activity, final DatagramFilter filter) {
        final Received received = new Received();
        final MemberEncryption encryption = filter.encryption();
        return (channel, status, context) -> encryption != null
                ? new EncryptingSendEndpoint(channel, status, context, received, activity, filter, encryption)
                : new DrainingSendEndpoint(channel, status, context, received, activity, filter);
    }

    @Override
    public int send(final ByteBuffer datagram) {
        filter.onSend(datagram);
        final int length = datagram.remaining();
        if (heartbeats.isSuppressed(datagram)) {
            return length;
        }
        outgoing.wrap(datagram, datagram.position(), length);
        final int sent = transmit(datagram);
        if (isData(outgoing) && sent == length) {
            activity.onSent(outgoing.streamId());
        } else if (isData(outgoing)) {
            activity.onRetryDue();
        }
        return sent;
    }

    private static boolean isData(final DataHeaderFlyweight frame) {
        final int type = frame.headerType();
        return (type == DataHeaderFlyweight.HDR_TYPE_DATA || type == DataHeaderFlyweight.HDR_TYPE_PAD)
                && frame.frameLength() > 0;
    }

    /** Aeron resolves a name again only while its address is silent, but another member may have taken that address. */
    @Override
    public void checkForReResolution(final long nowNs, final DriverConductorProxy conductor) {
        super.checkForReResolution(nowNs, conductor);
        for (int i = 0; i < destinations.size(); i++) {
            final String endpoint = destinations.get(i).endpoint();
            final InetSocketAddress address = destinations.get(i).peer().address;
            if (!address.isUnresolved() && filter.hasMoved(endpoint, address.getAddress())) {
                conductor.reResolveEndpoint(endpoint, this, address);
            }
        }
    }

    @Override
    public void registerForSend(final NetworkPublication publication) {
        super.registerForSend(publication);
        activity.onPublication(publication);
    }

    @Override
    public void unregisterForSend(final NetworkPublication publication) {
        heartbeats.forget(publication.sessionId());
        super.unregisterForSend(publication);
    }

    @Override
    public boolean isValidFrame(final UnsafeBuffer buffer, final int length) {
        received.status.wrap(buffer);
        received.nak.wrap(buffer);
        received.error.wrap(buffer);
        final boolean isValid = switch (FrameDescriptor.frameType(buffer, 0)) {
            case HDR_TYPE_SM ->
                length >= StatusMessageFlyweight.HEADER_LENGTH
                        && received.status.frameLength() == length
                        && FrameValidator.isOffset(received.status.consumptionTermOffset(), Integer.MAX_VALUE)
                        && received.status.receiverWindowLength() >= 0;
            // Aeron itself checks a NAK's range against the term.
            case HDR_TYPE_NAK ->
                length >= NakFlyweight.HEADER_LENGTH
                        && FrameValidator.isOffset(received.nak.termOffset(), Integer.MAX_VALUE);
            case HDR_TYPE_ERR ->
                length >= ErrorFlyweight.HEADER_LENGTH
                        && length <= ErrorFlyweight.MAX_ERROR_FRAME_LENGTH
                        && buffer.getInt(ErrorFlyweight.ERROR_STRING_FIELD_OFFSET)
                                == length - ErrorFlyweight.HEADER_LENGTH;
            case HDR_TYPE_RTTM, HDR_TYPE_RSP_SETUP -> false;
            default -> true;
        };
        // Aeron rejects and counts an empty datagram.
        return super.isValidFrame(buffer, isValid ? length : 0);
    }

    @Override
    public void onStatusMessage(
            final StatusMessageFlyweight message,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final DriverConductorProxy conductor) {
        super.onStatusMessage(message, buffer, length, source, conductor);
        for (int i = 1; i < DrainingReceiveEndpoint.MAX_DATAGRAMS; i++) {
            final InetSocketAddress next = receive(received.bytes);
            if (next == null) {
                return;
            }
            final int bytes = received.bytes.position();
            if (isValidFrame(received.buffer, bytes)) {
                receiveHook(received.buffer, bytes, next);
                dispatch(bytes, next, conductor);
            }
        }
    }

    @Override
    public void onNakMessage(
            final NakFlyweight message, final UnsafeBuffer buffer, final int length, final InetSocketAddress source) {
        activity.onActivity();
        try {
            super.onNakMessage(message, buffer, length, source);
        } catch (final IndexOutOfBoundsException | IllegalArgumentException startsInsideAFrame) {
            context.systemCounters()
                    .get(SystemCounterDescriptor.INVALID_PACKETS)
                    .increment();
        }
    }

    private void dispatch(final int length, final InetSocketAddress source, final DriverConductorProxy conductor) {
        switch (FrameDescriptor.frameType(received.buffer, 0)) {
            case HDR_TYPE_SM -> super.onStatusMessage(received.status, received.buffer, length, source, conductor);
            case HDR_TYPE_NAK -> onNakMessage(received.nak, received.buffer, length, source);
            case HDR_TYPE_ERR -> onError(received.error, received.buffer, length, source, conductor);
            // Neither RTT measurements nor Aeron's response channels are used.
            default -> {}
        }
    }

    /** The buffer for the current datagram. All send endpoints of a driver share it, because they run on one thread. */
    static final class Received {
        private final ByteBuffer bytes =
                BufferUtil.allocateDirectAligned(Configuration.MAX_UDP_PAYLOAD_LENGTH, BitUtil.CACHE_LINE_LENGTH);
        private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        private final StatusMessageFlyweight status = new StatusMessageFlyweight(buffer);
        private final NakFlyweight nak = new NakFlyweight(buffer);
        private final ErrorFlyweight error = new ErrorFlyweight(buffer);
    }
}
