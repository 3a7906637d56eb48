package io.stowage.codecs.wire;

import io.stowage.codecs.Role;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Computes the challenge response with which a client proves that it knows its role's secret, without sending the
 * secret.
 */
public final class SessionProof {
    /** The length of a proof, in bytes. */
    public static final int LENGTH = 32;

    /** The length of a challenge's nonce, in bytes. */
    public static final int NONCE_LENGTH = 32;

    private static final String ALGORITHM = "HmacSHA256";

    /** One cached {@code Mac} for each thread, because creating one costs more than computing a proof. */
    private static final ThreadLocal<Mac> THREAD_MAC = ThreadLocal.withInitial(SessionProof::createMac);

    private SessionProof() {}

    /**
     * Computes the proof: the HMAC-SHA-256 of nonce, session id, role and sender, with little-endian integers.
     *
     * @param nonce the challenge's nonce, {@link #NONCE_LENGTH} bytes long.
     * @param sender the id of the extent manager or chunk; 0 for other roles.
     * @return the proof, {@link #LENGTH} bytes long.
     */
    public static byte[] compute(
            final byte[] secret, final byte[] nonce, final long sessionId, final int role, final int sender) {
        final ByteBuffer message = ByteBuffer.allocate(NONCE_LENGTH + Long.BYTES + 2 * Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN);
        message.put(nonce, 0, NONCE_LENGTH).putLong(sessionId).putInt(role).putInt(sender);
        return keyed(THREAD_MAC.get(), secret).doFinal(message.array());
    }

    /** Derives the read-only role's secret from the operator's. No handshake reveals it, because an operator's proofs cover another role. */
    public static byte[] readOnlySecret(final byte[] operatorSecret) {
        return compute(operatorSecret, new byte[NONCE_LENGTH], 0, Role.READ_ONLY.value(), 0);
    }

    /** Returns a new HMAC-SHA-256 instance with the given key, which the caller owns. */
    static Mac newMac(final byte[] key) {
        try {
            return keyed((Mac) THREAD_MAC.get().clone(), key);
        } catch (final CloneNotSupportedException notCloneable) {
            return keyed(createMac(), key);
        }
    }

    private static Mac createMac() {
        try {
            return Mac.getInstance(ALGORITHM);
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException("this JVM lacks " + ALGORITHM + ", which every JVM must offer", e);
        }
    }

    private static Mac keyed(final Mac mac, final byte[] key) {
        try {
            mac.init(new SecretKeySpec(key, ALGORITHM));
            return mac;
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException(
                    "this JVM does not accept a key of " + key.length + " bytes for " + ALGORITHM, e);
        }
    }

    /** Compares two proofs in constant time. */
    public static boolean matches(final byte[] expected, final byte[] actual) {
        return MessageDigest.isEqual(expected, actual);
    }
}
