package io.stowage.planner;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.LossRow;
import io.stowage.client.blocking.internal.SurvivalSpaceRow;
import io.stowage.client.blocking.internal.UnlicensedChannel;
import io.stowage.client.blocking.internal.WidthsRow;
import io.stowage.codecs.FailureDomain;
import io.stowage.codecs.SurvivalRule;
import io.stowage.common.status.SafetyJson;
import io.stowage.common.text.Json;
import io.stowage.planner.inventory.Redundancy;
import io.stowage.planner.inventory.Vocabulary;
import io.stowage.server.health.ExtentSize;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.MinSpread;
import io.stowage.server.health.PoolSafety;
import io.stowage.server.health.SurvivalSpace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The capacity figures of one tier of a pool: its fill, the space for new data, and which losses its free space could
 * rebuild.
 *
 * @param diskCount the number of chunks with capacity in the tier, including those that accept no new data.
 * @param metadataBytes the metadata on an inventory's disks, which {@code headroom} leaves out.
 * @param fullestPpm the fill of the fullest chunk, in parts per million.
 * @param emptiestPpm the fill of the emptiest chunk.
 * @param worst the loss that would be hardest to rebuild.
 * @param worstName the name of a chunk in that loss, or empty if nothing is stored.
 * @param areNodesApart whether each copy needs its own node, rather than only its own disk.
 * @param reported the failures that the data survives according to spread reports; null for an inventory, and after a
 *     change.
 * @param ruleLimits what the survival rule keeps from new data, in words.
 */
record PoolFigures(
        HeadroomRow headroom,
        int diskCount,
        long metadataBytes,
        long fullestPpm,
        String fullestName,
        long emptiestPpm,
        LossRow worst,
        String worstName,
        boolean areNodesApart,
        @Nullable PoolSafety reported,
        DataLayout layout,
        SurvivalRule rule,
        List<String> ruleLimits) {
    private static final double MILLION = 1e6;

    /** Returns the sandbox's current figures for each pool and tier that has capacity. */
    static List<PoolFigures> of(final Sandbox sandbox) {
        final BlockingQueries queries = sandbox.queries();
        final Fleet fleet = Fleet.of(queries);
        final Map<List<Object>, List<SpaceRow>> rowsByPoolAndTier = queries.space().stream()
                .filter(row -> row.capacity() > 0)
                .collect(Collectors.groupingBy(row -> List.of(fleet.poolOf(row.chunk()), row.tier())));
        final List<HeadroomRow> headrooms = new CapacityQueries(UnlicensedChannel.around(queries)).headroom();
        final List<LossRow> losses = new CapacityQueries(queries).worstLosses();
        final boolean areNodesApart = MinSpread.isNode(queries.config());
        final long extentBytes = ExtentSize.of(queries.config()).bytes();
        final Map<List<Object>, Long> widths = new CapacityQueries(queries)
                .extentWidths().stream()
                        .collect(Collectors.toMap(row -> List.of(row.pool(), row.tier()), WidthsRow::widths));
        final SurvivalSpace survival = SurvivalSpace.of(queries);
        final List<PoolFigures> pools = new ArrayList<>();
        for (int i = 0; i < headrooms.size(); i++) {
            final PoolSafety reported = sandbox.reported().pools().stream()
                    .filter(sameAs(headrooms.get(i)))
                    .findFirst()
                    .orElse(null);
            final HeadroomRow headroom = reported == null ? headrooms.get(i) : reported.limit(headrooms.get(i));
            final List<SpaceRow> rows =
                    Objects.requireNonNull(rowsByPoolAndTier.get(List.<Object>of(headroom.pool(), headroom.tier())));
            final SpaceRow row = Collections.max(rows, Comparator.comparingLong(each -> ppm(each, sandbox)));
            final DataLayout layout = DataLayout.of(
                    rows,
                    fleet,
                    widths.getOrDefault(List.<Object>of(headroom.pool(), headroom.tier()), 0L),
                    extentBytes);
            final boolean hasCopyOnEveryNode = areNodesApart
                    && !layout.hasLostData()
                    && layout.nodeCount() == headroom.nodes()
                    && headroom.nodes() < Long.SIZE
                    && layout.widths() == 1L << headroom.nodes();
            final LossRow worst = hasCopyOnEveryNode ? withinOwnNode(losses.get(i), rows, fleet) : losses.get(i);
            pools.add(new PoolFigures(
                    headroom,
                    rows.size(),
                    rows.stream()
                            .mapToLong(each -> sandbox.listed(each.chunk()).metadataBytes())
                            .sum(),
                    ppm(row, sandbox),
                    name(sandbox, fleet, row.chunk()),
                    rows.stream().mapToLong(each -> ppm(each, sandbox)).min().orElseThrow(),
                    worst,
                    name(sandbox, fleet, worst.chunk()),
                    areNodesApart,
                    reported,
                    layout,
                    survival.of(headroom.pool(), headroom.tier())
                            .map(SurvivalSpaceRow::rule)
                            .orElse(SurvivalRule.NONE),
                    survival.limits(headroom, fleet)));
        }
        return pools;
    }

    /**
     * Limits the rebuild of a lost disk to the free space of its own node. The engine's estimate assumes that all nodes
     * hold equal amounts in this case, which an inventory may contradict.
     */
    private static LossRow withinOwnNode(final LossRow loss, final List<SpaceRow> rows, final Fleet fleet) {
        if (loss.domain() != FailureDomain.CHUNK || loss.chunk() == 0) {
            return loss;
        }
        final long free = rows.stream()
                .filter(row -> row.chunk() != loss.chunk() && fleet.nodeOf(row.chunk()) == fleet.nodeOf(loss.chunk()))
                .mapToLong(row -> Math.max(0, row.capacity() - row.allocated()))
                .sum();
        if (loss.rebuiltBytes() <= free) {
            return loss;
        }
        return new LossRow(
                loss.heldBytes(),
                free,
                Math.max(loss.missingBytes(), loss.heldBytes() - free),
                loss.chunk(),
                loss.widest(),
                loss.domain(),
                loss.pool(),
                loss.tier());
    }

    /**
     * Returns how many places in service can each hold one copy of an extent: nodes, or disks if copies may share a
     * node.
     */
    int hostCount() {
        return areNodesApart ? headroom.nodes() : headroom.chunks();
    }

    /** Returns the source system's word for "node", or for "disk" if copies may share a node. */
    String hostNoun(final Vocabulary words) {
        return areNodesApart ? words.node() : words.disk();
    }

    /**
     * Returns a predicate that matches the same pool and tier. It compares pool names, because IDs differ in a copied
     * state.
     */
    private static Predicate<PoolSafety> sameAs(final HeadroomRow headroom) {
        return pool -> pool.name().equals(headroom.name()) && pool.row().tier() == headroom.tier();
    }

    /** Returns whether the extent managers currently report an extent that would not survive a single failure. */
    boolean isUnprotected() {
        return reported != null && reported.isUnprotected();
    }

    /**
     * Returns whether the extent managers report extents that lack copies or span too few failure domains, which a plan
     * assumes do not exist.
     */
    boolean contradictsAssumption() {
        return reported != null && reported.poorlySpread() + reported.row().degraded() > 0;
    }

    /**
     * Returns the entry for the same pool and tier among another sandbox's figures, or null if it has no capacity
     * there.
     */
    @Nullable
    PoolFigures findIn(final List<PoolFigures> others) {
        return others.stream()
                .filter(other ->
                        other.headroom.name().equals(headroom.name()) && other.headroom.tier() == headroom.tier())
                .findFirst()
                .orElse(null);
    }

    long capacityBytes() {
        return headroom.capacityBytes() + metadataBytes;
    }

    long usedBytes() {
        return headroom.allocatedBytes() + metadataBytes;
    }

    private static long ppm(final SpaceRow row, final Sandbox sandbox) {
        final long metadata = sandbox.listed(row.chunk()).metadataBytes();
        return Math.round(MILLION * (row.allocated() + metadata) / (row.capacity() + metadata));
    }

    private static String name(final Sandbox sandbox, final Fleet fleet, final int chunk) {
        return sandbox.diskNames().getOrDefault(chunk, fleet.chunkName(chunk));
    }

    /** Returns the figures as JSON. The space for new user data is null unless the redundancy is known. */
    Map<String, @Nullable Object> json(final @Nullable Redundancy redundancy) {
        return Json.with("pool", headroom.name())
                .with("tier", headroom.tier())
                .with("diskCount", diskCount)
                .with("capacityBytes", capacityBytes())
                .with("usedBytes", usedBytes())
                .with("fullestPpm", fullestPpm)
                .with("fullest", fullestName)
                .with("emptiestPpm", emptiestPpm)
                .with("newBytes", headroom.newBytes())
                .with("newNetBytes", redundancy == null ? null : redundancy.netBytes(headroom.newBytes()))
                .with("keptBytes", headroom.keptBytes())
                .with("survivalRule", rule)
                .with(
                        "taking",
                        Json.with("disks", headroom.chunks())
                                .with("nodes", headroom.nodes())
                                .with("racks", headroom.racks())
                                .with("zones", headroom.zones()))
                .with(
                        "losable",
                        Json.with("disks", headroom.losableChunks())
                                .with("nodes", headroom.losableNodes())
                                .with("racks", headroom.losableRacks())
                                .with("zones", headroom.losableZones()))
                .with(
                        "assumedSpread",
                        Json.with("nodes", headroom.nodes())
                                .with("racks", headroom.racks())
                                .with("zones", headroom.zones())
                                .with("contradicted", contradictsAssumption()))
                .with("survival", reported == null ? null : SafetyJson.pool(reported))
                .with(
                        "worstLoss",
                        Json.object(
                                "domain", worst.domain(),
                                "at", worstName,
                                "heldBytes", worst.heldBytes(),
                                "rebuiltBytes", worst.rebuiltBytes(),
                                "missingBytes", worst.missingBytes()));
    }
}
