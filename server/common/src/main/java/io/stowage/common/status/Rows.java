package io.stowage.common.status;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.EmRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.OverrideRow;
import io.stowage.client.blocking.PoolRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.DomainRow;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.LossRow;
import io.stowage.client.blocking.internal.PeerRow;
import io.stowage.client.blocking.internal.RecoveryRow;
import io.stowage.client.blocking.internal.ReservationRow;
import io.stowage.client.blocking.internal.RulesStatus;
import io.stowage.client.blocking.internal.SilentChunk;
import io.stowage.client.blocking.internal.UsableRoomRow;
import io.stowage.common.text.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts listing rows to JSON objects. Field names follow the schema; sizes are bytes, and times are epoch
 * milliseconds.
 */
public final class Rows {
    private Rows() {}

    static Map<String, @Nullable Object> status(
            final ClusterStatus s,
            final List<HeadroomRow> headroom,
            final List<UsableRoomRow> usable,
            final List<LossRow> losses,
            final RulesStatus rules) {
        return Json.object(
                "cluster", s.clusterId(),
                "position", s.position(),
                "time", s.timeMs(),
                "commands", s.commands(),
                "topologyVersion", s.topologyVersion(),
                "nodeMapVersion", s.nodeMapVersion(),
                "topologyStable", s.topologyStable(),
                "capacityBytes", s.capacityBytes(),
                "capacityAllocated", s.capacityAllocated(),
                "performanceBytes", s.performanceBytes(),
                "performanceAllocated", s.performanceAllocated(),
                "nodes", s.nodes(),
                "chunks", s.chunks(),
                "healthy", s.healthy(),
                "eligible", s.eligible(),
                "disconnected", s.disconnected(),
                "lost", s.lost(),
                "isolated", s.isolated(),
                "removing", s.removing(),
                "ems", s.ems(),
                "pools", s.pools(),
                "zones", s.zones(),
                "racks", s.racks(),
                "headroom",
                        IntStream.range(0, headroom.size())
                                .mapToObj(i -> headroom(
                                        headroom.get(i),
                                        i < usable.size() ? usable.get(i) : null,
                                        i < losses.size() ? losses.get(i) : null))
                                .toList(),
                "level", rules.level(),
                "newestLevel", rules.newestLevel(),
                "levelHeldBy", rules.heldBy());
    }

    private static Map<String, @Nullable Object> headroom(
            final HeadroomRow h, final @Nullable UsableRoomRow usable, final @Nullable LossRow loss) {
        final Map<String, @Nullable Object> row = Json.object(
                "pool", h.pool(),
                "name", h.name(),
                "tier", h.tier(),
                "capacityBytes", h.capacityBytes(),
                "allocatedBytes", h.allocatedBytes(),
                "roomBytes", h.roomBytes(),
                "configured", h.configured(),
                "kept", h.kept(),
                "keptBytes", h.keptBytes(),
                "newBytes", h.newBytes(),
                "chunks", h.chunks(),
                "nodes", h.nodes(),
                "bricks", h.bricks(),
                "racks", h.racks(),
                "zones", h.zones(),
                "losableChunks", h.losableChunks(),
                "losableNodes", h.losableNodes(),
                "losableBricks", h.losableBricks(),
                "losableRacks", h.losableRacks(),
                "losableZones", h.losableZones());
        if (usable != null) {
            row.put("extentsOfTwo", usable.extentsOfTwo());
            row.put("extentsOfThree", usable.extentsOfThree());
            row.put("strandedBytes", usable.strandedBytes());
            row.put("strandedNode", usable.strandedNode());
            row.put("strandedThere", usable.strandedThere());
            row.put("missingBytes", usable.missingBytes());
        }
        if (loss != null) {
            row.put("lossHeldBytes", loss.heldBytes());
            row.put("lossRebuiltBytes", loss.rebuiltBytes());
            row.put("lossMissingBytes", loss.missingBytes());
            row.put("lossChunk", loss.chunk());
            row.put("lossDomain", loss.domain());
            row.put("widest", loss.widest());
        }
        return row;
    }

    public static Map<String, @Nullable Object> node(final NodeRow n) {
        return Json.object(
                "node", n.node(),
                "name", n.name(),
                "dataIp", n.dataIp(),
                "zone", n.zone(),
                "rack", n.rack(),
                "brick", n.brick(),
                "chunks", n.chunks(),
                "maintenance", n.maintenance(),
                "maintenanceUntil", n.maintenanceUntilMs());
    }

    public static Map<String, @Nullable Object> chunk(final ChunkRow c) {
        return Json.object(
                "chunk", c.chunk(),
                "node", c.node(),
                "pool", c.pool(),
                "ip", c.ip(),
                "port", c.port(),
                "adminState", c.adminState(),
                "health", c.health(),
                "isolation", c.isolation(),
                "incarnation", c.incarnation(),
                "lastKeepAlive", c.lastKeepAliveMs(),
                "capacityBytes", c.capacityBytes(),
                "capacityAllocated", c.capacityAllocated(),
                "performanceBytes", c.performanceBytes(),
                "performanceAllocated", c.performanceAllocated(),
                "capabilities", c.capabilities());
    }

    /**
     * Converts a chunk to JSON. For an unresponsive one, adds when it will become LOST and why that is delayed, if it
     * is.
     */
    public static Map<String, @Nullable Object> chunk(final ChunkRow c, final @Nullable SilentChunk unresponsive) {
        final Map<String, @Nullable Object> row = chunk(c);
        if (unresponsive != null) {
            row.put("hold", unresponsive.hold());
            row.put("lostAt", unresponsive.lostAtMs());
        }
        return row;
    }

    public static Map<String, @Nullable Object> space(final SpaceRow s) {
        return Json.object(
                "chunk", s.chunk(),
                "tier", s.tier(),
                "segments", s.segments(),
                "capacity", s.capacity(),
                "total", s.total(),
                "failed", s.failed(),
                "allocated", s.allocated(),
                "free", s.free(),
                "thick", s.thick(),
                "thickPending", s.thickPending(),
                "thickRx", s.thickRx(),
                "thinUsed", s.thinUsed(),
                "thinNewFresh", s.thinNewFresh(),
                "thinNewAging", s.thinNewAging(),
                "thinPending", s.thinPending(),
                "thinRx", s.thinRx(),
                "thinNominal", s.thinNominal(),
                "prefetched", s.prefetched(),
                "thickPrioritized", s.thickPrioritized(),
                "thickPendingPrioritized", s.thickPendingPrioritized(),
                "thickRxPrioritized", s.thickRxPrioritized(),
                "thinUsedPrioritized", s.thinUsedPrioritized(),
                "thinNewFreshPrioritized", s.thinNewFreshPrioritized(),
                "thinNewAgingPrioritized", s.thinNewAgingPrioritized(),
                "thinPendingPrioritized", s.thinPendingPrioritized(),
                "thinRxPrioritized", s.thinRxPrioritized(),
                "thinNominalPrioritized", s.thinNominalPrioritized());
    }

    public static Map<String, @Nullable Object> em(final EmRow e) {
        return Json.object(
                "em", e.em(),
                "incarnation", e.incarnation(),
                "lastVersion", e.lastVersion(),
                "lastSeen", e.lastSeenMs(),
                "pendingBytes", e.pendingBytes(),
                "reportedBytes", e.reportedBytes(),
                "rows", e.rows(),
                "versions", e.versions());
    }

    /**
     * Converts to JSON the totals of the outstanding reservations that an extent manager made under one space version
     * number.
     */
    public static Map<String, @Nullable Object> reservation(final ReservationRow r) {
        return Json.object(
                "version", r.version(),
                "since", r.sinceMs(),
                "bytes", r.bytes(),
                "rxBytes", r.rxBytes(),
                "segments", r.segments());
    }

    public static Map<String, @Nullable Object> peer(final PeerRow p) {
        return Json.object(
                "chunk", p.chunk(),
                "ip", p.ip(),
                "port", p.port(),
                "complained", p.isComplained(),
                "complains", p.complains());
    }

    public static Map<String, @Nullable Object> recovery(final RecoveryRow r) {
        return Json.object(
                "em", r.em(),
                "repositions", r.repositions(),
                "missingAtRisk", r.missingAtRisk(),
                "missingOneLeft", r.missingOneLeft(),
                "missingMoreLeft", r.missingMoreLeft(),
                "waitingForSlot", r.waitingForSlot(),
                "waitingForSpace", r.waitingForSpace(),
                "slotsNeeded", r.slotsNeeded(),
                "sinks", r.sinks(),
                "elevates", r.elevates());
    }

    public static Map<String, @Nullable Object> pool(final PoolRow p) {
        return Json.object("pool", p.pool(), "name", p.name(), "chunks", p.chunks());
    }

    public static Map<String, @Nullable Object> domain(final DomainRow d) {
        return Json.object(
                "domain", d.domain(), "parent", d.parent(), "level", d.level(), "name", d.name(), "nodes", d.nodes());
    }

    public static Map<String, @Nullable Object> config(final ConfigRow c) {
        return Json.with("key", c.key())
                .with("value", c.value())
                .with("minimum", c.minimum())
                .with("maximum", c.maximum())
                .with("changed", c.changed());
    }

    /** Converts the overrides of one setting. */
    public static List<Map<String, @Nullable Object>> overrides(final List<OverrideRow> rows) {
        return rows.stream()
                .map(row -> Json.object("pool", row.pool(), "name", row.poolName(), "value", row.value()))
                .toList();
    }
}
