package io.stowage.client.keeper.internal.guard;

/**
 * Judges every action that can destroy data. It is a pure function: it reads the {@link Evidence} and changes nothing.
 *
 * <p>An <i>extent</i> is stored as <i>segments</i> (replicas or erasure-coded shards) on <i>chunks</i> (disks). The
 * application's <i>table</i> says where they are, and may be old, foreign or empty. The guard therefore also judges by
 * the disks' <i>listings</i>, which give each segment's <i>generation</i>: a number that grows with each write.
 *
 * <p>Data can be lost in three ways, and each has its rules. A segment is deleted ({@link DeletionRules}), a copy
 * overwrites it ({@link OverwriteRules}), or the table stops counting it, which allows the other two
 * ({@link TableRules}).
 *
 * <p>The last good replica can still be destroyed in these cases:
 *
 * <ul>
 *   <li>The table records the extent as deleted. The guard believes that unless the table is suspect.
 *   <li>The other segments are listed, but their contents are bad, or they fail after their last listing. A listing
 *       shows a generation and no data.
 *   <li>The good replica is stale, and a last-resort copy overwrites it from a source that turns out to be unreadable.
 * </ul>
 *
 * <p>The server refuses an old or foreign table that has an identity. It cannot check a table without one, so such a
 * table is never proven, and its changes count as recorded at once. It then risks the following:
 *
 * <ul>
 *   <li>Another manager's table deletes data through its deletion records, unless the listings contradict it first.
 *   <li>An old table takes a failed write for the acknowledged one, if both have the same generation.
 *   <li>An old table that the listings do not contradict moves data to places that the right table does not know.
 *   <li>The application's own reads and writes follow the wrong table. They do not pass the guard.
 * </ul>
 */
@SuppressWarnings("doclint:missing")
public final class SegmentGuard {
    private SegmentGuard() {}

    public static Verdict judge(final Evidence evidence, final Action action) {
        return switch (action) {
            case Action.Deletion deletion -> DeletionRules.judge(evidence, deletion);
            case Action.Overwrite overwrite -> OverwriteRules.judge(evidence, overwrite);
            case Action.CopyStep step -> permitWithLease(evidence, step);
            case Action.StaleMark mark -> TableRules.judgeStaleMark(evidence, mark);
            case Action.Settlement settlement -> TableRules.judgeSettlement(evidence, settlement);
            case Action.ReplicaDrop drop -> TableRules.judgeReplicaDrop(evidence, drop);
            case Action.Salvage salvage -> TableRules.judgeSalvage(evidence, salvage);
        };
    }

    /** The last rule of every action that changes a disk. */
    static Verdict permitWithLease(final Evidence evidence, final Action action) {
        // A replaced keeper has an outdated table, and would destroy the segments that its successor has written.
        if (!evidence.keeper().holdsLease()) {
            return Verdict.Wait.of(Rule.NO_LEASE);
        }
        return new Verdict.Permit(evidence.extentId(), action);
    }
}
