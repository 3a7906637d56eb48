package io.stowage.engine.dispatch;

import io.stowage.codecs.*;
import io.stowage.codecs.AcceptLossDecoder;
import io.stowage.codecs.AcceptTableDecoder;
import io.stowage.codecs.AuditClientDecoder;
import io.stowage.codecs.AuditOutcomeDecoder;
import io.stowage.codecs.CancelRemovalDecoder;
import io.stowage.codecs.CheckStopDecoder;
import io.stowage.codecs.CheckTableDecoder;
import io.stowage.codecs.ChunksHeardDecoder;
import io.stowage.codecs.ClusterStartDecoder;
import io.stowage.codecs.CompleteRemovalDecoder;
import io.stowage.codecs.ConnectEmDecoder;
import io.stowage.codecs.CreatePoolDecoder;
import io.stowage.codecs.DeclareLostDecoder;
import io.stowage.codecs.DiskGoneDecoder;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.EndRepositionsDecoder;
import io.stowage.codecs.FindPeersDecoder;
import io.stowage.codecs.FreeForAllocationDecoder;
import io.stowage.codecs.FreeForRepositionDecoder;
import io.stowage.codecs.HoldCapabilityDecoder;
import io.stowage.codecs.IsolateDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.LeaveOutOfBalanceDecoder;
import io.stowage.codecs.MaintenanceDecoder;
import io.stowage.codecs.MoveChunkDecoder;
import io.stowage.codecs.MoveNodeDecoder;
import io.stowage.codecs.PauseRebalanceDecoder;
import io.stowage.codecs.RaiseChunkIdsDecoder;
import io.stowage.codecs.RaiseLevelDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RebalanceWindowDecoder;
import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.RegisterNodeDecoder;
import io.stowage.codecs.RemoveChunkDecoder;
import io.stowage.codecs.RemoveChunksDecoder;
import io.stowage.codecs.RemoveEmDecoder;
import io.stowage.codecs.RemoveExtentsDecoder;
import io.stowage.codecs.RemoveNodeDecoder;
import io.stowage.codecs.RemovePoolDecoder;
import io.stowage.codecs.RenameNodeDecoder;
import io.stowage.codecs.ReportFindingsDecoder;
import io.stowage.codecs.ReportSpaceBeginDecoder;
import io.stowage.codecs.ReportSpaceEndDecoder;
import io.stowage.codecs.ReportSpaceRowsDecoder;
import io.stowage.codecs.ReportSpreadDecoder;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ResetPoolConfigDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.RevokeDecoder;
import io.stowage.codecs.ServerStartDecoder;
import io.stowage.codecs.SessionClosedDecoder;
import io.stowage.codecs.SetConfigDecoder;
import io.stowage.codecs.SetLicenceDecoder;
import io.stowage.codecs.SetMemberListDecoder;
import io.stowage.codecs.SetPoolConfigDecoder;
import io.stowage.codecs.SpaceDeltaDecoder;
import io.stowage.codecs.StartAfreshDecoder;
import io.stowage.codecs.TickDecoder;
import io.stowage.codecs.UpdateProvisionDecoder;
import io.stowage.engine.audit.AuditRecorder;
import io.stowage.engine.balance.BalanceCommands;
import io.stowage.engine.balance.BalancePlanner;
import io.stowage.engine.balance.Modes;
import io.stowage.engine.balance.MoveAccounting;
import io.stowage.engine.balance.PoolModes;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.chunk.ChunkCommands;
import io.stowage.engine.chunk.ChunkLocations;
import io.stowage.engine.chunk.ChunkStates;
import io.stowage.engine.chunk.DiskGoneCommand;
import io.stowage.engine.chunk.DiskWatch;
import io.stowage.engine.chunk.IsolationCommands;
import io.stowage.engine.chunk.KeepAliveCommand;
import io.stowage.engine.chunk.LivenessWatch;
import io.stowage.engine.chunk.NetworkWatch;
import io.stowage.engine.chunk.PeerCommands;
import io.stowage.engine.chunk.RegisterChunkCommand;
import io.stowage.engine.chunk.UnloggedKeepAlive;
import io.stowage.engine.cluster.Capabilities;
import io.stowage.engine.cluster.ClusterCommands;
import io.stowage.engine.cluster.MemberListCommand;
import io.stowage.engine.cluster.RevokeCommand;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.CommandShape;
import io.stowage.engine.command.ExtentManagers;
import io.stowage.engine.command.Frame;
import io.stowage.engine.command.Replies;
import io.stowage.engine.extentmanager.ExtentManagerCommands;
import io.stowage.engine.extentmanager.FindingCommands;
import io.stowage.engine.extentmanager.TableCommands;
import io.stowage.engine.placement.FunnelCount;
import io.stowage.engine.placement.Placement;
import io.stowage.engine.placement.Speculation;
import io.stowage.engine.slots.NodeTraffic;
import io.stowage.engine.slots.Quotas;
import io.stowage.engine.slots.SlotExpiry;
import io.stowage.engine.slots.SlotNotifier;
import io.stowage.engine.slots.Slots;
import io.stowage.engine.space.AllocationCommands;
import io.stowage.engine.space.AllocationItem;
import io.stowage.engine.space.DeltaCommands;
import io.stowage.engine.space.Deltas;
import io.stowage.engine.space.DuplicateFilter;
import io.stowage.engine.space.ExtentWidths;
import io.stowage.engine.space.FirstReportCheck;
import io.stowage.engine.space.FreeCommands;
import io.stowage.engine.space.Grant;
import io.stowage.engine.space.NominalSize;
import io.stowage.engine.space.Readiness;
import io.stowage.engine.space.ReportCommands;
import io.stowage.engine.space.Reports;
import io.stowage.engine.space.RepositionCommands;
import io.stowage.engine.space.RepositionItem;
import io.stowage.engine.space.ReservationSteps;
import io.stowage.engine.space.Reservations;
import io.stowage.engine.space.Settlement;
import io.stowage.engine.space.SpaceAccounting;
import io.stowage.engine.spread.SpreadCommands;
import io.stowage.engine.state.ClusterTable.Provenance;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Tables;
import io.stowage.engine.stop.StopCommands;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.topology.NodeCommands;
import io.stowage.engine.topology.PoolCommands;
import io.stowage.engine.topology.Renumbering;
import io.stowage.engine.topology.Topology;

/**
 * Routes each log entry to its handler, after the checks common to all commands: a well-formed frame and the right
 * cluster ID.
 */
public final class CommandDispatcher {
    private static final long ALL_SESSIONS = 0;

    private final Tables tables;
    private final CandidateIndex candidates;
    private final Replies replies;
    private final ClusterCommands clusterCommands;
    private final Capabilities capabilities;
    private final MemberListCommand memberList;
    private final RevokeCommand revoke;
    private final Topology topology;
    private final NodeCommands nodeCommands;
    private final PoolCommands poolCommands;
    private final ChunkLocations locations;
    private final RegisterChunkCommand registerChunk;
    private final ChunkCommands chunkCommands;
    private final IsolationCommands isolationCommands;
    private final KeepAliveCommand keepAlive;
    private final DiskGoneCommand diskGone;
    private final UnloggedKeepAlive unloggedKeepAlive;
    private final PeerCommands peerCommands;
    private final LivenessWatch livenessWatch;
    private final DiskWatch diskWatch;
    private final ExtentManagerCommands extentManagerCommands;
    private final TableCommands tableCommands;
    private final FindingCommands findingCommands;
    private final AllocationCommands allocationCommands;
    private final RepositionCommands repositionCommands;
    private final FreeCommands freeCommands;
    private final DeltaCommands deltaCommands;
    private final ReportCommands reportCommands;
    private final ExtentManagers senders;
    private final Readiness readiness;
    private final ExtentWidths widths;
    private final Reports reports;
    private final FirstReportCheck firstReport;
    private final Reservations reservations;
    private final SpaceAccounting accounting;
    private final Slots slots;
    private final NodeTraffic traffic;
    private final Quotas quotas;
    private final SlotExpiry slotExpiry;
    private final MoveAccounting moves;
    private final BalancePlanner planner;
    private final BalanceCommands balanceCommands;
    private final Modes modes;
    private final PoolModes poolModes;
    private final SpreadCommands spreadCommands;
    private final StopCommands stopCommands;
    private final ChunkStates chunkStates;
    private final Placement placement;
    private final Speculation speculation;
    private final AuditRecorder audit;
    private final RepeatFilter repeats;
    private final TickDecoder tick = new TickDecoder();
    private final SessionClosedDecoder sessionClosed = new SessionClosedDecoder();

    public CommandDispatcher(final Tables tables, final CandidateIndex candidates, final Replies replies) {
        this.tables = tables;
        this.candidates = candidates;
        this.replies = replies;
        topology = new Topology(tables, candidates, replies);
        accounting = new SpaceAccounting(tables, candidates);
        reservations = new Reservations(tables, accounting);
        moves = new MoveAccounting(tables, candidates);
        planner = new BalancePlanner(tables, candidates);
        balanceCommands = new BalanceCommands(tables, replies);
        modes = new Modes(tables, replies);
        poolModes = new PoolModes(tables, candidates);
        final Settlement settlement = new Settlement(tables, accounting, moves);
        readiness = new Readiness(tables, replies);
        widths = new ExtentWidths(tables);
        reports = new Reports(tables, reservations, settlement, readiness, widths);
        firstReport = new FirstReportCheck(tables);
        final SlotNotifier notifier = new SlotNotifier(tables, candidates, replies);
        traffic = new NodeTraffic(tables, candidates, notifier);
        slots = new Slots(tables, candidates, traffic, notifier);
        quotas = new Quotas(tables, replies);
        slotExpiry = new SlotExpiry(tables, slots, quotas);
        chunkStates = new ChunkStates(tables, candidates, replies);
        diskGone = new DiskGoneCommand(tables, chunkStates, replies);
        clusterCommands = new ClusterCommands(tables, candidates, replies);
        capabilities = new Capabilities(tables, replies);
        memberList = new MemberListCommand(tables.members, replies);
        revoke = new RevokeCommand(tables.revocations, replies);
        isolationCommands = new IsolationCommands(tables, chunkStates, replies);
        locations = new ChunkLocations(tables, chunkStates, isolationCommands, traffic);
        final Renumbering renumbering = new Renumbering(tables, topology, locations::revokeClaims);
        nodeCommands = new NodeCommands(tables, topology, renumbering, replies);
        poolCommands = new PoolCommands(tables, replies);
        chunkCommands = new ChunkCommands(
                tables,
                topology,
                nodeCommands,
                chunkStates,
                accounting,
                candidates,
                reports,
                slots,
                quotas,
                moves,
                locations,
                replies);
        registerChunk = new RegisterChunkCommand(tables, topology, locations, chunkCommands, accounting, replies);
        keepAlive = new KeepAliveCommand(tables, chunkStates, accounting, candidates, replies);
        unloggedKeepAlive = new UnloggedKeepAlive(tables, accounting, keepAlive);
        peerCommands = new PeerCommands(tables, replies);
        final NetworkWatch network = new NetworkWatch(tables, isolationCommands);
        livenessWatch = new LivenessWatch(tables, chunkStates, isolationCommands, network);
        diskWatch = new DiskWatch(tables, candidates);
        senders = new ExtentManagers(tables.cluster, tables.ems, replies);
        spreadCommands = new SpreadCommands(tables, senders, replies);
        stopCommands = new StopCommands(tables, isolationCommands, replies);
        tableCommands = new TableCommands(tables, senders, replies);
        findingCommands = new FindingCommands(tables, senders, replies);
        extentManagerCommands = new ExtentManagerCommands(
                tables,
                senders,
                readiness,
                reports,
                firstReport,
                slots,
                quotas,
                spreadCommands,
                tableCommands,
                findingCommands,
                replies);
        placement = new Placement(tables, candidates);
        speculation = new Speculation(tables.cluster, candidates, placement);
        final FunnelCount funnel = new FunnelCount(tables.chunks, candidates, placement);
        final Grant grant = new Grant(reservations, candidates);
        final ReservationSteps steps = new ReservationSteps(senders, tables.ems, readiness, grant, replies);
        final NominalSize nominalSize = new NominalSize(tables.config);
        allocationCommands = new AllocationCommands(
                steps,
                new AllocationItem(tables, nominalSize, widths, candidates, grant, placement, speculation, funnel),
                replies);
        repositionCommands = new RepositionCommands(
                tables,
                senders,
                slots,
                steps,
                new RepositionItem(tables, nominalSize, slots, moves, candidates, grant, placement, funnel),
                replies);
        final DuplicateFilter duplicates = new DuplicateFilter(tables);
        freeCommands = new FreeCommands(tables, senders, reservations, duplicates, replies);
        deltaCommands = new DeltaCommands(tables, senders, new Deltas(tables, settlement), duplicates, replies);
        reportCommands = new ReportCommands(tables, senders, reports, firstReport, readiness, replies);
        audit = new AuditRecorder(tables);
        repeats = new RepeatFilter(tables, replies);
        poolCommands.createDefault();
    }

    public Placement placement() {
        return placement;
    }

    /**
     * Answers a keepalive that needs no log entry, and returns its chunk's row. Returns {@link RowTable#NONE} if the
     * frame was not answered and must be logged.
     */
    public int answerUnlogged(final CommandContext command) {
        return tables.cluster.level() >= FeatureLevel.V0_2
                        && tables.cluster.provenance() != Provenance.LOST
                        && Frame.templateId(command.buffer(), 0) == KeepAliveDecoder.TEMPLATE_ID
                        && CommandShape.check(command.buffer(), 0, command.length()) == Reason.NONE
                ? unloggedKeepAlive.answer(command)
                : RowTable.NONE;
    }

    public Speculation speculation() {
        return speculation;
    }

    public AuditRecorder audit() {
        return audit;
    }

    public void dispatch(final CommandContext command) {
        if (repeats.admits(command)) {
            final boolean isAudited = audit.begin(command);
            apply(command);
            if (isAudited) {
                audit.finish(command);
            }
        }
        if (tables.safety.takeRise()) {
            spreadCommands.announce(command);
        }
        speculation.discard();
    }

    private void apply(final CommandContext command) {
        final Reason fault = CommandShape.check(command.buffer(), 0, command.length());
        if (fault != Reason.NONE) {
            replies.send(command, ResultCode.MALFORMED, fault, 0, command.length());
            return;
        }
        final int templateId = Frame.templateId(command.buffer(), 0);
        if (templateId >= ClusterStartDecoder.TEMPLATE_ID) {
            onHostEntry(command, templateId);
        } else if (isForThisCluster(command)) {
            onCommand(command, templateId);
        }
    }

    /**
     * Checks the log time since the previous entry for a server pause or clock step, which timeouts must not count.
     * Called before every entry except the first.
     */
    public void timePassed(final long passedMs) {
        livenessWatch.onEntry(passedMs);
    }

    private void onHostEntry(final CommandContext command, final int templateId) {
        switch (templateId) {
            case ClusterStartDecoder.TEMPLATE_ID -> clusterCommands.start(command);
            case StartAfreshDecoder.TEMPLATE_ID -> readiness.startAfresh(command);
            case RaiseLevelDecoder.TEMPLATE_ID -> raiseLevel(command);
            case AuditClientDecoder.TEMPLATE_ID -> audit.onClient(command);
            case AuditOutcomeDecoder.TEMPLATE_ID -> audit.onOutcome(command);
            case ChunksHeardDecoder.TEMPLATE_ID -> unloggedKeepAlive.onChunksHeard(command);
            case TickDecoder.TEMPLATE_ID -> {
                tick.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
                final long lastTickMs = tables.cluster.lastTickAtMs();
                stopCommands.onTick(command);
                livenessWatch.onTick(command);
                if (tables.cluster.level() >= FeatureLevel.V0_2) {
                    capabilities.onTick(command);
                }
                if (tables.cluster.level() >= FeatureLevel.V0_3) {
                    slotExpiry.onTick(command);
                    diskWatch.onTick(command.timestampMs(), lastTickMs);
                    planner.onTick(command);
                    modes.onTick(command, poolModes);
                }
                if (tables.cluster.level() >= FeatureLevel.V0_4) {
                    quotas.enforceElevateLimit(command);
                    topology.onTick(command);
                }
                if (tables.cluster.level() >= FeatureLevel.V0_8) {
                    traffic.onTick(command);
                }
                clusterCommands.endProvisionalSpread();
            }
            case SessionClosedDecoder.TEMPLATE_ID -> {
                sessionClosed.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
                onSessionClosed(sessionClosed.sessionId());
            }
            case ServerStartDecoder.TEMPLATE_ID -> {
                if (tables.cluster.level() >= FeatureLevel.V0_9) {
                    clusterCommands.serverStart(command);
                }
            }
            case RaiseChunkIdsDecoder.TEMPLATE_ID -> {
                if (tables.cluster.level() >= FeatureLevel.V0_3) {
                    clusterCommands.raiseChunkIds(command);
                    locations.revokeAllClaims(command);
                    readiness.onRestore(command);
                    tableCommands.onRestore();
                    tables.safety.outdateAll();
                }
            }
            default -> refuseTemplate(command, templateId);
        }
    }

    private void raiseLevel(final CommandContext command) {
        final int before = tables.cluster.level();
        clusterCommands.raiseLevel(command);
        if (before < FeatureLevel.V0_3 && tables.cluster.level() >= FeatureLevel.V0_3) {
            widths.begin(tables.chunks, tables.spaceRows, tables.reservations);
            candidates.invalidate();
            slotExpiry.begin(command);
            moves.begin(command.timestampMs());
            quotas.enforceLimits(command);
            if (before < FeatureLevel.V0_2) {
                capabilities.clearReported();
            }
        }
        if (before < FeatureLevel.V0_5 && tables.cluster.level() >= FeatureLevel.V0_5) {
            audit.onEnabled(command);
        }
        if (before < FeatureLevel.V0_7 && tables.cluster.level() >= FeatureLevel.V0_7) {
            firstReport.begin();
        }
        if (before < FeatureLevel.V0_9 && tables.cluster.level() >= FeatureLevel.V0_9) {
            topology.reassume(command);
            readiness.onLevel9(command.timestampMs());
            extentManagerCommands.exemptFromKeys();
        }
        if (before < FeatureLevel.V0_4) {
            tables.safety.outdateAll();
        }
    }

    private void onSessionClosed(final long sessionId) {
        reports.discardOfSession(sessionId);
        if (sessionId == ALL_SESSIONS) {
            spreadCommands.onRestart();
            audit.onRestart();
            senders.clearSessions();
            accounting.clearSessions();
        }
    }

    private boolean isForThisCluster(final CommandContext command) {
        if (!tables.cluster.isStarted()) {
            replies.send(command, ResultCode.NOT_READY, Reason.CLUSTER_NOT_STARTED, 0, 0);
            return false;
        }
        if (command.header().clusterHigh() != tables.cluster.clusterHigh()
                || command.header().clusterLow() != tables.cluster.clusterLow()) {
            replies.send(command, ResultCode.WRONG_CLUSTER);
            return false;
        }
        if (tables.cluster.provenance() == Provenance.LOST) {
            replies.send(command, ResultCode.NOT_READY, Reason.STATE_LOST, 0, tables.cluster.forgottenChunkId());
            return false;
        }
        return true;
    }

    private void onCommand(final CommandContext command, final int templateId) {
        switch (templateId) {
            case ReserveForAllocationDecoder.TEMPLATE_ID -> allocationCommands.reserve(command);
            case FreeForAllocationDecoder.TEMPLATE_ID -> freeCommands.freeForAllocation(command);
            case ReserveForRepositionDecoder.TEMPLATE_ID -> repositionCommands.reserve(command);
            case FreeForRepositionDecoder.TEMPLATE_ID -> freeCommands.freeForReposition(command);
            case SpaceDeltaDecoder.TEMPLATE_ID -> deltaCommands.spaceDelta(command);
            case UpdateProvisionDecoder.TEMPLATE_ID -> deltaCommands.updateProvision(command);
            case RemoveExtentsDecoder.TEMPLATE_ID -> deltaCommands.removeExtents(command);
            case KeepAliveDecoder.TEMPLATE_ID -> keepAlive.keepAlive(command);
            case ReportSpaceBeginDecoder.TEMPLATE_ID -> reportCommands.begin(command);
            case ReportSpaceRowsDecoder.TEMPLATE_ID -> reportCommands.rows(command);
            case ReportSpaceEndDecoder.TEMPLATE_ID -> reportCommands.end(command);
            case EmHeartbeatDecoder.TEMPLATE_ID -> extentManagerCommands.heartbeat(command);
            case ConnectEmDecoder.TEMPLATE_ID -> extentManagerCommands.connect(command);
            case RemoveEmDecoder.TEMPLATE_ID -> extentManagerCommands.remove(command);
            default -> onTopologyCommand(command, templateId);
        }
    }

    private void onTopologyCommand(final CommandContext command, final int templateId) {
        switch (templateId) {
            case RegisterNodeDecoder.TEMPLATE_ID -> nodeCommands.registerNode(command);
            case MoveNodeDecoder.TEMPLATE_ID -> nodeCommands.moveNode(command);
            case RemoveNodeDecoder.TEMPLATE_ID -> nodeCommands.removeNode(command);
            case MaintenanceDecoder.TEMPLATE_ID -> {
                if (stopCommands.admitsMaintenance(command)) {
                    isolationCommands.maintenance(command);
                    stopCommands.onMaintenance(command);
                }
            }
            case IsolateDecoder.TEMPLATE_ID -> isolationCommands.isolate(command);
            case DeclareLostDecoder.TEMPLATE_ID -> isolationCommands.declareLost(command);
            case RegisterChunkDecoder.TEMPLATE_ID -> registerChunk.registerChunk(command);
            case RemoveChunkDecoder.TEMPLATE_ID -> chunkCommands.removeChunk(command);
            case CancelRemovalDecoder.TEMPLATE_ID -> chunkCommands.cancelRemoval(command);
            case CompleteRemovalDecoder.TEMPLATE_ID -> chunkCommands.completeRemoval(command);
            case MoveChunkDecoder.TEMPLATE_ID -> chunkCommands.moveChunk(command);
            case CreatePoolDecoder.TEMPLATE_ID -> poolCommands.createPool(command);
            case RemovePoolDecoder.TEMPLATE_ID -> poolCommands.removePool(command);
            case SetLicenceDecoder.TEMPLATE_ID -> clusterCommands.setLicence(command);
            case SetConfigDecoder.TEMPLATE_ID -> setConfig(command);
            case SetMemberListDecoder.TEMPLATE_ID -> memberList.setMemberList(command);
            default -> onNewCommand(command, templateId);
        }
    }

    private void setConfig(final CommandContext command) {
        clusterCommands.setConfig(command);
        traffic.onConfigChanged();
        if (tables.cluster.level() >= FeatureLevel.V0_3) {
            quotas.enforceLimits(command);
        }
    }

    /**
     * Dispatches the commands added after feature level 1, and refuses those that the current level does not support.
     */
    private void onNewCommand(final CommandContext command, final int templateId) {
        if (tables.cluster.level() < Math.max(FeatureLevel.V0_2, FeatureLevel.ofCommand(templateId))) {
            refuseTemplate(command, templateId);
            return;
        }
        switch (templateId) {
            case EndRepositionsDecoder.TEMPLATE_ID -> repositionCommands.end(command);
            case RenameNodeDecoder.TEMPLATE_ID -> nodeCommands.renameNode(command);
            case FindPeersDecoder.TEMPLATE_ID -> peerCommands.find(command);
            case DiskGoneDecoder.TEMPLATE_ID -> diskGone.diskGone(command);
            case RemoveChunksDecoder.TEMPLATE_ID -> chunkCommands.removeChunks(command);
            case HoldCapabilityDecoder.TEMPLATE_ID -> capabilities.hold(command);
            case ReportSpreadDecoder.TEMPLATE_ID -> spreadCommands.report(command);
            case CheckStopDecoder.TEMPLATE_ID -> stopCommands.checkStop(command);
            case RevokeDecoder.TEMPLATE_ID -> revoke.revoke(command);
            case CheckTableDecoder.TEMPLATE_ID -> tableCommands.check(command);
            case AcceptTableDecoder.TEMPLATE_ID -> tableCommands.accept(command);
            case AcceptLossDecoder.TEMPLATE_ID -> tableCommands.acceptLoss(command);
            case SetPoolConfigDecoder.TEMPLATE_ID -> clusterCommands.setPoolConfig(command);
            case ResetPoolConfigDecoder.TEMPLATE_ID -> clusterCommands.resetPoolConfig(command);
            case ReportFindingsDecoder.TEMPLATE_ID -> findingCommands.report(command);
            default -> onBalanceCommand(command, templateId);
        }
    }

    /**
     * Dispatches the balance commands. Below feature level 3 they are refused, to match older releases, which log
     * {@code PauseRebalance} and {@code RebalanceWindow} and refuse them.
     */
    private void onBalanceCommand(final CommandContext command, final int templateId) {
        switch (tables.cluster.level() >= FeatureLevel.V0_3 ? templateId : 0) {
            case PauseRebalanceDecoder.TEMPLATE_ID -> balanceCommands.pause(command);
            case RebalanceWindowDecoder.TEMPLATE_ID -> balanceCommands.window(command);
            case LeaveOutOfBalanceDecoder.TEMPLATE_ID -> balanceCommands.leaveOut(command);
            default -> refuseTemplate(command, templateId);
        }
    }

    /**
     * Replies NOT_AVAILABLE to a command that the current feature level does not support, or to a query that was
     * written to the log.
     */
    private void refuseTemplate(final CommandContext command, final int templateId) {
        replies.send(command, ResultCode.CONFLICT, Reason.NOT_AVAILABLE, 0, templateId);
    }

    public void verify() {
        accounting.verify(tables.chunks);
        reservations.verify();
        reports.verify();
        readiness.verify();
        slots.verify();
        traffic.verify();
        quotas.verify();
        chunkStates.verify();
        locations.verify();
        candidates.verify();
    }
}
