package io.stowage.server.cluster.service;

/**
 * The layout of a member's state in an Aeron Cluster snapshot. After Aeron's own session list come one BEGIN frame, a
 * SESSION frame for each client session, the engine's snapshot split into PIECE frames, and one END frame. Each frame
 * starts with its type as an int32. The other fields follow at these byte offsets, all little-endian:
 *
 * <pre>
 *  type     4 (int32)       8 (int64)                      16 (int64, or payload)
 *  BEGIN    format version  engine's log position          zero
 *  SESSION  session state   session ID                     log time of its refusal, in ms
 *  PIECE    payload length  offset in the engine snapshot  payload bytes
 *  END      zero            length of the engine snapshot  state hash
 * </pre>
 *
 * <p>From feature level 5 on, the format is {@link #PACKED_FORMAT}, which is quicker to write. The engine's snapshot has
 * no hashes, and END holds its CRC-32C instead. Each payload is compressed by {@link ZeroPacking}; lengths, offsets and
 * the checksum refer to the unpacked bytes.
 *
 * <p>Once a cluster at feature level 7 has had a batched session, the format is {@link #BATCHED_FORMAT}. BEGIN then ends
 * with the last assigned session ID, and there are two more frames:
 *
 * <pre>
 *  BATCHED    client number  session ID  the {@code RelayedClient}; replaces SESSION
 *  ENGINE_ID  zero           session ID  the ID that was assigned to this Aeron session
 * </pre>
 */
final class MemberSnapshotLayout {
    static final int FORMAT = 1;
    static final int PACKED_FORMAT = 2;
    static final int BATCHED_FORMAT = 3;

    static final int BEGIN = 1;
    static final int SESSION = 2;
    static final int PIECE = 3;
    static final int END = 4;
    static final int BATCHED = 5;
    static final int ENGINE_ID = 6;

    static final int TYPE_OFFSET = 0;
    static final int DETAIL_OFFSET = TYPE_OFFSET + Integer.BYTES;
    static final int FIRST_OFFSET = DETAIL_OFFSET + Integer.BYTES;
    static final int SECOND_OFFSET = FIRST_OFFSET + Long.BYTES;
    static final int LENGTH = SECOND_OFFSET + Long.BYTES;

    /** The maximum payload of a PIECE frame, in bytes. It fits into a message at every permitted term length. */
    static final int PIECE_LENGTH = 7 << 10;

    private MemberSnapshotLayout() {}
}
