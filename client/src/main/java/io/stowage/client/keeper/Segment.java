package io.stowage.client.keeper;

/**
 * A replica or shard, as recorded in the {@link ExtentTable}.
 *
 * @param chunk the id of the chunk that stores it; 0 if a {@link TableRebuild} did not find it, and it awaits its repair.
 * @param isStale whether it missed a write or is missing from its disk; if so, do not read or write it.
 */
public record Segment(int chunk, boolean isStale) {}
