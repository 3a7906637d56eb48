package io.stowage.engine.space;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.StartAfreshDecoder;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.RestoreWait;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.Invariant;
import io.stowage.engine.table.RowTable;

/**
 * Whether space may be promised. A state that was started afresh knows nothing of what lies on the chunks: until each
 * extent manager that the cluster had has reported or was removed, a promise could be one too many.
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

    /** The host starts the state of a cluster afresh and names its extent managers. */
    public void startAfresh(final CommandContext command) {
        startAfresh.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int there = chunks.count() + ems.count();
        if (there > 0) {
            replies.send(command, ResultCode.CONFLICT, Reason.NOT_EMPTY, 0, there);
            return;
        }
        if (startAfresh.firstNewChunk() == 0) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, 1, 0);
            return;
        }
        cluster.newChunkIdsFrom((int) startAfresh.firstNewChunk());
        for (final StartAfreshDecoder.EmsDecoder named = startAfresh.ems(); named.hasNext(); ) {
            final int id = (int) named.next().em();
            if (id != 0 && ems.findById(id) == RowTable.NONE && !ems.isFull()) {
                owes(ems.create(id));
            }
        }
        replies.send(command, ResultCode.OK);
    }

    /** An older copy of the state was put back. Its reports are outdated, and reservations {@link RestoreWait wait} for new ones. */
    public void onRestore(final CommandContext command) {
        cluster.restoredAtMs(command.timestampMs());
        restoreWait.onRestore();
        for (int em = 0; em < ems.highWater(); em++) {
            // One that has only reserved, as that of 'stowage alloc', may never report.
            if (ems.isUsed(em) && ems.lastVersion(em) != 0) {
                ems.outdated(em, true);
            }
        }
    }

    /** An extent manager connected for the first time: where others still owe a report, it may hold space too. */
    public void onNew(final int em) {
        if (cluster.reportsOwed() > 0) {
            owes(em);
        }
    }

    /** An extent manager has connected. */
    public void onConnect(final long nowMs) {
        restoreWait.onContact(nowMs);
    }

    /** A first report soon after a restore may come from an extent manager that stored its data after the backup. */
    void onReportBegin(final int em, final long nowMs) {
        if (ems.lastVersion(em) == 0 && restoreWait.isOpen(nowMs)) {
            ems.outdated(em, true);
        }
    }

    private void owes(final int em) {
        ems.owesReport(em, true);
        cluster.addReportsOwed(1);
    }

    /** An extent manager has reported, or goes. */
    public void settled(final int em) {
        ems.outdated(em, false);
        if (ems.owesReport(em)) {
            ems.owesReport(em, false);
            cluster.addReportsOwed(-1);
        }
    }

    /** Whether a request for space may be looked at: false after a refusal was sent. */
    public boolean accepts(final CommandContext command) {
        restoreWait.onContact(command.timestampMs());
        final int owed = Math.max(cluster.reportsOwed(), restoreWait.awaited(command.timestampMs()));
        if (owed > 0) {
            replies.send(command, ResultCode.NOT_READY, Reason.REPORTS_MISSING, ems.count(), owed);
        }
        return owed == 0;
    }

    /** Recounts who owes a report. */
    public void verify() {
        int owed = 0;
        for (int em = 0; em < ems.highWater(); em++) {
            owed += ems.isUsed(em) && ems.owesReport(em) ? 1 : 0;
        }
        Invariant.checkEquals(owed, cluster.reportsOwed(), "extent managers that owe a report", 0);
    }
}
