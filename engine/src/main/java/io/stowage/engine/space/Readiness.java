package io.stowage.engine.space;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.StartAfreshDecoder;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.RestoreWait;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.Invariant;
import io.stowage.engine.table.RowTable;

/**
 * Decides whether reservations may be granted. After {@code StartAfresh} the engine does not know what the chunks hold.
 * It could overcommit, so it refuses reservations until every extent manager has reported or been removed.
 */
public final class Readiness {
    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final ExtentManagerTable ems;
    private final RestoreWait restoreWait;
    private final Replies replies;
    private final StartAfreshDecoder startAfresh = new StartAfreshDecoder();

    public Readiness(final Tables tables, final Replies replies) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        ems = tables.ems;
        restoreWait = new RestoreWait(tables);
        this.replies = replies;
    }

    /**
     * Handles {@code StartAfresh}, sent to an empty cluster whose state was lost. It sets the first new chunk ID, and
     * registers the extent managers that must report before reservations are granted. It erases nothing, and is refused
     * if any chunk or extent manager exists.
     */
    public void startAfresh(final CommandContext command) {
        startAfresh.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int existing = chunks.count() + ems.count();
        if (existing > 0) {
            replies.send(command, ResultCode.CONFLICT, Reason.NOT_EMPTY, 0, existing);
            return;
        }
        if (startAfresh.firstNewChunk() == 0) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, 1, 0);
            return;
        }
        cluster.newChunkIdsFrom((int) startAfresh.firstNewChunk());
        cluster.markEstablished();
        for (final StartAfreshDecoder.EmsDecoder named = startAfresh.ems(); named.hasNext(); ) {
            final int id = (int) named.next().em();
            if (id != 0 && ems.findById(id) == RowTable.NONE && !ems.isFull()) {
                requireReport(ems.create(id));
            }
        }
        replies.send(command, ResultCode.OK);
    }

    /**
     * Marks the extent managers' space reports as outdated after a backup is restored, so that reservations
     * {@link RestoreWait wait} for new ones.
     */
    public void onRestore(final CommandContext command) {
        cluster.restoredAtMs(command.timestampMs());
        restoreWait.onRestore();
        for (int em = 0; em < ems.highWater(); em++) {
            // Skip those that have only reserved, like that of 'stowage alloc', because they may never report.
            if (ems.isUsed(em) && ems.lastVersion(em) != 0) {
                ems.outdated(em, true);
            }
        }
    }

    /**
     * If reservations are waiting for space reports after a state loss ({@code StartAfresh}), makes them wait for this
     * new extent manager's report too, because it may also hold space.
     */
    public void onNew(final int em) {
        if (cluster.reportsOwed() > 0) {
            requireReport(em);
        }
    }

    /**
     * Passes an extent manager's connection on to {@link RestoreWait}. If this state lacks a report that was accepted,
     * it counts as restored: the rollback of a machine leaves no other trace.
     *
     * @param acceptedVersion the last report that the connecting process knows to be accepted.
     */
    public void onConnect(final CommandContext command, final int em, final long acceptedVersion) {
        // A report that is awaited already belongs to a restore that is known.
        final boolean isReportTrusted = ems.lastVersion(em) != 0 && !ems.isOutdated(em) && !ems.owesReport(em);
        if (cluster.level() >= FeatureLevel.V0_9 && isReportTrusted && acceptedVersion > ems.lastVersion(em)) {
            onRestore(command);
        }
        restoreWait.onContact(command.timestampMs());
    }

    /**
     * Makes reservations wait until this space report completes, if it is the extent manager's first and begins within
     * the waiting period after a backup was restored. The extent manager may have stored data that the backup does not
     * show.
     */
    void onReportBegin(final int em, final long nowMs) {
        if (ems.lastVersion(em) == 0 && restoreWait.isOpen(nowMs)) {
            ems.outdated(em, true);
        }
    }

    private void requireReport(final int em) {
        ems.owesReport(em, true);
        cluster.addReportsOwed(1);
    }

    /** Stops waiting for an extent manager that has reported or is being removed. */
    public void clearOwedReport(final int em) {
        ems.outdated(em, false);
        if (ems.owesReport(em)) {
            ems.owesReport(em, false);
            cluster.addReportsOwed(-1);
        }
    }

    /**
     * Returns whether reservations may be granted, because no space report is awaited after a state loss or a restore.
     * Otherwise it also refuses the command with {@code NOT_READY}.
     */
    public boolean accepts(final CommandContext command) {
        restoreWait.onContact(command.timestampMs());
        final int owed = Math.max(cluster.reportsOwed(), restoreWait.awaited(command.timestampMs()));
        if (owed > 0) {
            replies.send(command, ResultCode.NOT_READY, Reason.REPORTS_MISSING, ems.count(), owed);
        }
        return owed == 0;
    }

    /** Passes the rise to feature level 9 on to {@link RestoreWait}. */
    public void onLevel9(final long nowMs) {
        restoreWait.onLevel9(nowMs);
    }

    /** From its first grant on, the state has data to look after, and no stray disk may stop it. */
    void onGrant() {
        cluster.markEstablished();
    }

    /** Checks the count of outstanding reports. */
    public void verify() {
        int owed = 0;
        for (int em = 0; em < ems.highWater(); em++) {
            owed += ems.isUsed(em) && ems.owesReport(em) ? 1 : 0;
        }
        Invariant.checkEquals(owed, cluster.reportsOwed(), "extent managers that owe a report", 0);
    }
}
