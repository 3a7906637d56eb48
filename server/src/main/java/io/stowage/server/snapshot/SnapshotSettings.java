package io.stowage.server.snapshot;

/**
 * The snapshot interval, and the retention of snapshots and journal.
 *
 * @param intervalBytes the log growth between snapshots; 0 disables automatic snapshots.
 * @param keep the number of snapshots to retain, at least 1.
 * @param journalKeepBytes the amount of journal to retain even if snapshots cover it; {@link Long#MAX_VALUE} retains
 *     all.
 * @param journalKeepMs the period of journal to retain even if snapshots cover it; 0 retains by size only.
 */
public record SnapshotSettings(long intervalBytes, int keep, long journalKeepBytes, long journalKeepMs) {
    /** Throws if a value is negative, or no snapshot would be kept. */
    public SnapshotSettings {
        if (intervalBytes < 0 || keep < 1 || journalKeepBytes < 0 || journalKeepMs < 0) {
            throw new IllegalArgumentException(
                    "snapshots need an interval and a journal of at least 0 bytes and ms (not "
                            + intervalBytes + ", " + journalKeepBytes + " and " + journalKeepMs
                            + "), and at least one must be kept, not " + keep);
        }
    }

    /** Returns whether automatic snapshots are enabled. */
    public boolean isOn() {
        return intervalBytes > 0;
    }
}
