package io.stowage.client.keeper;

/**
 * Bytes to store in a segment.
 *
 * @param offset the position in the segment.
 * @param data the bytes.
 */
@SuppressWarnings("ArrayRecordComponent") // A copy of each write would be too costly.
public record SegmentRange(long offset, byte[] data) {}
