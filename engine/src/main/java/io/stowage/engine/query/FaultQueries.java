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
import io.stowage.engine.state.ExampleExtents;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.RestoreWait;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.state.Troubles.Trouble;
import io.stowage.engine.table.RowTable;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Answers queries for the faults that are still active. */
final class FaultQueries {
    /**
     * Faults that recur expire after this time. A refused client retries within seconds, so one that does not has been
     * stopped.
     */
    private static final long RETRY_MS = 30_000;

    /** A refused table is listed until an accepted process with the same ID has kept running for this long. */
    private static final long REFUSED_WHILE_RUNNING_MS = 300_000;

    /** How long the refused table of an unregistered extent manager is listed. Its ID may have been a mistake. */
    private static final long REFUSED_UNREGISTERED_MS = 3_600_000;

    /** How long a command without an idempotency key is listed. */
    private static final long KEYS_MISSING_MS = 86_400_000;

    private static final double NEAR_LIMIT = 0.8;
    private static final int LISTED_IN_MEMORY = 16;

    private final Tables tables;
    private final Replies replies;
    private final Troubles faults;
    private final ExampleExtents examples;
    private final ClusterTable cluster;
    private final NodeTable nodes;
    private final ChunkTable chunks;
    private final ExtentManagerTable ems;
    private final RestoreWait restoreWait;
    private final LocationFaults locations;
    private final MissingSafeguards safeguards;
    private final TroublesReplyEncoder reply = new TroublesReplyEncoder();
    private final Troubles ofHost = new Troubles();
    private Consumer<Troubles> host = none -> {};

    FaultQueries(final Tables tables, final Replies replies) {
        this.tables = tables;
        faults = tables.faults;
        examples = tables.examples;
        cluster = tables.cluster;
        nodes = tables.nodes;
        chunks = tables.chunks;
        ems = tables.ems;
        restoreWait = new RestoreWait(tables);
        safeguards = new MissingSafeguards(tables);
        locations = new LocationFaults(tables);
        this.replies = replies;
    }

    void hostFaults(final Consumer<Troubles> value) {
        host = value;
    }

    void faults(final CommandContext query) {
        ofHost.clear();
        if (cluster.provenance() == ClusterTable.Provenance.LOST) {
            ofHost.add(TroubleKind.STATE_LOST, 0).found = cluster.forgottenChunkId();
        }
        host.accept(ofHost);
        addLimits();
        addIncompleteTables();
        addChunksInMemory();
        locations.addTo(ofHost);
        if (cluster.restoredAtMs() != 0) {
            addRestore(ofHost, query.timestampMs());
        }
        safeguards.addTo(ofHost);
        int count = ofHost.count();
        for (int i = 0; i < faults.count(); i++) {
            count += isActive(faults.get(i), query.timestampMs()) ? 1 : 0;
        }
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reply.header(), query, ResultCode.OK, Reason.NONE);
        final TroublesReplyEncoder.RowsEncoder rows = reply.rowsCount(count);
        for (int i = 0; i < faults.count(); i++) {
            final Trouble fault = faults.get(i);
            if (isActive(fault, query.timestampMs())) {
                if (ExampleExtents.supports(fault.kind)) {
                    examples.describe(ems.findById(fault.subject), fault);
                }
                put(fault, rows);
            }
        }
        for (int i = 0; i < ofHost.count(); i++) {
            put(ofHost.get(i), rows);
        }
        replies.send(query, reply.encodedLength());
    }

    /**
     * Adds to {@code target} a fault for each extent manager that has not reported since a backup was restored, and one
     * summary fault while any such report or a chunk's keepalive is outstanding.
     */
    private void addRestore(final Troubles target, final long nowMs) {
        int outdated = 0;
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em) && ems.isOutdated(em)) {
                outdated++;
                if (target.count() < Troubles.CAPACITY - 1) {
                    target.add(TroubleKind.REPORT_OUTDATED, ems.id(em));
                }
            }
        }
        if (outdated > 0 || isAnyKeepAliveMissing()) {
            final Trouble restore = target.add(TroubleKind.STATE_RESTORED, 0);
            restore.expected = cluster.restoredAtMs();
            restore.found = outdated;
            restore.reason = restoreWait.awaited(nowMs) > 0 ? Reason.REPORTS_MISSING : Reason.NONE;
        }
    }

    /** These come from the state, because nobody would report them again after a restart of the server. */
    private void addIncompleteTables() {
        for (int em = 0; em < ems.highWater(); em++) {
            final long missing = tables.shortfalls.missingSegments(em);
            // The last entry is kept for the summary of a restore.
            if (missing > 0 && ofHost.count() < Troubles.CAPACITY - 1) {
                final Trouble fault = ofHost.add(TroubleKind.TABLE_INCOMPLETE, ems.id(em));
                fault.found = missing;
                fault.expected = tables.shortfalls.affectedChunks(em);
            }
        }
    }

    private void addChunksInMemory() {
        final int first = ofHost.count();
        int count = 0;
        for (int chunk = 0; chunk < tables.fileSystems.highWater(); chunk++) {
            if (tables.fileSystems.isInMemory(chunk)
                    && count++ < LISTED_IN_MEMORY
                    && ofHost.count() < Troubles.CAPACITY - 1) {
                ofHost.add(TroubleKind.IN_MEMORY, chunks.id(chunk));
            }
        }
        for (int i = first; i < ofHost.count(); i++) {
            ofHost.get(i).found = count;
        }
    }

    private void addLimits() {
        int largestReport = 0;
        for (int em = 0; em < ems.highWater(); em++) {
            largestReport = Math.max(largestReport, ems.isUsed(em) ? ems.spaceRows(em) : 0);
        }
        addLimit("limits.nodes", nodes, nodes.count());
        // A node is refused unless a new zone, rack and brick would fit.
        addLimit("limits.domains", tables.domains, tables.domains.count() + 2);
        addLimit("limits.pools", tables.pools, tables.pools.count());
        addLimit("limits.chunks", chunks, chunks.count());
        addLimit("limits.extent-managers", ems, ems.count());
        addLimit("limits.space-rows", tables.spaceRows, tables.spaceRows.count());
        // Reports take turns, so only the largest one must fit.
        addLimit("limits.staged-rows", tables.stagedRows, largestReport);
        addLimit("limits.reservation-rows", tables.reservations, tables.reservations.count());
    }

    private void addLimit(final String setting, final RowTable table, final int used) {
        if (used >= NEAR_LIMIT * table.limit()) {
            final Trouble fault = ofHost.add(TroubleKind.LIMIT_NEAR, 0);
            fault.expected = table.limit();
            fault.found = Math.min(used, table.limit());
            System.arraycopy(setting.getBytes(StandardCharsets.US_ASCII), 0, fault.text, 0, setting.length());
        }
    }

    private boolean isAnyKeepAliveMissing() {
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            final long lastSeenMs = chunks.isUsed(chunk) ? chunks.lastKeepAliveMs(chunk) : 0;
            if (lastSeenMs != 0
                    && lastSeenMs <= cluster.restoredAtMs()
                    && chunks.health(chunk) != Health.LOST.value()) {
                return true;
            }
        }
        return false;
    }

    private static void put(final Trouble fault, final TroublesReplyEncoder.RowsEncoder rows) {
        rows.next()
                .expected(fault.expected)
                .found(fault.found)
                .subject(Integer.toUnsignedLong(fault.subject))
                .port(fault.port)
                .reason(fault.reason)
                .kind(fault.kind)
                .putText(fault.text, 0)
                .ip()
                .high(fault.ipHigh)
                .low(fault.ipLow);
    }

    private boolean isActive(final Trouble fault, final long nowMs) {
        if (fault.kind == TroubleKind.SERVER_DISK_FULL) {
            return true;
        }
        if (fault.kind == TroubleKind.REPORT_REFUSED
                || ExampleExtents.supports(fault.kind)
                || fault.kind == TroubleKind.CALLS_FAILING
                || fault.kind == TroubleKind.POLICY_NOT_APPLIED
                || fault.kind == TroubleKind.COPIES_FAILING) {
            return ems.findById(fault.subject) != RowTable.NONE;
        }
        if (fault.kind == TroubleKind.KEYS_MISSING) {
            return nowMs - fault.toldAtMs < KEYS_MISSING_MS && ems.findById(fault.subject) != RowTable.NONE;
        }
        if (fault.kind == TroubleKind.TABLE_REFUSED) {
            final int em = ems.findById(fault.subject);
            return em == RowTable.NONE
                    ? nowMs - fault.toldAtMs < REFUSED_UNREGISTERED_MS
                    : ems.lastSeenMs(em) - fault.toldAtMs < REFUSED_WHILE_RUNNING_MS;
        }
        final boolean isRecent = Math.abs(nowMs - fault.toldAtMs) <= RETRY_MS;
        if (fault.kind == TroubleKind.DISK_FAULT) {
            return isRecent;
        }
        if (fault.kind == TroubleKind.DATA_LOST) {
            return isRecent && ems.findById(fault.subject) != RowTable.NONE;
        }
        if (fault.kind == TroubleKind.NODE_NEEDED) {
            return isRecent && nodes.findById(fault.subject) != RowTable.NONE;
        }
        final int chunk = chunks.findById(fault.subject);
        if (chunk == RowTable.NONE || fault.kind == TroubleKind.DISK_GONE) {
            return chunk != RowTable.NONE;
        }
        if (fault.kind == TroubleKind.DISK_MAYBE_EMPTY) {
            // A chunk loses its port to the disk that replaces it.
            return isRecent && chunks.port(chunk) != 0;
        }
        if (fault.kind == TroubleKind.CAPACITY_UNLICENSED) {
            // A later keepalive without changes is not logged, and so does not clear the fault.
            return fault.toldAtMs >= chunks.lastKeepAliveMs(chunk);
        }
        final boolean hasMovedThere = nodes.findByIp(fault.ipHigh, fault.ipLow) == chunks.node(chunk)
                && (fault.port == 0 || fault.port == chunks.port(chunk));
        return !hasMovedThere && isRecent;
    }
}
