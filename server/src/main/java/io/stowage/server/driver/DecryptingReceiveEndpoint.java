package io.stowage.server.driver;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.media.UdpChannelTransport;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.stowage.server.encryption.EnvelopeLayout;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.encryption.MemberStreams;
import io.stowage.server.encryption.PeerKind;
import io.stowage.server.encryption.Rejection;
import io.stowage.server.encryption.Responder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A receive endpoint that decrypts datagrams, drops those that their sender may not send, and encrypts the replies. A
 * follower reads the log through sockets that bypass the endpoint's {@code receive} and {@code sendTo}, so those cannot be
 * the hooks. Confined to the driver's receiver thread.
 */
final class DecryptingReceiveEndpoint extends DrainingReceiveEndpoint {
    private final MemberEncryption encryption;
    private final DriverIdleStrategy activity;
    private final DatagramFilter filter;
    private final Int2ObjectHashMap<Responder> responders = new Int2ObjectHashMap<>();
    private final UnsafeBuffer outgoing = new UnsafeBuffer();

    DecryptingReceiveEndpoint(
            final UdpChannel channel,
            final DataPacketDispatcher dispatcher,
            final AtomicCounter status,
            final MediaDriver.Context context,
            final Received received,
            final DriverIdleStrategy activity,
            final DatagramFilter filter,
            final MemberEncryption encryption) {
        super(channel, dispatcher, status, context, received, activity, filter);
        this.encryption = encryption;
        this.activity = activity;
        this.filter = filter;
    }

    @Override
    public boolean isValidFrame(final UnsafeBuffer buffer, final int length) {
        if (EnvelopeLayout.matches(buffer, length) || super.isValidFrame(buffer, length)) {
            return true;
        }
        encryption.reject(Rejection.AUTHENTICATION, null);
        return false;
    }

    @Override
    public void receiveHook(final UnsafeBuffer buffer, final int length, final InetSocketAddress source) {
        if (isQuery(buffer) && encryption.admits(PeerKind.PLAINTEXT, port(), buffer, length, source)) {
            super.receiveHook(buffer, length, source);
        }
    }

    @Override
    void onDatagram(
            final UnsafeBuffer buffer, final int length, final InetSocketAddress source, final int transportIndex) {
        if (!EnvelopeLayout.matches(buffer, length)) {
            if (encryption.isLivenessProbe(port(), buffer, length)) {
                answerProbe(buffer, length, source);
            } else if (!isQuery(buffer) && encryption.admits(PeerKind.PLAINTEXT, port(), buffer, length, source)) {
                super.onDatagram(buffer, length, source, transportIndex);
            }
            return;
        }
        final Responder responder = responder(transportIndex);
        final int plainLength = responder.receive(buffer, length, source);
        if (plainLength == 0) {
            activity.onActivity();
            return;
        }
        final PeerKind peer = responder.lastPeer();
        if (!super.isValidFrame(buffer, plainLength) || !encryption.admits(peer, port(), buffer, plainLength, source)) {
            return;
        }
        if (isQuery(buffer)) {
            final ByteBuffer reply = filter.reply(port(), buffer, plainLength, source);
            if (reply != null) {
                responder.send(reply, source, peer);
            }
        } else {
            // The filter believes what it reads about elections.
            dispatch(
                    buffer,
                    plainLength,
                    source,
                    transportIndex,
                    peer == PeerKind.MEMBER ? filter : DatagramFilter.NONE);
        }
    }

    @Override
    protected void send(
            final ByteBuffer frame, final int length, final int transportIndex, final InetSocketAddress destination) {
        outgoing.wrap(frame);
        final long key = MemberStreams.keyOf(outgoing);
        final PeerKind peer = encryption.owners().of(key);
        if (peer != PeerKind.PLAINTEXT) {
            final Responder responder = responders.get(transportIndex);
            if (responder != null) {
                responder.send(frame, destination, peer);
            }
        } else if (!encryption.isRequired() || MemberStreams.streamId(key) == MemberStreams.INGRESS) {
            super.send(frame, length, transportIndex, destination);
        }
    }

    @Override
    public void removeDestination(final int transportIndex) {
        responders.remove(transportIndex);
        super.removeDestination(transportIndex);
    }

    /** Acknowledges a setup frame with a window of zero. The sender sees a connection, but no stream is created here. */
    private void answerProbe(final UnsafeBuffer frame, final int length, final InetSocketAddress source) {
        if (length >= SetupFlyweight.HEADER_LENGTH) {
            final SetupFlyweight setup = new SetupFlyweight(frame);
            final ByteBuffer reply = ByteBuffer.allocate(StatusMessageFlyweight.HEADER_LENGTH);
            new StatusMessageFlyweight(reply)
                    .sessionId(setup.sessionId())
                    .streamId(setup.streamId())
                    .consumptionTermId(setup.activeTermId())
                    .consumptionTermOffset(setup.termOffset())
                    .headerType(HeaderFlyweight.HDR_TYPE_SM)
                    .frameLength(reply.capacity());
            sendTo(reply, source);
        }
    }

    private Responder responder(final int transportIndex) {
        Responder responder = responders.get(transportIndex);
        if (responder == null) {
            final UdpChannelTransport socket = hasDestinationControl() ? destination(transportIndex) : this;
            try {
                responder = new Responder(
                        encryption,
                        (InetSocketAddress) socket.receiveDatagramChannel().getLocalAddress(),
                        (datagram, destination) -> {
                            super.send(datagram, datagram.remaining(), transportIndex, destination);
                            return true;
                        });
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
            responders.put(transportIndex, responder);
        }
        return responder;
    }

    private static boolean isQuery(final UnsafeBuffer buffer) {
        return FrameDescriptor.frameType(buffer, 0) == HeaderFlyweight.HDR_TYPE_EXT;
    }
}
