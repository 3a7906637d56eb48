package io.stowage.tools.cluster;

import io.stowage.client.MemberAnswer;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.HeadroomRow;
import io.stowage.client.blocking.LossRow;
import io.stowage.client.blocking.MemberRow;
import io.stowage.client.blocking.RecoveryRow;
import io.stowage.client.blocking.SilentChunk;
import io.stowage.client.blocking.SteeringStatus;
import io.stowage.client.blocking.TroubleRow;
import io.stowage.tools.connect.ServerConnection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a diagnosis is made of.
 *
 * @param status       of the cluster.
 * @param clockApartMs how far its time is from this machine's, at least.
 * @param headroom     of each tier of each pool.
 * @param losses       the worst one of each; none where the server is too old to tell.
 * @param troubles     that chunks and extent managers cannot settle by themselves.
 * @param members      as they answer themselves; none of a server that stands alone.
 * @param steering     with what the network is like.
 * @param recovery     of each extent manager.
 * @param fleet        with the names of whom a finding concerns; {@link Fleet#NONE} where all are well, and any loss can be rebuilt.
 */
record Observation(
        ClusterStatus status,
        long clockApartMs,
        List<HeadroomRow> headroom,
        List<LossRow> losses,
        List<SilentChunk> silent,
        List<Integer> emsThatOweReports,
        List<TroubleRow> troubles,
        List<MemberAnswer> members,
        SteeringStatus steering,
        List<RecoveryRow> recovery,
        Fleet fleet) {
    static Observation of(final BlockingOperator operator, final ServerConnection connection) {
        final long askedMs = System.currentTimeMillis();
        final ClusterStatus status = operator.status();
        final long apartMs = Math.max(askedMs - status.timeMs(), status.timeMs() - System.currentTimeMillis());
        // Most clusters are well most of the time, and thousands of rows cost time.
        final List<LossRow> losses = operator.worstLosses();
        final List<TroubleRow> troubles = operator.troubles();
        final boolean isWell = troubles.isEmpty()
                && status.healthy() == status.chunks()
                && status.isolated() == 0
                && losses.stream().allMatch(loss -> loss.missingBytes() == 0);
        return new Observation(
                status,
                apartMs,
                operator.headroom(),
                losses,
                status.disconnected() == 0 ? List.of() : operator.silentChunks(),
                operator.emsThatOweReports(),
                troubles,
                members(operator, connection),
                operator.steering(),
                operator.recovery(),
                isWell ? Fleet.NONE : Fleet.of(operator));
    }

    /** With all chunks and nodes, whether they are well or not. */
    static Observation withFleet(final BlockingOperator operator, final ServerConnection connection) {
        final Observation seen = of(operator, connection);
        return seen.fleet != Fleet.NONE
                ? seen
                : new Observation(
                        seen.status,
                        seen.clockApartMs,
                        seen.headroom,
                        seen.losses,
                        seen.silent,
                        seen.emsThatOweReports,
                        seen.troubles,
                        seen.members,
                        seen.steering,
                        seen.recovery,
                        Fleet.of(operator));
    }

    /** Asked of each member itself: the state of the cluster does not know who runs. */
    private static List<MemberAnswer> members(final BlockingOperator operator, final ServerConnection connection) {
        return operator.leaderMember() == MemberAnswer.NONE
                ? List.of()
                : connection.rollCall(operator.memberList().rows().stream()
                        .collect(Collectors.toMap(MemberRow::member, MemberRow::host)));
    }
}
