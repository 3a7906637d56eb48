package io.stowage.server.encryption;

import io.stowage.server.session.Secrets;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** The keys, counter and replay window that result from one handshake. Not thread-safe. */
final class RecordSession {
    /** Even with datagrams of 64 KiB, this is below the limit for AES-GCM in RFC 8446, section 5.5. */
    static final long MAX_RECORDS = 1L << 22;

    static final long REKEY_NS = TimeUnit.HOURS.toNanos(1);
    /** RFC 9147, section 4.5.3, allows 2^36 for records of 16 KiB. */
    private static final long MAX_FORGERIES = 1L << 32;

    private static final ThreadLocal<Buffers> BUFFERS = ThreadLocal.withInitial(Buffers::new);

    private final MemberEncryption encryption;
    private final int id;
    private final PresharedKey key;
    private final Aead outgoing;
    private final Aead incoming;
    private final ReplayWindow window = new ReplayWindow();
    private final long createdNs;
    private @Nullable Secrets checkedSecrets;
    private boolean isSecretCurrent;
    private long receivedNs;
    private long sentCount;
    private long forgeryCount;

    /** The JDK's cipher is fastest between separate arrays. */
    private static final class Buffers {
        private final ByteBuffer header = ByteBuffer.allocate(EnvelopeLayout.HEADER_LENGTH);
        private final byte[] in = new byte[1 << 16];
        private final byte[] out = new byte[1 << 16];
        private final ByteBuffer wire = ByteBuffer.allocateDirect(1 << 16);
    }

    RecordSession(
            final MemberEncryption encryption,
            final int id,
            final PresharedKey key,
            final NoiseHandshake handshake,
            final boolean isInitiator) {
        this.encryption = encryption;
        this.id = id;
        this.key = key;
        outgoing = handshake.split(isInitiator);
        incoming = handshake.split(!isInitiator);
        createdNs = encryption.nowNs();
        receivedNs = createdNs;
    }

    int id() {
        return id;
    }

    PeerKind peer() {
        return key.peer();
    }

    /** Returns the time since the last authentic datagram. */
    long idleNs(final long nowNs) {
        return nowNs - receivedNs;
    }

    boolean needsRekey(final long nowNs) {
        return Math.max(sentCount, window.highest()) >= MAX_RECORDS / 2 || nowNs - createdNs >= REKEY_NS;
    }

    /** Returns false once a limit is reached or the secret was removed. Check this before each use. */
    boolean isUsable(final long nowNs) {
        final Secrets secrets = encryption.secrets();
        if (!secrets.equals(checkedSecrets)) {
            checkedSecrets = secrets;
            isSecretCurrent = key.isIn(secrets);
        }
        return isSecretCurrent
                && sentCount < MAX_RECORDS
                && forgeryCount < MAX_FORGERIES
                && nowNs - createdNs < 2 * REKEY_NS;
    }

    /** Returns a record, which is valid until this thread encrypts again. Leaves {@code plain} unchanged. */
    ByteBuffer encrypt(final ByteBuffer plain) {
        final Buffers buffers = BUFFERS.get();
        final int length = plain.remaining();
        final long counter = sentCount++;
        final byte[] header = buffers.header
                .clear()
                .putInt(id)
                .putInt(EnvelopeLayout.RECORD)
                .putLong(counter)
                .array();
        plain.get(plain.position(), buffers.in, 0, length);
        outgoing.encrypt(counter, header, buffers.in, length, buffers.out);
        return buffers.wire
                .clear()
                .put(header)
                .put(buffers.out, 0, length + Aead.TAG_LENGTH)
                .flip();
    }

    /** Replaces a record with its plaintext and returns that length, or counts a rejection and returns 0. */
    int decrypt(final UnsafeBuffer datagram, final int length, final InetSocketAddress source, final long nowNs) {
        final Buffers buffers = BUFFERS.get();
        final long counter = EnvelopeLayout.number(datagram);
        final int bodyLength = length - EnvelopeLayout.HEADER_LENGTH;
        datagram.getBytes(0, buffers.header.array());
        datagram.getBytes(EnvelopeLayout.HEADER_LENGTH, buffers.in, 0, bodyLength);
        if (!incoming.decrypt(counter, buffers.header.array(), buffers.in, bodyLength, buffers.out)) {
            forgeryCount++;
            encryption.reject(Rejection.AUTHENTICATION, source);
            return 0;
        }
        if (!window.isNew(counter)) {
            encryption.reject(Rejection.REPLAY, source);
            return 0;
        }
        window.add(counter);
        receivedNs = nowNs;
        datagram.putBytes(0, buffers.out, 0, length - EnvelopeLayout.OVERHEAD);
        return length - EnvelopeLayout.OVERHEAD;
    }
}
