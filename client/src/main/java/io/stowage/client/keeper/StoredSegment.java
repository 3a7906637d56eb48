package io.stowage.client.keeper;

/**
 * A segment as stored on a disk. Include {@code extent} and {@code chunk} in its name there.
 *
 * @param extent the id of its extent.
 * @param chunk the id that the chunk had when the segment was created. If the chunk's current id differs, the segment
 *     is never deleted.
 * @param generation the generation of the last write or copy that it received.
 */
public record StoredSegment(long extent, int chunk, long generation) {}
