package io.stowage.server.cluster.join;

import io.stowage.server.cluster.members.ListedHosts;
import io.stowage.server.encryption.Initiator;
import io.stowage.server.encryption.MemberEncryption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Tests whether one member's media driver answers on its consensus port. Its socket is connected, so the member's kernel
 * can report a closed port at once.
 *
 * <p>With encryption, the probe is the first message of a key exchange that it never completes. The answer need not be
 * authentic, because it can only leave a failure to the election timeout.
 */
public final class LivenessProbe implements AutoCloseable {
    /** Short, because a probe is lost without an error if it arrives just before the socket closes. */
    private static final int RETRY_INTERVAL_MS = 5;

    private final DatagramChannel channel;
    private final InetSocketAddress member;
    private final MemberEncryption encryption;
    private final Supplier<PeerState> own;

    public LivenessProbe(
            final InetAddress local,
            final InetSocketAddress member,
            final MemberEncryption encryption,
            final Supplier<PeerState> own)
            throws IOException {
        this.own = own;
        this.member = member;
        this.encryption = encryption;
        channel = DatagramChannel.open();
        try {
            channel.bind(new InetSocketAddress(local, 0)).connect(member);
            channel.socket().setSoTimeout(RETRY_INTERVAL_MS);
        } catch (final IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /**
     * Returns true if the member answers, and false if its port is closed or stays silent until the timeout.
     *
     * @throws IOException if the probe cannot be sent, which says nothing about the member.
     */
    public boolean isAnswered(final long timeoutNs) throws IOException {
        final ByteBuffer query =
                PeerMessage.query(0, own.get(), ListedHosts.NONE).encode();
        // Attempts are counted instead of time, so that a pause of this process does not use up the timeout.
        final long attempts = Math.ceilDiv(timeoutNs, TimeUnit.MILLISECONDS.toNanos(RETRY_INTERVAL_MS));
        try {
            discardLateAnswers();
            for (long i = 0; i < attempts; i++) {
                if (ask(query)) {
                    return true;
                }
            }
            return false;
        } catch (final PortUnreachableException closed) {
            return false;
        }
    }

    private void discardLateAnswers() throws IOException {
        final ByteBuffer answer = ByteBuffer.allocate(1);
        channel.configureBlocking(false);
        try {
            while (channel.receive(answer) != null) {
                answer.clear();
            }
        } finally {
            channel.configureBlocking(true);
        }
    }

    private boolean ask(final ByteBuffer query) throws IOException {
        try {
            // A used initiator would hold back a hello that follows the last one closely.
            new Initiator(encryption, member, false, (datagram, _) -> send(datagram)).send(query);
            channel.socket().receive(new DatagramPacket(new byte[1], 1));
            return true;
        } catch (final SocketTimeoutException silent) {
            return false;
        } catch (final UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    private boolean send(final ByteBuffer datagram) {
        try {
            return channel.write(datagram) > 0;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Also ends a probe that another thread is waiting for. */
    @Override
    public void close() throws IOException {
        channel.close();
    }
}
