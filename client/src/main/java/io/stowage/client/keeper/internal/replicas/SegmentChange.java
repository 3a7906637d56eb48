package io.stowage.client.keeper.internal.replicas;

/** What a write stores in a segment that has the generation {@code base}. Nobody changes the array. */
@SuppressWarnings("ArrayRecordComponent")
record SegmentChange(long base, long generation, long offset, byte[] data) {}
