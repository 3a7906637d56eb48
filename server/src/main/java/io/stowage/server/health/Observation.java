package io.stowage.server.health;

import io.stowage.client.MemberAnswer;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.DiskRow;
import io.stowage.client.blocking.HeadroomRow;
import io.stowage.client.blocking.Licence;
import io.stowage.client.blocking.LossRow;
import io.stowage.client.blocking.ObstacleRow;
import io.stowage.client.blocking.RecoveryRow;
import io.stowage.client.blocking.SilentChunk;
import io.stowage.client.blocking.SteeringStatus;
import io.stowage.client.blocking.TroubleRow;
import io.stowage.client.blocking.UsableRoomRow;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Tier;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.wire.MemberStatus;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a diagnosis is made of.
 *
 * @param status       of the cluster.
 * @param clockApartMs how far its time is from this machine's, at least.
 * @param licence      and its use.
 * @param headroom     of each tier of each pool, as if the licence had not expired.
 * @param losses       the worst one of each; none where the server is too old to tell.
 * @param troubles     that chunks and extent managers cannot settle by themselves.
 * @param members      as they answer themselves; none of a server that stands alone.
 * @param memberStatus of the members that have reported lately.
 * @param steering     with what the network is like.
 * @param recovery     of each extent manager.
 * @param obstacles    extent managers that have lost data, or are silent.
 * @param holdings     of extent managers, and of chunks that are lost or being removed.
 * @param extent       that a chunk must be able to take.
 * @param areNodesApart whether {@code MIN_SPREAD} is {@code NODE}.
 * @param usable       extents that still fit into each tier of each pool, as if the licence had not expired.
 * @param thin         tiers of pools that take less thin data than thick.
 * @param moves        of balance and drains.
 * @param safety       what the data survives.
 * @param tiers        of each pool, with their modes.
 * @param ailing       chunks with a poor disk or link.
 * @param fleet        with the names of whom a finding concerns; {@link Fleet#NONE} where all are well, and any loss can be rebuilt.
 */
public record Observation(
        ClusterStatus status,
        long clockApartMs,
        Licence licence,
        List<HeadroomRow> headroom,
        List<LossRow> losses,
        List<SilentChunk> silent,
        List<Integer> emsThatOweReports,
        List<TroubleRow> troubles,
        List<MemberAnswer> members,
        List<MemberStatus> memberStatus,
        SteeringStatus steering,
        List<RecoveryRow> recovery,
        List<ObstacleRow> obstacles,
        Holdings holdings,
        ExtentSize extent,
        boolean areNodesApart,
        List<UsableRoomRow> usable,
        List<ThinRoom> thin,
        Moves moves,
        DataSafety safety,
        List<TierState> tiers,
        List<DiskRow> ailing,
        Fleet fleet) {
    /** Reads the state; it does not know which members run, so their answers are given. */
    public static Observation of(final BlockingQueries server, final List<MemberAnswer> members) {
        final BlockingQueries state = server.ignoringLicence();
        final long askedMs = System.currentTimeMillis();
        final ClusterStatus status = state.status();
        final long apartMs = Math.max(askedMs - status.timeMs(), status.timeMs() - System.currentTimeMillis());
        // Most clusters are well most of the time, and thousands of rows cost time.
        final List<LossRow> losses = state.worstLosses();
        final List<TroubleRow> troubles = state.troubles();
        final List<ConfigRow> config = state.config();
        final ExtentSize extent = ExtentSize.of(config);
        final Moves moves = Moves.of(state, status, config);
        final List<DiskRow> ailing = state.disks(true);
        final boolean isWell = troubles.stream().allMatch(Observation::needsNoNames)
                && status.healthy() == status.chunks()
                && status.isolated() == 0
                && ailing.isEmpty()
                && losses.stream().allMatch(loss -> loss.missingBytes() == 0)
                && status.removing() == 0
                && moves.blocked().isEmpty()
                && state.readChunks(row -> isOdd(row, extent) ? row.chunk() : null)
                        .isEmpty();
        final Fleet fleet = isWell ? Fleet.NONE : Fleet.of(state);
        final List<HeadroomRow> headroom = state.headroom();
        final DataSafety safety = DataSafety.of(state, headroom);
        return new Observation(
                status,
                apartMs,
                state.licence(),
                headroom,
                losses,
                status.disconnected() == 0 ? List.of() : state.silentChunks(),
                state.emsThatOweReports(),
                troubles,
                members,
                state.memberStatus(),
                state.steering(),
                state.recovery(),
                state.obstacles(),
                Holdings.of(state, fleet),
                extent,
                MinSpread.isNode(config),
                state.usableRoom(),
                ThinRoom.of(state, headroom, losses, config),
                moves,
                safety,
                TierState.of(state, safety),
                ailing,
                fleet);
    }

    /** What the sums of the status do not tell: they count these chunks as healthy. */
    private static boolean isOdd(final ChunksReplyDecoder.RowsDecoder chunk, final ExtentSize extent) {
        return chunk.health() == Health.WARNING || extent.exceeds(chunk.capacityBytes(), chunk.performanceBytes());
    }

    private static boolean needsNoNames(final TroubleRow trouble) {
        return trouble.kind() == TroubleKind.SECRET_REFUSED
                || trouble.kind() == TroubleKind.NO_SECRETS
                || trouble.kind() == TroubleKind.CERTIFICATE_ENDS
                || trouble.kind() == TroubleKind.CA_EXPIRES
                || trouble.kind() == TroubleKind.RELOAD_FAILED;
    }

    /** Whether not even an extent of two replicas fits, where there are nodes for one. */
    boolean takesNoExtent(final HeadroomRow tier) {
        return tier.newBytes() == 0
                || (tier.nodes() >= 2
                        && usable.stream()
                                .anyMatch(row -> row.pool() == tier.pool()
                                        && row.tier() == tier.tier()
                                        && row.extentsOfTwo() == 0));
    }

    /** Whether new data is refused, whatever {@link #headroom} and {@link #usable} say. */
    public boolean isLicenceExpired() {
        return licence.isExpiredAt(status.timeMs());
    }

    /** Whether some chunk is DISCONNECTED or LOST. */
    public boolean hasUnreachableChunks() {
        return status.lost() + status.disconnected() > 0;
    }

    /** Empty where the tier holds no thin data, or takes as much of it as of thick data. */
    public Optional<ThinRoom> thinRoom(final HeadroomRow tier) {
        return thin.stream()
                .filter(room -> room.pool() == tier.pool() && room.tier() == tier.tier())
                .findFirst();
    }

    /** Null: the server is too old to tell. */
    public @Nullable WorstLoss worstLoss(final HeadroomRow tier) {
        return WorstLoss.of(tier, losses, fleet, areNodesApart);
    }

    /** As in {@code pool default (CAPACITY tier)}. */
    public String place(final int pool, final Tier tier) {
        final String name = headroom.stream()
                .filter(row -> row.pool() == pool)
                .map(HeadroomRow::name)
                .findFirst()
                .orElse(Integer.toString(pool));
        return "pool " + name + " (" + tier + " tier)";
    }

    /** With all chunks and nodes, whether they are well or not. */
    public Observation withFleet(final BlockingQueries state) {
        return fleet != Fleet.NONE
                ? this
                : new Observation(
                        status,
                        clockApartMs,
                        licence,
                        headroom,
                        losses,
                        silent,
                        emsThatOweReports,
                        troubles,
                        members,
                        memberStatus,
                        steering,
                        recovery,
                        obstacles,
                        holdings,
                        extent,
                        areNodesApart,
                        usable,
                        thin,
                        moves,
                        safety,
                        tiers,
                        ailing,
                        Fleet.of(state));
    }
}
