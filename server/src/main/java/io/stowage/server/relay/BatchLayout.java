package io.stowage.server.relay;

/**
 * The layout of a batch in the replicated log: a format byte, and then records up to the end of the entry. Numbers are
 * little-endian.
 *
 * <pre>
 *  int32  client   the client's number in this leadership term; negated if the record opens or closes its session
 *  uint8  length   the length of the payload, or LITERAL
 *
 *  if LITERAL:     int32 length, and the payload
 *  otherwise:      uint8 count, and that many pairs of an offset and a byte
 * </pre>
 *
 * <p>The pairs are written over the earlier short payloads of the batch, which start as zeros. Consecutive requests
 * mostly differ in a few bytes, and every byte of the log is encrypted, sent and recorded for each follower.
 *
 * <p>The payload is a request frame, a {@link RelayedClient} that opens a session, or empty to close one.
 */
public final class BatchLayout {
    /** The cluster session of all batches. Aeron numbers its sessions from 1, so no client can log an entry for it. */
    public static final long SESSION_ID = 0;

    /** The bytes that a batch adds to its only frame. */
    public static final int OVERHEAD = 1 + Integer.BYTES + 1 + Integer.BYTES;

    /** Limits how long one entry occupies the engine. This many ordinary reservations fill about one datagram. */
    static final int MAX_RECORDS = 64;

    static final byte FORMAT = 1;
    static final int LITERAL = 255;

    /** The size of the buffer for short payloads, in whole words. */
    static final int SHORT_CAPACITY = 256;

    private BatchLayout() {}
}
