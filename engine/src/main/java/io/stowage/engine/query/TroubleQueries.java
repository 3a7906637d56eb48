package io.stowage.engine.query;

import io.stowage.codecs.Health;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.TroublesReplyEncoder;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.RestoreWait;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.state.Troubles.Trouble;
import io.stowage.engine.table.RowTable;
import java.util.function.Consumer;

/** Answers queries for the faults that are still active. */
final class TroubleQueries {
    /**
     * Faults that recur expire after this time. A refused client retries within seconds, so one that does not has been
     * stopped.
     */
    private static final long RETRY_MS = 30_000;

    private final Replies replies;
    private final Troubles troubles;
    private final ClusterTable cluster;
    private final NodeTable nodes;
    private final ChunkTable chunks;
    private final ExtentManagerTable ems;
    private final RestoreWait restoreWait;
    private final TroublesReplyEncoder reply = new TroublesReplyEncoder();
    private final Troubles ofHost = new Troubles();
    private Consumer<Troubles> host = none -> {};

    TroubleQueries(final Tables tables, final Replies replies) {
        troubles = tables.troubles;
        cluster = tables.cluster;
        nodes = tables.nodes;
        chunks = tables.chunks;
        ems = tables.ems;
        restoreWait = new RestoreWait(tables);
        this.replies = replies;
    }

    void troublesOfHost(final Consumer<Troubles> value) {
        host = value;
    }

    void troubles(final CommandContext query) {
        ofHost.clear();
        host.accept(ofHost);
        if (cluster.restoredAtMs() != 0) {
            addRestore(ofHost, query.timestampMs());
        }
        int count = ofHost.count();
        for (int i = 0; i < troubles.count(); i++) {
            count += lasts(troubles.get(i), query.timestampMs()) ? 1 : 0;
        }
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reply.header(), query, ResultCode.OK, Reason.NONE);
        final TroublesReplyEncoder.RowsEncoder rows = reply.rowsCount(count);
        for (int i = 0; i < troubles.count(); i++) {
            final Trouble trouble = troubles.get(i);
            if (lasts(trouble, query.timestampMs())) {
                put(trouble, rows);
            }
        }
        for (int i = 0; i < ofHost.count(); i++) {
            put(ofHost.get(i), rows);
        }
        replies.send(query, reply.encodedLength());
    }

    /**
     * Adds faults for clients that have not reported since a restore. They are derived from the tables, because no
     * message arrives to renew them.
     */
    private void addRestore(final Troubles told, final long nowMs) {
        int outdated = 0;
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em) && ems.isOutdated(em)) {
                outdated++;
                if (told.count() < Troubles.CAPACITY - 1) {
                    told.add(TroubleKind.REPORT_OUTDATED, ems.id(em));
                }
            }
        }
        if (outdated > 0 || isAnyChunkUnheard()) {
            final Trouble restore = told.add(TroubleKind.STATE_RESTORED, 0);
            restore.expected = cluster.restoredAtMs();
            restore.found = outdated;
            restore.reason = restoreWait.awaited(nowMs) > 0 ? Reason.REPORTS_MISSING : Reason.NONE;
        }
    }

    private boolean isAnyChunkUnheard() {
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            final long heardMs = chunks.isUsed(chunk) ? chunks.lastKeepAliveMs(chunk) : 0;
            if (heardMs != 0 && heardMs <= cluster.restoredAtMs() && chunks.health(chunk) != Health.LOST.value()) {
                return true;
            }
        }
        return false;
    }

    private static void put(final Trouble trouble, final TroublesReplyEncoder.RowsEncoder rows) {
        rows.next()
                .expected(trouble.expected)
                .found(trouble.found)
                .subject(Integer.toUnsignedLong(trouble.subject))
                .port(trouble.port)
                .reason(trouble.reason)
                .kind(trouble.kind)
                .putText(trouble.text, 0)
                .ip()
                .high(trouble.ipHigh)
                .low(trouble.ipLow);
    }

    private boolean lasts(final Trouble trouble, final long nowMs) {
        if (trouble.kind == TroubleKind.SERVER_DISK_FULL) {
            return true;
        }
        if (trouble.kind == TroubleKind.REPORT_REFUSED
                || trouble.kind == TroubleKind.SEGMENTS_STALE
                || trouble.kind == TroubleKind.SEGMENTS_GONE
                || trouble.kind == TroubleKind.SEGMENTS_UNKNOWN
                || trouble.kind == TroubleKind.CALLS_FAILING
                || trouble.kind == TroubleKind.POLICY_NOT_APPLIED
                || trouble.kind == TroubleKind.COPIES_FAILING) {
            return ems.findById(trouble.subject) != RowTable.NONE;
        }
        final boolean isRecent = Math.abs(nowMs - trouble.toldAtMs) <= RETRY_MS;
        if (trouble.kind == TroubleKind.DATA_LOST) {
            return isRecent && ems.findById(trouble.subject) != RowTable.NONE;
        }
        if (trouble.kind == TroubleKind.NODE_NEEDED) {
            return isRecent && nodes.findById(trouble.subject) != RowTable.NONE;
        }
        final int chunk = chunks.findById(trouble.subject);
        if (chunk == RowTable.NONE || trouble.kind == TroubleKind.DISK_GONE) {
            return chunk != RowTable.NONE;
        }
        if (trouble.kind == TroubleKind.CAPACITY_UNLICENSED) {
            // A later keepalive without changes is not logged, and so does not clear the fault.
            return trouble.toldAtMs >= chunks.lastKeepAliveMs(chunk);
        }
        final boolean hasMovedThere = nodes.findByIp(trouble.ipHigh, trouble.ipLow) == chunks.node(chunk)
                && (trouble.port == 0 || trouble.port == chunks.port(chunk));
        return !hasMovedThere && isRecent;
    }
}
