package io.stowage.planner;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.HeadroomRow;
import io.stowage.client.blocking.LossRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.common.status.SafetyJson;
import io.stowage.common.text.Json;
import io.stowage.planner.inventory.Redundancy;
import io.stowage.planner.inventory.Vocabulary;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.MinSpread;
import io.stowage.server.health.PoolSafety;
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
 * How a tier of a pool stands: how full it is, what it still takes, and what its free space could rebuild.
 *
 * @param diskCount  chunks with capacity there, also those that take nothing.
 * @param fullestPpm fill of its fullest chunk, parts per million.
 * @param emptiestPpm the same of its emptiest.
 * @param worst      the loss that would be hardest to rebuild.
 * @param worstName  of a chunk in that loss; empty: nothing is stored.
 * @param areNodesApart whether each copy needs a node of its own; else a disk is enough.
 * @param reported   what its data survives; null for an inventory, and after a change.
 */
record PoolFigures(
        HeadroomRow room,
        int diskCount,
        long fullestPpm,
        String fullestName,
        long emptiestPpm,
        LossRow worst,
        String worstName,
        boolean areNodesApart,
        @Nullable PoolSafety reported) {
    private static final double MILLION = 1e6;

    /** Of each tier of each pool that has capacity, as the sandbox stands now. */
    static List<PoolFigures> of(final Sandbox sandbox) {
        final BlockingQueries queries = sandbox.queries();
        final Fleet fleet = Fleet.of(queries);
        final Map<List<Object>, List<SpaceRow>> rowsByPoolAndTier = queries.space().stream()
                .filter(row -> row.capacity() > 0)
                .collect(Collectors.groupingBy(row -> List.of(fleet.poolOf(row.chunk()), row.tier())));
        final List<HeadroomRow> rooms = queries.ignoringLicence().headroom();
        final List<LossRow> losses = queries.worstLosses();
        final boolean areNodesApart = MinSpread.isNode(queries.config());
        final List<PoolFigures> pools = new ArrayList<>();
        for (int i = 0; i < rooms.size(); i++) {
            final PoolSafety reported = sandbox.reported().pools().stream()
                    .filter(sameAs(rooms.get(i)))
                    .findFirst()
                    .orElse(null);
            final HeadroomRow room = reported == null ? rooms.get(i) : reported.limit(rooms.get(i));
            final List<SpaceRow> rows =
                    Objects.requireNonNull(rowsByPoolAndTier.get(List.<Object>of(room.pool(), room.tier())));
            final SpaceRow row = Collections.max(rows, Comparator.comparingLong(PoolFigures::ppm));
            final LossRow worst = losses.get(i);
            pools.add(new PoolFigures(
                    room,
                    rows.size(),
                    ppm(row),
                    name(sandbox, fleet, row.chunk()),
                    rows.stream().mapToLong(PoolFigures::ppm).min().orElseThrow(),
                    worst,
                    name(sandbox, fleet, worst.chunk()),
                    areNodesApart,
                    reported));
        }
        return pools;
    }

    /** What copies may not share, and how many of these are in service: nodes, or disks. */
    int places() {
        return areNodesApart ? room.nodes() : room.chunks();
    }

    /** As in {@code node} or {@code disk}. */
    String place(final Vocabulary words) {
        return areNodesApart ? words.node() : words.disk();
    }

    /** Pools have other ids in a copy. */
    private static Predicate<PoolSafety> sameAs(final HeadroomRow room) {
        return pool -> pool.name().equals(room.name()) && pool.row().tier() == room.tier();
    }

    /** Whether a current report counts an extent that survives no failure. */
    boolean isUnprotected() {
        return reported != null && reported.isUnprotected();
    }

    /** Whether current reports count extents that lack a copy or could be spread better, against what a plan assumes. */
    boolean contradictsAssumption() {
        return reported != null && reported.poorlySpread() + reported.row().degraded() > 0;
    }

    /** Its figures in a list of another sandbox; null where it has no capacity there. */
    @Nullable
    PoolFigures in(final List<PoolFigures> others) {
        return others.stream()
                .filter(other -> other.room.name().equals(room.name()) && other.room.tier() == room.tier())
                .findFirst()
                .orElse(null);
    }

    private static long ppm(final SpaceRow row) {
        return Math.round(MILLION * row.allocated() / row.capacity());
    }

    private static String name(final Sandbox sandbox, final Fleet fleet, final int chunk) {
        return sandbox.diskNames().getOrDefault(chunk, fleet.chunkName(chunk));
    }

    /** With what new data may take in users' bytes, where the redundancy is known. */
    Map<String, @Nullable Object> json(final @Nullable Redundancy redundancy) {
        return Json.object(
                "pool",
                room.name(),
                "tier",
                room.tier(),
                "diskCount",
                diskCount,
                "capacityBytes",
                room.capacityBytes(),
                "usedBytes",
                room.allocatedBytes(),
                "fullestPpm",
                fullestPpm,
                "fullest",
                fullestName,
                "emptiestPpm",
                emptiestPpm,
                "newBytes",
                room.newBytes(),
                "newNetBytes",
                redundancy == null ? null : redundancy.netBytes(room.newBytes()),
                "keptBytes",
                room.keptBytes(),
                "taking",
                Json.object(
                        "disks", room.chunks(), "nodes", room.nodes(), "racks", room.racks(), "zones", room.zones()),
                "losable",
                Json.object(
                        "disks",
                        room.losableChunks(),
                        "nodes",
                        room.losableNodes(),
                        "racks",
                        room.losableRacks(),
                        "zones",
                        room.losableZones()),
                "assumedSpread",
                Json.object(
                        "nodes",
                        room.nodes(),
                        "racks",
                        room.racks(),
                        "zones",
                        room.zones(),
                        "contradicted",
                        contradictsAssumption()),
                "survival",
                reported == null ? null : SafetyJson.pool(reported),
                "worstLoss",
                Json.object(
                        "domain", worst.domain(),
                        "at", worstName,
                        "heldBytes", worst.heldBytes(),
                        "rebuiltBytes", worst.rebuiltBytes(),
                        "missingBytes", worst.missingBytes()));
    }
}
