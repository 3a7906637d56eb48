package io.stowage.client.keeper;

import java.util.List;

/**
 * A {@link SegmentServer}'s answer to a {@link SegmentRequest}. Carry all its fields back, whatever its status.
 *
 * @param status whether the request was carried out.
 * @param epoch the highest epoch that the disk has seen; 0 for a listing without a token.
 * @param generation the segment's generation after the request; 0 if there is no segment, or the request was fenced.
 * @param data the bytes that were read. If they are fewer than requested, the rest is zeros.
 * @param segments the result of a listing.
 */
@SuppressWarnings("ArrayRecordComponent") // A copy of each read would be too costly.
public record SegmentReply(Status status, long epoch, long generation, byte[] data, List<StoredSegment> segments) {
    /** The outcome of a request. Only {@link #OK} has changed anything. */
    public enum Status {
        /** The request was carried out. */
        OK,
        /** The segment does not have the expected generation. */
        OTHER_GENERATION,
        /** A newer extent manager or request has superseded this one. */
        FENCED,
        /** The range of a read includes a damaged block. */
        DAMAGED,
        /** The data was read, but the range includes a block whose checksum is not trusted yet. */
        UNVERIFIED
    }
}
