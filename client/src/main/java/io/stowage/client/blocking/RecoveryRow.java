package io.stowage.client.blocking;

/**
 * What an extent manager misses and runs, as it said with its last heartbeat.
 *
 * @param em              id.
 * @param repositions     that it runs, as the server counts them.
 * @param missingAtRisk   segments that are missing of extents that may lose no other one.
 * @param missingOneLeft  the same of extents that may lose one more.
 * @param missingMoreLeft the same of extents that may lose several more.
 * @param waitingForSlot  segments that wait until a chunk runs fewer repositions.
 * @param waitingForSpace segments for which there is no space, no domain or no source.
 * @param slotsNeeded     that the missing segments take in all.
 * @param sinks           that it may be running.
 * @param elevates        that it may be running.
 */
public record RecoveryRow(
        int em,
        int repositions,
        long missingAtRisk,
        long missingOneLeft,
        long missingMoreLeft,
        long waitingForSlot,
        long waitingForSpace,
        long slotsNeeded,
        int sinks,
        int elevates) {
    /**
     * All that is missing.
     *
     * @return segments.
     */
    public long missing() {
        return missingAtRisk + missingOneLeft + missingMoreLeft;
    }
}
