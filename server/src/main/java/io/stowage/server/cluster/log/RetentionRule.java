package io.stowage.server.cluster.log;

import java.util.Collection;
import java.util.Comparator;

/**
 * Decides which snapshots and how much log a member keeps.
 *
 * @param keepSnapshots the number of snapshots to retain, at least 1.
 * @param keepBytes how much of the log to retain even if snapshots cover it.
 */
public record RetentionRule(int keepSnapshots, long keepBytes) {
    /** Returns the position of the oldest snapshot to keep, or 0 if there is none. */
    public long oldestSnapshot(final Collection<Long> positions, final boolean isSpaceShort) {
        return positions.stream()
                .distinct()
                .sorted(Comparator.reverseOrder())
                .limit(isSpaceShort ? 1 : keepSnapshots)
                .min(Comparator.naturalOrder())
                .orElse(0L);
    }

    /**
     * Returns the position before which the log may be deleted. A restart replays it from a snapshot, so not even a full
     * disk takes the part after the oldest one that is kept.
     *
     * @param forSpace the position up to which the log would have to go to free enough space, or 0.
     * @param needed the position from which another member needs the log.
     */
    public long logStart(final long oldestSnapshot, final long end, final long forSpace, final long needed) {
        return Math.min(Math.min(oldestSnapshot, needed), Math.max(end - keepBytes, forSpace));
    }
}
