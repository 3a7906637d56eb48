package io.stowage.engine.extentmanager;

import io.stowage.codecs.ApplicationCall;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConnectEmDecoder;
import io.stowage.codecs.ConnectEmReplyEncoder;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.EmHeartbeatReplyEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RemoveEmDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TroubleKind;
import io.stowage.engine.balance.Modes;
import io.stowage.engine.balance.MoveShares;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.ExtentManagers;
import io.stowage.engine.command.Replies;
import io.stowage.engine.command.ReportedCapabilities;
import io.stowage.engine.slots.ExtentManagerLiveness;
import io.stowage.engine.slots.Quotas;
import io.stowage.engine.slots.RebuildWatch;
import io.stowage.engine.slots.Slots;
import io.stowage.engine.space.FirstReportCheck;
import io.stowage.engine.space.Readiness;
import io.stowage.engine.space.Reports;
import io.stowage.engine.spread.SpreadCommands;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Metadata;
import io.stowage.engine.state.ExtentManagerTable.Missing;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.SafetyVersion;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.ShortfallTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.state.UnexplainedSegments;
import io.stowage.engine.table.RowTable;

/** Handles the connection, heartbeats and removal of extent managers. */
public final class ExtentManagerCommands {
    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ExtentManagers senders;
    private final ExtentManagerTable ems;
    private final Readiness readiness;
    private final Reports reports;
    private final FirstReportCheck firstReport;
    private final UnexplainedSegments unexplained;
    private final ShortfallTable shortfalls;
    private final Slots slots;
    private final Quotas quotas;
    private final ExtentManagerLiveness liveness;
    private final RebuildWatch rebuilds;
    private final MoveShares shares;
    private final Modes modes;
    private final SpreadCommands spread;
    private final TableCommands tableCommands;
    private final ManagerSafeguards safeguards;
    private final FindingCommands findings;
    private final Troubles faults;
    private final SafetyVersion safety;
    private final Replies replies;
    private final ConnectEmDecoder connect = new ConnectEmDecoder();
    private final EmHeartbeatDecoder heartbeat = new EmHeartbeatDecoder();
    private final RemoveEmDecoder remove = new RemoveEmDecoder();
    private final ConnectEmReplyEncoder connectReply = new ConnectEmReplyEncoder();
    private final EmHeartbeatReplyEncoder heartbeatReply = new EmHeartbeatReplyEncoder();

    public ExtentManagerCommands(
            final Tables tables,
            final ExtentManagers senders,
            final Readiness readiness,
            final Reports reports,
            final FirstReportCheck firstReport,
            final Slots slots,
            final Quotas quotas,
            final SpreadCommands spread,
            final TableCommands tableCommands,
            final FindingCommands findings,
            final Replies replies) {
        this.spread = spread;
        this.tableCommands = tableCommands;
        this.findings = findings;
        cluster = tables.cluster;
        config = tables.config;
        ems = tables.ems;
        safeguards = new ManagerSafeguards(tables, replies);
        liveness = new ExtentManagerLiveness(tables);
        rebuilds = new RebuildWatch(tables);
        shares = new MoveShares(tables);
        modes = new Modes(tables, replies);
        unexplained = new UnexplainedSegments(tables);
        shortfalls = tables.shortfalls;
        faults = tables.faults;
        safety = tables.safety;
        this.senders = senders;
        this.readiness = readiness;
        this.reports = reports;
        this.firstReport = firstReport;
        this.slots = slots;
        this.quotas = quotas;
        this.replies = replies;
    }

    /** Lets the registered extent managers go on without idempotency keys, when the feature level rises to 9. */
    public void exemptFromKeys() {
        ems.letAllOmitKeys();
    }

    /**
     * Connects an extent manager, creating it if it is new; its reservations and reported space are kept. Refuses,
     * among others, one that lacks an enabled capability or has been superseded by a newer process or session.
     */
    public void connect(final CommandContext command) {
        connect.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int id = (int) command.header().sender();
        final long incarnation = command.header().incarnation();
        int em = ems.findById(id);
        final long capabilities = connect.capabilities();
        final boolean areUnknown = ReportedCapabilities.areUnknown(command, cluster, capabilities);
        final long lacking = areUnknown ? 0 : cluster.enabledEmCapabilities() & ~capabilities;
        if (id == 0 || incarnation < 1) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, 1, id == 0 ? 0 : incarnation);
            return;
        }
        if (lacking != 0) {
            replies.send(command, ResultCode.CAPABILITY_MISSING, Reason.MISSING_CAPABILITIES, 0, lacking);
            return;
        }
        if (!mayConnect(command, em, incarnation)
                || !safeguards.admits(command, connect, em)
                || (checksTables() && !tableCommands.admits(command, connect))) {
            return;
        }
        if (em == RowTable.NONE) {
            em = ems.create(id);
            readiness.onNew(em);
        } else if (incarnation > ems.incarnation(em)) {
            reports.discard(em);
            findings.onRestarted(em);
            spread.discard(em);
            if (cluster.level() >= FeatureLevel.V0_2) {
                ems.orphanVersions(em);
                quotas.restarted(em);
            }
        }
        safeguards.onConnected(command, connect, em);
        firstReport.onConnect(em, incarnation, connect.reconnects() == BooleanType.TRUE, tableCommands.isProven(em));
        if (!areUnknown) {
            ems.capabilities(em, ReportedCapabilities.effective(command, cluster, capabilities));
        }
        senders.markSeen(command, em);
        readiness.onConnect(command, em, connect.acceptedVersion());
        if (checksTables()) {
            tableCommands.dropRestoredRecord(em);
        }
        replyConnected(command, em);
        if (checksTables()) {
            // Last, because the reply carries the previous record.
            tableCommands.onConnected(em);
        }
    }

    /** Sends a refusal and returns false if a new extent manager does not fit, or a known one has been replaced. */
    private boolean mayConnect(final CommandContext command, final int em, final long incarnation) {
        if (em == RowTable.NONE && ems.isFull()) {
            replies.send(command, ResultCode.BUSY, Reason.LIMIT_REACHED, ems.limit(), ems.count());
            return false;
        }
        if (em != RowTable.NONE && incarnation < ems.incarnation(em)) {
            replies.send(command, ResultCode.FENCED, Reason.INCARNATION_TOO_OLD, ems.incarnation(em), incarnation);
            return false;
        }
        return em == RowTable.NONE || !senders.isSuperseded(command, em);
    }

    private boolean checksTables() {
        return cluster.level() >= FeatureLevel.V0_6;
    }

    private void replyConnected(final CommandContext command, final int em) {
        connectReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(connectReply.header(), command, ResultCode.OK, Reason.NONE);
        connectReply
                .expected(0)
                .found(0)
                .lastVersion(ems.lastVersion(em))
                .topologyVersion(cluster.topologyVersion())
                .nodeMapVersion(cluster.nodeMapVersion())
                .extentBytes(config.value(Setting.EXTENT_BYTES))
                .thinBlockBytes(config.value(Setting.THIN_BLOCK_BYTES))
                .enabledCapabilities(
                        cluster.level() >= FeatureLevel.V0_2
                                ? cluster.enabledEmCapabilities()
                                : cluster.enabledCapabilities())
                .checksTables(checksTables() ? BooleanType.TRUE : BooleanType.FALSE)
                .tableId(ems.metadata(em, Metadata.TABLE_ID))
                .tableVersion(ems.metadata(em, Metadata.TABLE_VERSION))
                .enabledChunkCapabilities(cluster.enabledCapabilities())
                .reportWanted(isReportWanted(em))
                .repositions(slots.held(em))
                .sessionTimeoutMs(liveness.sessionTimeoutMs())
                .expiredReposition(ems.expiredReposition(em));
        replies.send(command, connectReply.encodedLength());
    }

    /**
     * Records an extent manager's liveness and its running and waiting work. Replies with the data movement modes, its
     * concurrency quotas and the moves that it should make.
     */
    public void heartbeat(final CommandContext command) {
        final int em = senders.identify(command);
        if (em == RowTable.NONE) {
            return;
        }
        senders.markSeen(command, em);
        final boolean hasQuotas = cluster.level() >= FeatureLevel.V0_2;
        if (hasQuotas) {
            quotas.report(command, em, reportedQuotas(command));
            storeMissing(em);
            rebuilds.onHeartbeat(em, heartbeat, command.timestampMs());
        }
        reportedQuotas(command);
        if (cluster.level() >= FeatureLevel.V0_4) {
            spread.onHeartbeat(em, heartbeat);
        }
        if (checksTables()) {
            findings.onHeartbeat(em, heartbeat);
        }
        recordFault(command, em, TroubleKind.SEGMENTS_STALE, heartbeat.staleSegments(), heartbeat.staleChunk());
        recordFault(command, em, TroubleKind.SEGMENTS_GONE, heartbeat.goneSegments(), heartbeat.goneChunk());
        recordFault(command, em, TroubleKind.SEGMENTS_UNKNOWN, heartbeat.unknownSegments(), heartbeat.unknownChunk());
        recordFault(command, em, TroubleKind.COPIES_FAILING, heartbeat.failingSegments(), heartbeat.failingChunk());
        noteCause(command, em, TroubleKind.CALLS_FAILING, heartbeat.failingCallRaw(), heartbeat.failingCallSubject());
        noteCause(
                command, em, TroubleKind.POLICY_NOT_APPLIED, heartbeat.policyObstacleRaw(), heartbeat.policyExtents());
        heartbeatReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(heartbeatReply.header(), command, ResultCode.OK, Reason.NONE);
        heartbeatReply
                .expected(0)
                .found(0)
                .topologyVersion(cluster.topologyVersion())
                .nodeMapVersion(cluster.nodeMapVersion())
                .migrate(modes.migrate())
                .drain(modes.drain())
                .elevate(modes.elevate())
                .plan(shares.plan())
                .checksTables(checksTables() ? BooleanType.TRUE : BooleanType.FALSE)
                .modesVersion(modes.version())
                .safetyVersion(safety.current())
                .enabledChunkCapabilities(cluster.enabledCapabilities())
                .performanceLoadPpm(modes.loadPpm(SpaceClass.PERFORMANCE))
                // Not in the reply to a connection, where the request also makes a client drop its prefetched
                // placements.
                .reportWanted(unexplained.dependOnNextReport(em) ? BooleanType.TRUE : isReportWanted(em))
                .repositions(slots.held(em))
                .sessionTimeoutMs(liveness.sessionTimeoutMs())
                .expiredReposition(ems.expiredReposition(em));
        if (hasQuotas) {
            quotas.appendAllowances(em, reportedQuotas(command), heartbeatReply);
        } else {
            heartbeatReply.quotasCount(0);
        }
        if (cluster.level() >= FeatureLevel.V0_3) {
            shares.appendMoves(em, heartbeat.takesMoves() == BooleanType.TRUE, heartbeatReply);
        } else {
            heartbeatReply.movesCount(0);
        }
        replies.send(command, heartbeatReply.encodedLength());
    }

    /**
     * Shows operators a fault from an extent manager's heartbeat, or clears it if {@code cause} is 0 or absent.
     * {@code cause} is a raw enum value, so that one from a newer client is shown too; {@code figure} is the
     * accompanying ID or count.
     */
    private void noteCause(
            final CommandContext command, final int em, final TroubleKind kind, final short cause, final long figure) {
        if (cause == 0 || cause == ApplicationCall.NULL_VAL.value()) {
            faults.settle(kind, ems.id(em));
        } else {
            final Troubles.Trouble fault = faults.note(kind, ems.id(em), command.timestampMs());
            fault.expected = cause;
            fault.found = figure;
        }
    }

    /**
     * Shows operators that an extent manager has {@code segments} segments with a fault of this kind, with
     * {@code chunk} as the ID of an affected chunk. Clears the fault if the count is 0 or absent.
     */
    private void recordFault(
            final CommandContext command, final int em, final TroubleKind kind, final long segments, final long chunk) {
        if (segments == 0 || segments == EmHeartbeatDecoder.staleSegmentsNullValue()) {
            faults.settle(kind, ems.id(em));
        } else {
            final Troubles.Trouble fault = faults.note(kind, ems.id(em), command.timestampMs());
            fault.found = segments;
            fault.expected = chunk;
        }
    }

    /**
     * Stores the heartbeat's counts of segments that extent manager {@code em} is missing or waiting to rebuild. Absent
     * fields count as zero.
     */
    private void storeMissing(final int em) {
        storeMissing(em, Missing.AT_RISK, heartbeat.missingAtRisk());
        storeMissing(em, Missing.ONE_LEFT, heartbeat.missingOneLeft());
        storeMissing(em, Missing.MORE_LEFT, heartbeat.missingMoreLeft());
        storeMissing(em, Missing.FOR_SLOT, heartbeat.waitingForSlot());
        storeMissing(em, Missing.FOR_SPACE, heartbeat.waitingForSpace());
        final long slotsNeeded = heartbeat.slotsNeeded();
        ems.slotsNeeded(em, slotsNeeded == EmHeartbeatDecoder.slotsNeededNullValue() ? 0 : slotsNeeded);
        if (cluster.level() >= FeatureLevel.V0_3) {
            storeMissing(em, Missing.UNRECOVERABLE, heartbeat.unrecoverable());
            if (ems.missing(em, Missing.UNRECOVERABLE) > 0) {
                // The extent manager's own count supersedes the fault recorded at a refusal, and also shows when the
                // problem ends.
                faults.settle(TroubleKind.DATA_LOST, ems.id(em));
            }
        }
    }

    private void storeMissing(final int em, final Missing what, final long reported) {
        ems.missing(em, what, reported == EmHeartbeatDecoder.missingAtRiskNullValue() ? 0 : reported);
    }

    private EmHeartbeatDecoder.QuotasDecoder reportedQuotas(final CommandContext command) {
        return heartbeat
                .wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version())
                .quotas();
    }

    /** Removes an extent manager with all its reported and reserved space. */
    public void remove(final CommandContext command) {
        remove.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int em = ems.findById((int) remove.em());
        if (em == RowTable.NONE) {
            replies.send(command, ResultCode.UNKNOWN_EM, Reason.NONE, 0, remove.em());
            return;
        }
        reports.removeAll(em);
        spread.discard(em);
        slots.releaseAll(command, em);
        quotas.removeAll(em);
        readiness.clearOwedReport(em);
        findings.onRemoved(em);
        shortfalls.clearExtentManager(em);
        tableCommands.clearAcceptanceAndRefusal(ems.id(em));
        ems.remove(em);
        replies.send(command, ResultCode.OK);
    }

    private BooleanType isReportWanted(final int em) {
        // Request a report after a restore, because an extent manager whose table is unchanged would never send one.
        final boolean isOutdated = cluster.level() >= FeatureLevel.V0_4 && ems.isOutdated(em);
        return ems.lastVersion(em) == 0 || ems.hasOrphanedVersions(em) || isOutdated
                ? BooleanType.TRUE
                : BooleanType.FALSE;
    }
}
