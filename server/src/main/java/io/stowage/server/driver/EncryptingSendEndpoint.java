package io.stowage.server.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.stowage.server.encryption.EnvelopeLayout;
import io.stowage.server.encryption.Initiator;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.encryption.MemberStreams;
import io.stowage.server.encryption.Rejection;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.jspecify.annotations.Nullable;

/**
 * A send endpoint that encrypts the {@link MemberStreams}. Each peer has its own keys. Confined to the driver's sender thread.
 */
final class EncryptingSendEndpoint extends DrainingSendEndpoint {
    private final MemberEncryption encryption;
    private final DriverIdleStrategy activity;
    private final boolean mayBeBackup;
    private final UnsafeBuffer frame = new UnsafeBuffer();

    EncryptingSendEndpoint(
            final UdpChannel channel,
            final AtomicCounter status,
            final MediaDriver.Context context,
            final Received received,
            final DriverIdleStrategy activity,
            final DatagramFilter filter,
            final MemberEncryption encryption) {
        super(channel, status, context, received, activity, filter);
        this.encryption = encryption;
        this.activity = activity;
        mayBeBackup = connectAddress != null && !encryption.isMemberEndpoint(endpointOf(channel.channelUri()));
    }

    @Override
    boolean transmit(final ByteBuffer datagram, final Peer peer) {
        if (!isMemberStream(datagram)) {
            return super.transmit(datagram, peer);
        }
        if (peer.initiator == null) {
            peer.initiator =
                    new Initiator(encryption, peer.address, mayBeBackup, (bytes, _) -> super.transmit(bytes, peer));
        }
        final int streamId = MemberStreams.streamId(MemberStreams.keyOf(frame));
        if (streamId == MemberStreams.INGRESS || streamId == MemberStreams.EGRESS || streamId == MemberStreams.STATUS) {
            peer.initiator.requireMember();
        }
        return peer.initiator.send(datagram);
    }

    /** Aeron calls this only for response channels, which members do not use. */
    @Override
    public int send(final ByteBuffer datagram, final InetSocketAddress address) {
        return isMemberStream(datagram) ? datagram.remaining() : super.send(datagram, address);
    }

    /** Leaves the plaintext in the buffer, or returns null if there is nothing for Aeron. */
    @Override
    public @Nullable InetSocketAddress receive(final ByteBuffer buffer) {
        for (int i = 0; i < DrainingReceiveEndpoint.MAX_DATAGRAMS; i++) {
            final InetSocketAddress source = super.receive(buffer);
            if (source == null) {
                break;
            }
            frame.wrap(buffer);
            final int length = unwrap(buffer.position(), source);
            if (length > 0) {
                buffer.position(length);
                return source;
            }
        }
        return null;
    }

    private int unwrap(final int length, final InetSocketAddress source) {
        if (!EnvelopeLayout.matches(frame, length)) {
            if (encryption.isRequired() && (length < MemberStreams.MIN_FRAME_LENGTH || isMemberStream())) {
                encryption.reject(Rejection.PLAINTEXT, source);
                return 0;
            }
            return length;
        }
        final Peer peer = peerAt(source);
        if (peer != null && peer.initiator != null) {
            final int plainLength = peer.initiator.receive(frame, length);
            if (plainLength == 0) {
                activity.onActivity();
            }
            return plainLength;
        }
        encryption.reject(Rejection.UNKNOWN_SESSION, source);
        return 0;
    }

    private boolean isMemberStream(final ByteBuffer datagram) {
        frame.wrap(datagram, datagram.position(), datagram.remaining());
        return isMemberStream();
    }

    private boolean isMemberStream() {
        return MemberStreams.contains(MemberStreams.streamId(MemberStreams.keyOf(frame)));
    }
}
