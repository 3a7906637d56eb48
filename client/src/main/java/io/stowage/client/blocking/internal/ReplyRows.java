package io.stowage.client.blocking.internal;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.EmRow;
import io.stowage.client.blocking.Funnel;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.PoolRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.ConfigReplyDecoder;
import io.stowage.codecs.EmsReplyDecoder;
import io.stowage.codecs.FindPeersReplyDecoder;
import io.stowage.codecs.FunnelDecoder;
import io.stowage.codecs.HeadroomReplyDecoder;
import io.stowage.codecs.NodesReplyDecoder;
import io.stowage.codecs.PoolsReplyDecoder;
import io.stowage.codecs.ReservationsReplyDecoder;
import io.stowage.codecs.SpaceReplyDecoder;
import io.stowage.codecs.TopologyReplyDecoder;
import io.stowage.codecs.TroublesReplyDecoder;
import io.stowage.codecs.wire.IpAddresses;

/** Converts the rows of query replies into records. */
@SuppressWarnings("doclint:missing")
public final class ReplyRows {
    private ReplyRows() {}

    public static NodeRow node(final NodesReplyDecoder.RowsDecoder row) {
        final String ip = IpAddresses.format(row.dataIp().high(), row.dataIp().low());
        return new NodeRow(
                (int) row.node(),
                row.name(),
                ip,
                row.zone(),
                row.rack(),
                row.brick(),
                (int) row.chunks(),
                row.maintenance() == BooleanType.TRUE,
                row.maintenanceUntil());
    }

    public static ChunkRow chunk(final ChunksReplyDecoder.RowsDecoder row) {
        return new ChunkRow(
                (int) row.chunk(),
                (int) row.node(),
                (int) row.pool(),
                IpAddresses.format(row.ip().high(), row.ip().low()),
                row.port(),
                row.adminState(),
                row.health(),
                row.isolation(),
                row.incarnation(),
                row.lastKeepAlive(),
                row.capacityBytes(),
                row.capacityAllocated(),
                row.performanceBytes(),
                row.performanceAllocated(),
                row.capabilities());
    }

    public static SpaceRow space(final SpaceReplyDecoder.RowsDecoder row) {
        return new SpaceRow(
                (int) row.chunk(),
                row.tier(),
                row.segments(),
                row.capacity(),
                row.total(),
                row.failed(),
                row.allocated(),
                row.free(),
                row.thick(),
                row.thickPending(),
                row.thickRx(),
                row.thinUsed(),
                row.thinNewFresh(),
                row.thinNewAging(),
                row.thinPending(),
                row.thinRx(),
                row.thinNominal(),
                row.thickPrioritized(),
                row.thickPendingPrioritized(),
                row.thickRxPrioritized(),
                row.thinUsedPrioritized(),
                row.thinNewFreshPrioritized(),
                row.thinNewAgingPrioritized(),
                row.thinPendingPrioritized(),
                row.thinRxPrioritized(),
                row.thinNominalPrioritized());
    }

    public static EmRow em(final EmsReplyDecoder.RowsDecoder row) {
        return new EmRow(
                (int) row.em(),
                row.incarnation(),
                row.lastVersion(),
                row.lastSeen(),
                row.pendingBytes(),
                row.reportedBytes(),
                row.rows(),
                row.versions());
    }

    public static PoolRow pool(final PoolsReplyDecoder.RowsDecoder row) {
        return new PoolRow((int) row.pool(), row.name(), (int) row.chunks());
    }

    static DomainRow domain(final TopologyReplyDecoder.RowsDecoder row) {
        return new DomainRow((int) row.domain(), (int) row.parent(), row.level(), row.name(), (int) row.nodes());
    }

    static HeadroomRow headroom(final HeadroomReplyDecoder.RowsDecoder row) {
        return new HeadroomRow(
                row.capacityBytes(),
                row.allocatedBytes(),
                row.roomBytes(),
                row.keptBytes(),
                row.newBytes(),
                (int) row.pool(),
                (int) row.chunks(),
                (int) row.nodes(),
                (int) row.bricks(),
                (int) row.racks(),
                (int) row.zones(),
                (int) row.losableChunks(),
                (int) row.losableNodes(),
                (int) row.losableBricks(),
                (int) row.losableRacks(),
                (int) row.losableZones(),
                row.tier(),
                row.kept(),
                row.poolConfigured(),
                row.name());
    }

    static UsableRoomRow usableSpace(final HeadroomReplyDecoder.RowsDecoder row) {
        return new UsableRoomRow(
                row.extentsOfTwo(),
                row.extentsOfThree(),
                row.strandedBytes(),
                row.strandedThere(),
                row.missingBytes(),
                (int) row.strandedNode(),
                (int) row.pool(),
                row.tier());
    }

    static LossRow loss(final HeadroomReplyDecoder.RowsDecoder row) {
        return new LossRow(
                row.lossHeldBytes(),
                row.lossRebuiltBytes(),
                row.lossMissingBytes(),
                (int) row.lossChunk(),
                row.widest(),
                row.lossDomain(),
                (int) row.pool(),
                row.tier());
    }

    public static ConfigRow config(final ConfigReplyDecoder.RowsDecoder row) {
        return new ConfigRow(row.key(), row.value(), row.minimum(), row.maximum(), row.changed() == BooleanType.TRUE);
    }

    static ReservationRow reservation(final ReservationsReplyDecoder.RowsDecoder row) {
        return new ReservationRow(row.version(), row.since(), row.bytes(), row.rxBytes(), row.segments());
    }

    static PeerRow peer(final FindPeersReplyDecoder.PeersDecoder row) {
        return new PeerRow(
                (int) row.chunk(),
                IpAddresses.format(row.ip().high(), row.ip().low()),
                row.port(),
                row.complained() == BooleanType.TRUE,
                row.complains() == BooleanType.TRUE);
    }

    static TroubleRow fault(final TroublesReplyDecoder.RowsDecoder row) {
        return new TroubleRow(
                row.kind(),
                (int) row.subject(),
                row.reason(),
                row.expected(),
                row.found(),
                (row.ip().high() | row.ip().low()) == 0
                        ? ""
                        : IpAddresses.format(row.ip().high(), row.ip().low()),
                row.port(),
                row.text());
    }

    public static Funnel funnel(final FunnelDecoder left) {
        return new Funnel(
                left.registered(),
                left.inPool(),
                left.inUse(),
                left.healthy(),
                left.notIsolated(),
                left.tier(),
                left.space(),
                left.spread());
    }
}
