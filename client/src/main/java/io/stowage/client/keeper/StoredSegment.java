package io.stowage.client.keeper;

/**
 * A segment as a disk has it. Make the first two part of its name there.
 *
 * @param extent     id of its extent.
 * @param chunk      the id that the chunk had when the segment was created. Where that is not the id of today, the segment is never deleted.
 * @param generation of the last write or copy that it got.
 */
public record StoredSegment(long extent, int chunk, long generation) {}
