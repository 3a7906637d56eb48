package io.stowage.server.encryption;

import io.stowage.server.session.Secrets;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.InvalidKeyException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts what one socket sends to one destination, and decrypts the replies. It has no timer: the caller's own retries
 * repeat a handshake that was lost. Not thread-safe.
 */
public final class Initiator {
    static final long RETRY_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** While encryption is optional, a destination that is unresponsive for this long may have been rolled back. */
    static final long FALLBACK_NS = TimeUnit.SECONDS.toNanos(2);

    /** Forged retries can cause this many handshakes at once, and then one for each {@link #HANDSHAKE_COST_NS}. */
    static final int HANDSHAKE_BURST = 8;

    /** A follower opens its port for a new log just after the leader's first hello, so the first ones follow quickly. */
    private static final int QUICK_HELLOS = 100;

    private static final long QUICK_HELLO_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final int INITIATIONS_UNTIL_REFUSED = 16;
    private static final long HANDSHAKE_COST_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** Limits the X25519 operations that forged responses cause between two initiations. */
    private static final int MAX_FAILED_RESPONSES = 2;

    private final MemberEncryption encryption;
    private final InetSocketAddress destination;

    private final DatagramSender socket;
    private final RecentDatagrams recent = new RecentDatagrams();
    private int token = MemberEncryption.randomId();
    private @Nullable RecordSession current;
    private @Nullable RecordSession previous;
    private @Nullable Attempt attempt;
    private long helloNs;
    private long initiationNs;
    private long budgetNs;
    private int quickHellosLeft = QUICK_HELLOS;
    private int failedResponses;
    private int unansweredInitiations;
    private boolean mayBeBackup;

    /** A handshake in progress, with one Noise handshake for each key. */
    private record Attempt(
            ByteBuffer initiation, Secrets secrets, List<PresharedKey> keys, List<NoiseHandshake> handshakes) {}

    /** Creates the initiator. Unless {@code mayBeBackup}, the destination must prove that it is a member. */
    public Initiator(
            final MemberEncryption encryption,
            final InetSocketAddress destination,
            final boolean mayBeBackup,
            final DatagramSender socket) {
        this.encryption = encryption;
        this.destination = destination;
        this.mayBeBackup = mayBeBackup;
        this.socket = socket;
        helloNs = encryption.nowNs() - RETRY_INTERVAL_NS;
        initiationNs = helloNs;
        budgetNs = helloNs;
    }

    /** From now on, the destination must prove that it is a member. */
    public void requireMember() {
        if (mayBeBackup) {
            mayBeBackup = false;
            current = null;
            previous = null;
            attempt = null;
            token = MemberEncryption.randomId();
        }
    }

    /** Returns whether the destination keeps offering a handshake and never completes it, as when it has other secrets. This is not authenticated. */
    public boolean isRefused() {
        return unansweredInitiations >= INITIATIONS_UNTIL_REFUSED && encryption.nowNs() - initiationNs < FALLBACK_NS;
    }

    /**
     * Sends a datagram, leaving its buffer unchanged, and returns false if the socket did not take it. Without keys it
     * counts as sent and lost, so that one unreachable follower does not hold up the log.
     */
    public boolean send(final ByteBuffer plain) {
        final long nowNs = encryption.nowNs();
        if (current != null
                && (!current.isUsable(nowNs) || (!encryption.isRequired() && current.idleNs(nowNs) > FALLBACK_NS))) {
            previous = current;
            current = null;
        }
        final RecordSession session = current;
        recent.add(plain, nowNs);
        if (encryption.isEnabled()
                && (session == null || session.needsRekey(nowNs))
                && nowNs - helloNs >= (quickHellosLeft > 0 ? QUICK_HELLO_INTERVAL_NS : RETRY_INTERVAL_NS)) {
            quickHellosLeft = Math.max(0, quickHellosLeft - 1);
            helloNs = nowNs;
            socket.send(
                    EnvelopeLayout.allocate(token, EnvelopeLayout.HELLO, 0, EnvelopeLayout.COOKIE_LENGTH)
                            .clear(),
                    destination);
        }
        if (session != null) {
            return socket.send(session.encrypt(plain), destination);
        }
        return encryption.isRequired() || socket.send(plain.duplicate(), destination);
    }

    /**
     * Handles a datagram from the destination that {@link EnvelopeLayout#matches}. If it is a valid record, replaces it
     * with its plaintext and returns that length. Otherwise returns 0.
     */
    public int receive(final UnsafeBuffer datagram, final int length) {
        final long nowNs = encryption.nowNs();
        final int id = EnvelopeLayout.id(datagram);
        final int type = EnvelopeLayout.type(datagram);
        final boolean isCurrent = current != null && current.id() == id;
        final RecordSession session = isCurrent ? current : previous;
        if (type == EnvelopeLayout.RECORD && session != null && session.id() == id && session.isUsable(nowNs)) {
            final int plainLength = session.decrypt(datagram, length, destination, nowNs);
            if (isCurrent && plainLength > 0) {
                previous = null;
            }
            return plainLength;
        }
        if (type == EnvelopeLayout.RETRY && length == EnvelopeLayout.RETRY_LENGTH && (isCurrent || id == token)) {
            onRetry(datagram, nowNs);
        } else if (type == EnvelopeLayout.RESPONSE && id == token && attempt != null) {
            onResponse(attempt, datagram, length, nowNs);
        } else {
            encryption.reject(Rejection.UNKNOWN_SESSION, destination);
        }
        return 0;
    }

    private void onRetry(final DirectBuffer retry, final long nowNs) {
        final boolean isBackup = EnvelopeLayout.number(retry) == EnvelopeLayout.FROM_BACKUP;
        if (isBackup && !mayBeBackup) {
            encryption.reject(Rejection.FORBIDDEN, destination);
            return;
        }
        if (nowNs - initiationNs < RETRY_INTERVAL_NS) {
            return;
        }
        final int owner = isBackup ? PresharedKey.OPERATOR : encryption.owner();
        final ByteBuffer prefix = EnvelopeLayout.allocate(
                        token, EnvelopeLayout.INITIATION, owner, EnvelopeLayout.COOKIE_LENGTH)
                .put(EnvelopeLayout.bytes(retry, EnvelopeLayout.HEADER_LENGTH, EnvelopeLayout.COOKIE_LENGTH))
                .clear();
        if (attempt != null && !attempt.secrets().equals(encryption.secrets())) {
            // The responder may have stored a response to the old initiation under this token.
            attempt = null;
            token = MemberEncryption.randomId();
            return;
        }
        // An unchanged initiation is repeated, so that a response is still valid if it takes longer than the interval.
        if (attempt == null || !attempt.initiation().slice(0, prefix.capacity()).equals(prefix)) {
            if (budgetNs - nowNs >= HANDSHAKE_BURST * HANDSHAKE_COST_NS) {
                return;
            }
            budgetNs = nowNs + Math.max(0, budgetNs - nowNs) + HANDSHAKE_COST_NS;
            if (attempt != null) {
                // Under the same token, the response to the replaced initiation would count as a forgery.
                token = MemberEncryption.randomId();
                prefix.putInt(0, token);
            }
            attempt = begin(prefix, owner);
        }
        encryption.onInitiation();
        quickHellosLeft = 0;
        unansweredInitiations++;
        failedResponses = 0;
        initiationNs = encryption.nowNs();
        socket.send(attempt.initiation().clear(), destination);
    }

    private Attempt begin(final ByteBuffer prefix, final int owner) {
        final Secrets secrets = encryption.secrets();
        final List<PresharedKey> keys = PresharedKey.of(secrets, owner);
        final byte[] prologue = EnvelopeLayout.prologue(prefix, destination);
        final List<NoiseHandshake> handshakes =
                keys.stream().map(key -> key.newHandshake(prologue)).toList();
        final ByteBuffer initiation = ByteBuffer.allocate(
                        prefix.capacity() + keys.size() * EnvelopeLayout.MESSAGE_LENGTH)
                .put(prefix);
        try {
            for (final NoiseHandshake handshake : handshakes) {
                initiation.put(handshake.write(encryption.payload(0)));
            }
        } catch (final InvalidKeyException impossible) {
            throw new IllegalStateException(impossible);
        }
        return new Attempt(initiation, secrets, keys, handshakes);
    }

    private void onResponse(final Attempt pending, final DirectBuffer response, final int length, final long nowNs) {
        final long index = EnvelopeLayout.number(response);
        final boolean isReadable = length == EnvelopeLayout.HEADER_LENGTH + EnvelopeLayout.MESSAGE_LENGTH
                && index >= 0
                && index < pending.keys().size()
                && failedResponses < MAX_FAILED_RESPONSES;
        if (!isReadable) {
            encryption.reject(Rejection.AUTHENTICATION, destination);
            return;
        }
        final NoiseHandshake handshake = pending.handshakes().get((int) index);
        final byte[] payload = handshake.read(
                EnvelopeLayout.bytes(response, EnvelopeLayout.HEADER_LENGTH, EnvelopeLayout.MESSAGE_LENGTH));
        if (payload == null) {
            failedResponses++;
            encryption.reject(Rejection.AUTHENTICATION, destination);
            return;
        }
        final PresharedKey key = pending.keys().get((int) index);
        final RecordSession session =
                new RecordSession(encryption, ByteBuffer.wrap(payload).getInt(), key, handshake, true);
        attempt = null;
        token = MemberEncryption.randomId();
        unansweredInitiations = 0;
        if (session.isUsable(nowNs)) {
            previous = current;
            current = session;
            mayBeBackup &= key.peer() == PeerKind.BACKUP;
            encryption.onHandshake(key.peer(), payload);
            recent.drain(nowNs, plain -> socket.send(session.encrypt(plain), destination));
        }
    }
}
