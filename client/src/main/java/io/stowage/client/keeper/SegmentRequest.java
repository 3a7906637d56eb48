package io.stowage.client.keeper;

import io.stowage.codecs.Tier;

/**
 * A request from {@link Replicas} to a storage daemon. Carry all its fields to the daemon's {@link SegmentServer}. A
 * field that the operation does not use is zero or empty.
 *
 * @param operation what to do.
 * @param manager the sender id of the extent manager.
 * @param chunk the id of the chunk that the request is for.
 * @param tier the tier of the segment or listing.
 * @param extent the id of the segment's extent.
 * @param token the fencing token.
 * @param expectedGeneration the generation that the segment should have; the {@link SegmentServer} checks it.
 * @param generation the generation to store with a write or a new segment.
 * @param offset the position of the data in the segment.
 * @param length for a range without data, the number of bytes. For a new segment, its size if it is thick, and 0 if it is thin.
 * @param data the bytes to write. Do not change them, because several requests share the array.
 */
@SuppressWarnings("ArrayRecordComponent") // A copy for each replica would be too costly.
public record SegmentRequest(
        Operation operation,
        int manager,
        int chunk,
        Tier tier,
        long extent,
        FencingToken token,
        long expectedGeneration,
        long generation,
        long offset,
        long length,
        byte[] data) {

    /** What a request does. */
    public enum Operation {
        /** Reads a range of a segment. */
        READ,
        /** Stores data and a generation in an existing segment. Without data, it sets only the generation. */
        WRITE,
        /** Creates or replaces a segment, and stores data and a generation in it. */
        CREATE,
        /** Lists the segments of a tier. */
        LIST,
        /** Deletes a segment. */
        DELETE,
        /** Makes the daemon reject all lower epochs. */
        FENCE,
        /** Checks a range like a read, but returns no data. */
        VERIFY,
        /** Like a write of zeros, but it carries only their number, and frees their space in a thin segment. */
        DISCARD,
        /** Makes whole blocks of an unfinished copy count as damaged, because no replica has them intact. */
        MARK_DAMAGED,
        /** Turns a thick segment into a thin one. */
        MAKE_THIN,
        /** Like a write, but the data describes several ranges. Sent only to a daemon that has a {@link RangeStorage}. */
        WRITE_RANGES,
        /** Fetches a block of a copy from another daemon. Sent only to a daemon that serves a {@link DirectCopy}. */
        COPY
    }

    /**
     * Validates the range.
     *
     * @throws IllegalArgumentException if the offset or length is negative, or the range is too long for an array.
     */
    public SegmentRequest {
        if (offset < 0 || length < 0 || (operation != Operation.CREATE && length > Integer.MAX_VALUE)) {
            throw new IllegalArgumentException("a request cannot have " + length + " bytes at offset " + offset);
        }
    }
}
