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
 * Seals the datagrams of one session, and checks those of its other end. A datagram is a {@code Datagram} message and a frame behind it, in one array
 * from its start. Not thread-safe.
 */
public final class DatagramSeal {
    /** Where the frame begins. */
    public static final int FRAME_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH + DatagramEncoder.BLOCK_LENGTH;

    /** Longest datagram that is sent or taken, bytes: as much as a keepalive with all its peers needs. */
    public static final int MAX_LENGTH = 32 << 10;

    private static final int SEAL_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH + DatagramEncoder.sealEncodingOffset();
    private static final int SEAL_LENGTH = DatagramEncoder.sealLength();

    /** In place of a role, so that no proof of a handshake is ever a key. */
    private static final int KEY = 0x4B455953;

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
     * One end of a session that was opened by a handshake.
     *
     * @param secret of the role; empty: none is configured, and the seal only finds damage.
     * @param sender id of the chunk, or 0.
     */
    public DatagramSeal(
            final boolean isServer, final byte[] secret, final byte[] nonce, final long sessionId, final int sender) {
        this.sessionId = sessionId;
        this.direction = isServer ? -1 : 1;
        final byte[] key = SessionProof.compute(secret.length == 0 ? nonce : secret, nonce, sessionId, KEY, sender);
        mac = SessionProof.newMac(key);
    }

    /**
     * Writes what precedes a frame.
     *
     * @param datagram with the frame from {@link #FRAME_OFFSET} on.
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
     * Whether a datagram comes from the other end of the session, is whole, and newer than all that were taken before.
     *
     * @return true once for each datagram.
     */
    public boolean opens(final byte[] datagram, final int length) {
        // What comes back from a mirror has the other sign.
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

    /** Whether a datagram is the beginning of another one, sent back because nobody knew its session: true if the session is over. */
    public static boolean isReturned(final byte[] datagram, final int length, final byte[] sent) {
        return length == FRAME_OFFSET && Arrays.equals(datagram, 0, length, sent, 0, length);
    }

    /** Whether a datagram belongs to a session, and does not open one: whether it begins with a {@code Datagram}. */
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

    /** Over all but the seal itself. */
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
