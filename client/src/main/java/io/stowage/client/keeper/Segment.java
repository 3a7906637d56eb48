package io.stowage.client.keeper;

/**
 * A replica or shard, as the table has it.
 *
 * @param chunk   id of the chunk on which it stands.
 * @param isStale it has missed a write, or is gone from its disk: neither read nor write it.
 */
public record Segment(int chunk, boolean isStale) {}
