package io.stowage.client.blocking.internal;

/**
 * The recovery progress of one extent manager, as of its last heartbeat.
 *
 * @param em the extent manager's id.
 * @param repositions the number of its running copies, by the server's count.
 * @param missingAtRisk the number of missing segments whose extents have no redundancy left.
 * @param missingOneLeft the number of missing segments whose extents can survive one more loss.
 * @param missingMoreLeft the number of missing segments whose extents can survive several more losses.
 * @param waitingForSlot the number of missing segments that are waiting for a copy slot.
 * @param waitingForSpace the number of missing segments that lack free space, a suitable failure domain or a source.
 * @param slotsNeeded the total number of slots needed to rebuild all missing segments.
 * @param sinks the number of moves down to the CAPACITY tier that it may be running.
 * @param elevates the number of moves up to the PERFORMANCE tier that it may be running.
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
    /** {@return the total number of missing segments} */
    public long missing() {
        return missingAtRisk + missingOneLeft + missingMoreLeft;
    }
}
