package io.stowage.codecs.wire;

import io.stowage.codecs.DatagramDecoder;
import io.stowage.codecs.DatagramEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Mac;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Authenticates the datagrams of one session: adds a sequence number and an HMAC (the <em>seal</em>) to outgoing ones,
 * and verifies incoming ones. A datagram is a {@code Datagram} message followed by a frame, starting at index 0 of an
 * array. Not thread-safe.
 */
public final class DatagramSeal {
    /** The offset of the frame within a datagram, in bytes. */
    public static final int FRAME_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH + DatagramEncoder.BLOCK_LENGTH;

    /** The maximum length of a datagram in bytes, which is enough for a keepalive with all its peers. */
    public static final int MAX_LENGTH = 32 << 10;

    private static final int SEAL_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH + DatagramEncoder.sealEncodingOffset();
    private static final int SEAL_LENGTH = DatagramEncoder.sealLength();

    /** Replaces the role when the session key is derived, so that no handshake proof can equal a key. */
    private static final int KEY_DERIVATION_TAG = 0x4B455953;

    private final long sessionId;
    private final int direction;
    private final Mac mac;
    private final byte[] computed = new byte[SessionProof.LENGTH];
    private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final DatagramEncoder encoder = new DatagramEncoder();
    private long sent;
    private long received;

    /**
     * Creates the datagram authenticator for one end of a session, with a key derived from its handshake.
     *
     * @param secret the role's secret; empty if none is configured, in which case the HMAC only detects corruption.
     * @param sender the chunk id, or 0.
     */
    public DatagramSeal(
            final boolean isServer, final byte[] secret, final byte[] nonce, final long sessionId, final int sender) {
        this.sessionId = sessionId;
        this.direction = isServer ? -1 : 1;
        final byte[] key =
                SessionProof.compute(secret.length == 0 ? nonce : secret, nonce, sessionId, KEY_DERIVATION_TAG, sender);
        mac = SessionProof.newMac(key);
    }

    /**
     * Writes a datagram's header: the session id, the next sequence number and the HMAC.
     *
     * @param datagram the array, with the frame already at {@link #FRAME_OFFSET}.
     */
    public void seal(final byte[] datagram, final int length) {
        buffer.wrap(datagram);
        encoder.wrapAndApplyHeader(buffer, 0, messageHeader)
                .sessionId(sessionId)
                .sequence(++sent * direction);
        compute(datagram, length);
        System.arraycopy(computed, 0, datagram, SEAL_OFFSET, SEAL_LENGTH);
    }

    /**
     * Verifies that a datagram comes from the session's other end, is intact, and is newer than all accepted so far.
     *
     * @return true if it is accepted; a replay of it returns false.
     */
    public boolean opens(final byte[] datagram, final int length) {
        // The two directions use opposite signs, so a reflected datagram is rejected.
        final long sequence = -sequence(datagram) * direction;
        if (length <= FRAME_OFFSET || sequence <= received) {
            return false;
        }
        compute(datagram, length);
        // In constant time, so that the duration does not reveal how many bytes match.
        int difference = 0;
        for (int i = 0; i < SEAL_LENGTH; i++) {
            difference |= computed[i] ^ datagram[SEAL_OFFSET + i];
        }
        if (difference != 0) {
            return false;
        }
        received = sequence;
        return true;
    }

    /**
     * Returns whether a datagram is just the header of {@code sent}. The server echoes that when it does not know the
     * session, which means that the session has ended.
     */
    public static boolean isReturned(final byte[] datagram, final int length, final byte[] sent) {
        return length == FRAME_OFFSET && Arrays.equals(datagram, 0, length, sent, 0, length);
    }

    /**
     * Returns whether a datagram starts with a {@code Datagram} header, and so belongs to an open session rather than
     * to a handshake.
     */
    public static boolean isOfSession(final byte[] datagram, final int length) {
        final UnsafeBuffer bytes = new UnsafeBuffer(datagram);
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(bytes, 0);
        return length >= FRAME_OFFSET
                && header.schemaId() == MessageHeaderDecoder.SCHEMA_ID
                && header.templateId() == DatagramDecoder.TEMPLATE_ID
                && header.blockLength() == DatagramDecoder.BLOCK_LENGTH;
    }

    private static long sequence(final byte[] datagram) {
        return new UnsafeBuffer(datagram)
                .getLong(
                        MessageHeaderDecoder.ENCODED_LENGTH + DatagramDecoder.sequenceEncodingOffset(),
                        DatagramDecoder.BYTE_ORDER);
    }

    /** Computes the HMAC of the whole datagram except the field that holds the HMAC. */
    private void compute(final byte[] datagram, final int length) {
        mac.update(datagram, 0, SEAL_OFFSET);
        mac.update(datagram, FRAME_OFFSET, length - FRAME_OFFSET);
        try {
            mac.doFinal(computed, 0);
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
