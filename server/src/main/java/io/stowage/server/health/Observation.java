package io.stowage.server.health;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.Licence;
import io.stowage.client.blocking.PoolRow;
import io.stowage.client.blocking.RebuildLimitRow;
import io.stowage.client.blocking.internal.CachingChannel;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.DiskRow;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.LossRow;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.ObstacleRow;
import io.stowage.client.blocking.internal.RecoveryRow;
import io.stowage.client.blocking.internal.SilentChunk;
import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.client.blocking.internal.SteeringStatus;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.client.blocking.internal.UnlicensedChannel;
import io.stowage.client.blocking.internal.UsableRoomRow;
import io.stowage.client.internal.access.MemberAnswer;
import io.stowage.codecs.Health;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.MemberStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The query results from which a {@link Diagnosis} is computed.
 *
 * @param status the cluster's summary.
 * @param clockSkewMs a lower bound of the skew between the cluster's clock and this machine's.
 * @param licence the licence and its usage.
 * @param headroom the free space of each pool tier, ignoring licence expiry.
 * @param losses the worst loss of each pool tier; empty if the server is too old to report it.
 * @param faults the faults that need an operator.
 * @param members the members' replies to a probe; empty for a standalone server.
 * @param memberStatus the members' recent status reports.
 * @param steering includes the state of the network.
 * @param recovery the rebuild status of each extent manager.
 * @param rebuildLimits what limits the rebuild of each extent manager that has segments waiting.
 * @param obstacles the extent managers that have lost data or are unresponsive.
 * @param holdings the data on chunks that are lost or being removed.
 * @param extent the extent size that a chunk must be able to hold.
 * @param areNodesApart whether {@code MIN_SPREAD} is {@code NODE}.
 * @param settings the settings that apply to each pool.
 * @param usable how many more extents fit into each pool tier, ignoring licence expiry.
 * @param thin the pool tiers that accept less thin data than thick.
 * @param survivalSpace how the survival rule limits each pool tier.
 * @param moves the progress of balancing and drains.
 * @param safety the failures that the data survives.
 * @param tiers each pool's tiers and their modes.
 * @param degradedDisks the chunks with a degraded disk or link.
 * @param fleet all pools, and at least the chunks and nodes that the findings need.
 */
public record Observation(
        ClusterStatus status,
        long clockSkewMs,
        Licence licence,
        List<HeadroomRow> headroom,
        List<LossRow> losses,
        List<SilentChunk> unresponsive,
        List<Integer> emsThatOweReports,
        List<TroubleRow> faults,
        List<MemberAnswer> members,
        List<MemberStatus> memberStatus,
        SteeringStatus steering,
        List<RecoveryRow> recovery,
        List<RebuildLimitRow> rebuildLimits,
        List<ObstacleRow> obstacles,
        Holdings holdings,
        ExtentSize extent,
        boolean areNodesApart,
        SettingText settings,
        List<UsableRoomRow> usable,
        List<ThinSpace> thin,
        SurvivalSpace survivalSpace,
        Moves moves,
        DataSafety safety,
        List<TierState> tiers,
        List<DiskRow> degradedDisks,
        Fleet fleet) {
    /**
     * Runs the queries that the health checks need. {@code members} holds the members' replies to the caller's own
     * probe, because the state does not show which members are running.
     */
    public static Observation of(final BlockingQueries server, final List<MemberAnswer> members) {
        final BlockingQueries state = CachingChannel.around(UnlicensedChannel.around(server));
        final long queriedMs = System.currentTimeMillis();
        final ClusterStatus status = state.status();
        final long skewMs = Math.max(queriedMs - status.timeMs(), status.timeMs() - System.currentTimeMillis());
        return of(state, status, skewMs, members);
    }

    /**
     * Runs the same queries on a replayed state. The journal holds neither which members were running, nor this
     * machine's clock at that time, so they cause no finding.
     */
    public static Observation ofPast(final BlockingQueries replayed) {
        final BlockingQueries state = CachingChannel.around(UnlicensedChannel.around(replayed));
        return of(state, state.status(), 0, List.of());
    }

    private static Observation of(
            final BlockingQueries state,
            final ClusterStatus status,
            final long skewMs,
            final List<MemberAnswer> members) {
        final List<LossRow> losses = new CapacityQueries(state).worstLosses();
        final List<TroubleRow> faults = new ClusterQueries(state).troubles();
        final List<ConfigRow> config = state.config();
        final ExtentSize extent = ExtentSize.of(config);
        final Moves moves = Moves.of(state, status);
        final List<DiskRow> degradedDisks = new FleetQueries(state).disks(true);
        final Fleet fleet = FleetExcerpt.of(state, moves);
        final List<HeadroomRow> headroom = new CapacityQueries(state).headroom();
        final DataSafety safety = DataSafety.of(state, headroom);
        return new Observation(
                status,
                skewMs,
                state.licence(),
                headroom,
                losses,
                status.disconnected() == 0
                        ? List.of()
                        : new FleetQueries(state).problems().silentChunks(),
                new ManagerQueries(state).emsThatOweReports(),
                faults,
                members,
                new ClusterQueries(state).memberStatus(),
                new ClusterQueries(state).steering(),
                new ManagerQueries(state).recovery(),
                state.rebuildLimits(),
                new ManagerQueries(state).obstacles(),
                Holdings.of(state, fleet),
                extent,
                MinSpread.isNode(config),
                SettingText.of(state),
                new CapacityQueries(state).usableRoom(),
                ThinSpace.of(state),
                SurvivalSpace.of(state),
                moves,
                safety,
                TierState.of(state, safety),
                degradedDisks,
                fleet);
    }

    /**
     * Returns whether a pool tier has no space for new data, or has several nodes but cannot fit one extent with two
     * replicas.
     */
    boolean takesNoExtent(final HeadroomRow tier) {
        return tier.newBytes() == 0
                || (tier.nodes() >= 2
                        && usable.stream()
                                .anyMatch(row -> row.pool() == tier.pool()
                                        && row.tier() == tier.tier()
                                        && row.extentsOfTwo() == 0));
    }

    /**
     * Returns whether the licence has expired, so that new data is refused regardless of {@link #headroom} and
     * {@link #usable}.
     */
    public boolean isLicenceExpired() {
        return licence.isExpiredAt(status.timeMs());
    }

    /** Returns the IDs of the pools that are known to have missing segments. */
    List<Integer> poolsWithMissingSegments() {
        return Stream.concat(
                        fleet
                                .chunks(chunk -> chunk.health() == Health.LOST
                                        && holdings.on(chunk).segments() > 0)
                                .stream()
                                .map(ChunkRow::pool),
                        safety.pools().stream()
                                .map(PoolSafety::row)
                                .filter(row -> row.degraded() > 0)
                                .map(SpreadRow::pool))
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Returns the IDs of the pools in which a rebuild may be due. Extent managers count missing segments without their
     * pool, so if no such pool is known, these are all pools that have chunks.
     */
    public List<Integer> rebuildingPools() {
        final List<Integer> known = poolsWithMissingSegments();
        return known.isEmpty()
                ? fleet.pools().stream()
                        .filter(pool -> pool.chunks() > 0)
                        .map(PoolRow::pool)
                        .sorted()
                        .toList()
                : known;
    }

    /** Returns whether any chunk is DISCONNECTED or LOST. */
    public boolean hasUnreachableChunks() {
        return status.lost() + status.disconnected() > 0;
    }

    /**
     * Returns the space for thin data in a pool tier; empty if it holds no thin data, or accepts as much thin data as
     * thick.
     */
    public Optional<ThinSpace> thinSpace(final HeadroomRow tier) {
        return thin.stream()
                .filter(space -> space.pool() == tier.pool() && space.tier() == tier.tier())
                .findFirst();
    }

    /**
     * Returns how much of a pool tier could be rebuilt after the worst loss of one failure domain, or null if the
     * server is too old to report it.
     */
    public @Nullable WorstLoss worstLoss(final HeadroomRow tier) {
        return WorstLoss.of(tier, losses, fleet, areNodesApart);
    }

    public PoolLayouts layouts(final HeadroomRow tier) {
        return survivalSpace.layouts(tier.pool(), tier.tier());
    }

    /** Describes what the survival rule keeps from new data in a pool tier; empty if nothing. */
    public List<String> ruleLimits(final HeadroomRow tier) {
        return survivalSpace.limits(tier, fleet);
    }

    /** Returns a label such as {@code pool default (CAPACITY tier)}. */
    public String tierLabel(final int pool, final Tier tier) {
        final String name = headroom.stream()
                .filter(row -> row.pool() == pool)
                .map(HeadroomRow::name)
                .findFirst()
                .orElse(Integer.toString(pool));
        return "pool " + name + " (" + tier + " tier)";
    }

    /** Returns an observation that includes all chunks and nodes, querying them if this one does not. */
    public Observation withFleet(final BlockingQueries state) {
        return fleet.chunks().size() >= status.chunks() && fleet.nodes().size() >= status.nodes()
                ? this
                : new Observation(
                        status,
                        clockSkewMs,
                        licence,
                        headroom,
                        losses,
                        unresponsive,
                        emsThatOweReports,
                        faults,
                        members,
                        memberStatus,
                        steering,
                        recovery,
                        rebuildLimits,
                        obstacles,
                        holdings,
                        extent,
                        areNodesApart,
                        settings,
                        usable,
                        thin,
                        survivalSpace,
                        moves,
                        safety,
                        tiers,
                        degradedDisks,
                        Fleet.of(state));
    }
}
