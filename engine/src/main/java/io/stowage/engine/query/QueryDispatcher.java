package io.stowage.engine.query;

import io.stowage.codecs.AuditQueryDecoder;
import io.stowage.codecs.ChunksQueryDecoder;
import io.stowage.codecs.ClientsQueryDecoder;
import io.stowage.codecs.ConfigQueryDecoder;
import io.stowage.codecs.DisksQueryDecoder;
import io.stowage.codecs.DrainQueryDecoder;
import io.stowage.codecs.EmsQueryDecoder;
import io.stowage.codecs.HeadroomQueryDecoder;
import io.stowage.codecs.LayoutsQueryDecoder;
import io.stowage.codecs.LeaseOwnerQueryDecoder;
import io.stowage.codecs.LicenceQueryDecoder;
import io.stowage.codecs.MemberListQueryDecoder;
import io.stowage.codecs.MemberStatusQueryDecoder;
import io.stowage.codecs.MemberStatusReplyEncoder;
import io.stowage.codecs.NodesQueryDecoder;
import io.stowage.codecs.PlacementCheckQueryDecoder;
import io.stowage.codecs.PoolConfigQueryDecoder;
import io.stowage.codecs.PoolsQueryDecoder;
import io.stowage.codecs.PrefetchQueryDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RebalanceQueryDecoder;
import io.stowage.codecs.RemovalQueryDecoder;
import io.stowage.codecs.ReservationsQueryDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.RevocationsQueryDecoder;
import io.stowage.codecs.SelectedChunksQueryDecoder;
import io.stowage.codecs.SelectedNodesQueryDecoder;
import io.stowage.codecs.SelectedSpaceQueryDecoder;
import io.stowage.codecs.SpaceQueryDecoder;
import io.stowage.codecs.SpreadQueryDecoder;
import io.stowage.codecs.StateHashQueryDecoder;
import io.stowage.codecs.StatusQueryDecoder;
import io.stowage.codecs.StopLockQueryDecoder;
import io.stowage.codecs.TargetsQueryDecoder;
import io.stowage.codecs.TopologyQueryDecoder;
import io.stowage.codecs.TroublesQueryDecoder;
import io.stowage.engine.balance.BalanceTargets;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.HeadroomMeasure;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.CommandShape;
import io.stowage.engine.command.Frame;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import java.util.function.Consumer;

/** Validates each query and routes it to its handler. */
public final class QueryDispatcher {
    private final Replies replies;
    private final ClusterTable cluster;
    private final ClusterQueries clusterQueries;
    private final TopologyQueries topologyQueries;
    private final ChunkQueries chunkQueries;
    private final AccessQueries accessQueries;
    private final DiskQueries diskQueries;
    private final AuditQueries auditQueries;
    private final ExtentManagerQueries extentManagerQueries;
    private final HeadroomQueries headroomQueries;
    private final LayoutQueries layoutQueries;
    private final BalanceQueries balanceQueries;
    private final DrainQueries drainQueries;
    private final StopLockQueries stopLockQueries;
    private final SpreadQueries spreadQueries;
    private final LeaseOwnerQueries leaseOwnerQueries;
    private final MemberListQueries memberListQueries;
    private final FaultQueries faultQueries;
    private final PrefetchQueries prefetchQueries;
    private final PoolConfigQueries poolConfigQueries;

    public QueryDispatcher(final Tables tables, final Replies replies, final CandidateIndex candidates) {
        cluster = tables.cluster;
        this.replies = replies;
        clusterQueries = new ClusterQueries(tables, replies);
        topologyQueries = new TopologyQueries(tables, replies, candidates);
        chunkQueries = new ChunkQueries(tables, replies);
        accessQueries = new AccessQueries(tables, replies);
        diskQueries = new DiskQueries(tables, replies);
        auditQueries = new AuditQueries(tables, replies);
        extentManagerQueries = new ExtentManagerQueries(tables, replies);
        final HeadroomMeasure headroom = new HeadroomMeasure(tables, candidates);
        final BalanceTargets targets = new BalanceTargets(tables, candidates);
        headroomQueries = new HeadroomQueries(
                tables,
                replies,
                headroom,
                new ThinTotals(tables, candidates.order()),
                new SurvivalTotals(tables, candidates.order()));
        balanceQueries = new BalanceQueries(tables, replies, candidates, targets);
        layoutQueries = new LayoutQueries(tables, replies, headroom);
        drainQueries = new DrainQueries(tables, replies, candidates, headroom, targets);
        spreadQueries = new SpreadQueries(tables, replies, candidates);
        stopLockQueries = new StopLockQueries(tables, replies);
        leaseOwnerQueries = new LeaseOwnerQueries(tables, replies);
        memberListQueries = new MemberListQueries(replies, tables.members);
        poolConfigQueries = new PoolConfigQueries(tables, replies);
        faultQueries = new FaultQueries(tables, replies);
        prefetchQueries = new PrefetchQueries(tables, replies, candidates);
    }

    /**
     * Sets the members that have not agreed to the newest feature level, for status replies.
     *
     * @param members one bit per member.
     */
    public void levelHeldBy(final long members) {
        clusterQueries.levelHeldBy(members);
    }

    /** Sets the callback that adds the server's own faults on each fault query. */
    public void hostFaults(final Consumer<Troubles> host) {
        faultQueries.hostFaults(host);
    }

    public AccessQueries access() {
        return accessQueries;
    }

    /** Sets the callback that writes the rows of member status replies. */
    public void memberStatusOfHost(final Consumer<MemberStatusReplyEncoder> host) {
        memberListQueries.statusOfHost(host);
    }

    /**
     * Answers a query, or refuses one that is malformed or meant for another cluster. {@code commandCount}, the number
     * of log entries applied, is shown in status replies.
     */
    public void dispatch(final CommandContext query, final long commandCount) {
        final Reason fault = CommandShape.check(query.buffer(), 0, query.length());
        if (fault != Reason.NONE) {
            replies.send(query, ResultCode.MALFORMED, fault, 0, query.length());
        } else if (query.header().clusterHigh() != cluster.clusterHigh()
                || query.header().clusterLow() != cluster.clusterLow()) {
            replies.send(query, ResultCode.WRONG_CLUSTER);
        } else {
            answer(query, Frame.templateId(query.buffer(), 0), commandCount);
        }
    }

    private void answer(final CommandContext query, final int templateId, final long commandCount) {
        switch (templateId) {
            case SpaceQueryDecoder.TEMPLATE_ID -> chunkQueries.space(query);
            case ChunksQueryDecoder.TEMPLATE_ID -> chunkQueries.chunks(query);
            case SelectedChunksQueryDecoder.TEMPLATE_ID -> chunkQueries.selectedChunks(query);
            case SelectedNodesQueryDecoder.TEMPLATE_ID -> topologyQueries.selectedNodes(query);
            case SelectedSpaceQueryDecoder.TEMPLATE_ID -> chunkQueries.selectedSpace(query);
            case AuditQueryDecoder.TEMPLATE_ID -> auditQueries.audit(query);
            case DisksQueryDecoder.TEMPLATE_ID -> diskQueries.disks(query);
            case NodesQueryDecoder.TEMPLATE_ID -> topologyQueries.nodes(query);
            case EmsQueryDecoder.TEMPLATE_ID -> extentManagerQueries.ems(query);
            case PoolsQueryDecoder.TEMPLATE_ID -> topologyQueries.pools(query);
            case StatusQueryDecoder.TEMPLATE_ID -> clusterQueries.status(query, commandCount);
            case StateHashQueryDecoder.TEMPLATE_ID -> clusterQueries.stateHash(query);
            case ConfigQueryDecoder.TEMPLATE_ID -> clusterQueries.config(query);
            case PoolConfigQueryDecoder.TEMPLATE_ID -> poolConfigQueries.overrides(query);
            case TopologyQueryDecoder.TEMPLATE_ID -> topologyQueries.topology(query);
            case LicenceQueryDecoder.TEMPLATE_ID -> clusterQueries.licence(query);
            case RevocationsQueryDecoder.TEMPLATE_ID -> accessQueries.revocations(query);
            case ClientsQueryDecoder.TEMPLATE_ID -> accessQueries.clients(query);
            case ReservationsQueryDecoder.TEMPLATE_ID -> extentManagerQueries.reservations(query);
            case LayoutsQueryDecoder.TEMPLATE_ID -> layoutQueries.layouts(query);
            case HeadroomQueryDecoder.TEMPLATE_ID -> headroomQueries.headroom(query);
            case LeaseOwnerQueryDecoder.TEMPLATE_ID -> leaseOwnerQueries.leaseOwners(query);
            case MemberListQueryDecoder.TEMPLATE_ID -> memberListQueries.memberList(query);
            case MemberStatusQueryDecoder.TEMPLATE_ID -> memberListQueries.memberStatus(query);
            case TroublesQueryDecoder.TEMPLATE_ID -> faultQueries.faults(query);
            default -> answerAboutMoves(query, templateId);
        }
    }

    private void answerAboutMoves(final CommandContext query, final int templateId) {
        switch (cluster.level() >= FeatureLevel.V0_3 ? templateId : 0) {
            case RebalanceQueryDecoder.TEMPLATE_ID -> balanceQueries.rebalance(query);
            case TargetsQueryDecoder.TEMPLATE_ID -> balanceQueries.targets(query);
            case DrainQueryDecoder.TEMPLATE_ID -> drainQueries.drain(query);
            case RemovalQueryDecoder.TEMPLATE_ID -> drainQueries.removal(query);
            default -> answerAboutSafety(query, templateId);
        }
    }

    private void answerAboutSafety(final CommandContext query, final int templateId) {
        switch (cluster.level() >= FeatureLevel.V0_4 ? templateId : 0) {
            case SpreadQueryDecoder.TEMPLATE_ID -> spreadQueries.spread(query);
            case StopLockQueryDecoder.TEMPLATE_ID -> stopLockQueries.stopLock(query);
            case PrefetchQueryDecoder.TEMPLATE_ID -> prefetchQueries.prefetch(query);
            case PlacementCheckQueryDecoder.TEMPLATE_ID -> prefetchQueries.checkPlacements(query);
            default -> replies.send(query, ResultCode.CONFLICT, Reason.NOT_AVAILABLE, 0, templateId);
        }
    }
}
