package io.stowage.engine;

import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.FormerLimit;
import io.stowage.engine.candidate.HeadroomMeasure;
import io.stowage.engine.candidate.PoolFill;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.explain.Atlas;
import io.stowage.engine.explain.Explainer;
import io.stowage.engine.explain.Survey;
import io.stowage.engine.former.FormerHeadroom;
import io.stowage.engine.placement.Placement;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.DomainTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.MemberListTable;
import io.stowage.engine.state.NodeHealthTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.OpenReportTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.ProbeRings;
import io.stowage.engine.state.QuotaTable;
import io.stowage.engine.state.RepositionTable;
import io.stowage.engine.state.ReservationTable;
import io.stowage.engine.state.SlotWaiterTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.SpaceRowTable;
import io.stowage.engine.state.StagedRowTable;
import io.stowage.engine.state.TakenChangeTable;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import io.stowage.engine.table.TooManyRowsException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that the engine knows, table by table. The facts make up the state hash; what is staged travels in snapshots but is
 * no fact yet.
 */
final class Tables implements AutoCloseable {
    /** Half of the slots that a chunk has by default: a reposition holds one at either end. */
    private static final int REPOSITIONS_PER_CHUNK = 16;

    /** Extent managers that sink from a chunk, or wait to, on average. */
    private static final int QUOTAS_PER_CHUNK = 8;

    /** Pools in which an extent manager has extents, on average, at most. */
    private static final int POOLS_PER_EXTENT_MANAGER = 16;

    final TableMemory memory = new TableMemory();
    final Troubles troubles = new Troubles();
    final ClusterTable cluster;
    final ConfigTable config;
    final MemberListTable members;
    final DomainTable domains;
    final NodeTable nodes;
    final PoolTable pools;
    final ChunkTable chunks;
    final ChunkSpaceTable chunkSpace;
    final ExtentManagerTable ems;
    final SpaceRowTable spaceRows;
    final ReservationTable reservations;
    final TakenChangeTable takenChanges;
    final RepositionTable repositions;
    final SlotWaiterTable slotWaiters;
    final QuotaTable quotas;
    final ExtentWidthTable extentWidths;
    final NodeHealthTable nodeHealth;
    final ProbeRings rings;
    final OpenReportTable openReports;
    final StagedRowTable stagedRows;
    final SpaceLimits limits;
    final RebuildHeadroom headroom;
    final FormerLimit formerLimit;
    final CandidateIndex candidates;
    final List<RowTable> facts;
    final List<RowTable> all;

    Tables(final Limits limit) {
        cluster = new ClusterTable(memory);
        config = new ConfigTable(memory);
        members = new MemberListTable(memory);
        domains = new DomainTable(memory, limit.domains());
        nodes = new NodeTable(memory, limit.nodes());
        pools = new PoolTable(memory, limit.pools());
        chunks = new ChunkTable(memory, limit.chunks());
        chunkSpace = new ChunkSpaceTable(memory, limit.chunks());
        ems = new ExtentManagerTable(memory, limit.extentManagers());
        spaceRows = new SpaceRowTable(memory, limit.spaceRows());
        reservations = new ReservationTable(memory, limit.reservationRows());
        takenChanges = new TakenChangeTable(memory, limit.extentManagers());
        repositions = new RepositionTable(memory, limit.chunks() * REPOSITIONS_PER_CHUNK, limit.extentManagers());
        slotWaiters = new SlotWaiterTable(memory, limit.chunks());
        quotas = new QuotaTable(memory, limit.extentManagers() + limit.chunks() * QUOTAS_PER_CHUNK);
        extentWidths = new ExtentWidthTable(
                memory,
                limit.extentManagers() * Math.min(limit.pools(), POOLS_PER_EXTENT_MANAGER) * SpaceClass.TIERS,
                limit.pools());
        nodeHealth = new NodeHealthTable(memory, limit.nodes());
        rings = new ProbeRings(cluster, nodes);
        openReports = new OpenReportTable(memory, limit.extentManagers());
        stagedRows = new StagedRowTable(memory, limit.stagedRows());
        limits = new SpaceLimits(memory, config, chunkSpace);
        final TopologyOrder order = new TopologyOrder(memory, chunks, nodes, domains, limit.pools());
        final PoolFill fill = new PoolFill(limit.pools());
        headroom = new RebuildHeadroom(config, chunks, chunkSpace, extentWidths, order, fill, limit.pools());
        formerLimit = new FormerHeadroom(memory, cluster, config, pools, chunks, chunkSpace, limits, order, fill);
        candidates = new CandidateIndex(memory, chunks, config, chunkSpace, limits, order, headroom, formerLimit, fill);
        facts = Stream.of(
                        List.of(cluster, config, members, domains, nodes, pools, chunks, chunkSpace),
                        chunkSpace.parts(),
                        List.of(
                                ems,
                                spaceRows,
                                reservations,
                                takenChanges,
                                repositions,
                                slotWaiters,
                                nodeHealth,
                                quotas,
                                extentWidths))
                .<RowTable>flatMap(List::stream)
                .toList();
        all = Stream.concat(facts.stream(), Stream.of(openReports, stagedRows)).toList();
    }

    /** Measures what a pool can lose. */
    HeadroomMeasure measure() {
        return new HeadroomMeasure(
                cluster, chunks, pools, extentWidths, chunkSpace, limits, candidates, headroom, formerLimit, config);
    }

    /** Listens to one reservation while it is applied again. */
    Explainer explainer(final Placement placement, final long extent) {
        final Atlas atlas = new Atlas(domains, nodes, pools, chunks, chunkSpace);
        final Survey survey =
                new Survey(config, chunks, nodes, nodeHealth, chunkSpace, limits, placement, measure(), atlas);
        return new Explainer(config, chunks, limits, candidates, placement, atlas, survey, extent);
    }

    /** Over the facts as the level in force lays them out: a member with an older program, which knows no more of them, finds the same. */
    long hash() {
        final int level = cluster.level();
        long hash = 0;
        for (int i = 0; i < facts.size(); i++) {
            final RowTable table = facts.get(i);
            if (table.isPartOf(level)) {
                hash = table.hash(hash, level);
            }
        }
        return hash;
    }

    /** All that a snapshot holds at a level of the rules, in its order. */
    List<RowTable> savedAt(final int level) {
        return all.stream().filter(table -> table.isPartOf(level)).toList();
    }

    /**
     * Takes over what other tables hold that have more room, which it brings into as few places as may be. Reports that are arriving are forgotten: whoever sends
     * one begins again.
     *
     * @param other to leave empty of gaps.
     * @throws TooManyRowsException if it does not fit, with all limits that are too low.
     */
    void takeOver(final Tables other) {
        other.spaceRows.pack(other.ems);
        other.reservations.pack(other.ems);
        other.repositions.pack(other.ems);
        other.quotas.pack(other.ems);
        other.facts.forEach(RowTable::trim);
        other.takenChanges.trimTo(other.ems.highWater());
        other.slotWaiters.trimTo(other.chunks.highWater());
        other.nodeHealth.trimTo(other.nodes.highWater());
        final String tooLow = Stream.of(
                        tooLow("nodes", nodes, other.nodes),
                        tooLow("domains", domains, other.domains),
                        tooLow("pools", pools, other.pools),
                        tooLow("chunks", chunks, other.chunks),
                        tooLow("extent-managers", ems, other.ems),
                        tooLow("space-rows", spaceRows, other.spaceRows),
                        tooLow("reservation-rows", reservations, other.reservations))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("; "));
        if (!tooLow.isEmpty()) {
            throw new TooManyRowsException(tooLow);
        }
        for (int i = 0; i < facts.size(); i++) {
            facts.get(i).copyFrom(other.facts.get(i));
        }
        openReports.wipe();
        stagedRows.wipe();
        rebuildIndexes();
    }

    /** The place of what was removed in between is used again, but nothing moves there. */
    private static Optional<String> tooLow(final String limit, final RowTable table, final RowTable held) {
        final int needed = held.highWater();
        if (needed <= table.capacity()) {
            return Optional.empty();
        }
        final String last = held.count() == needed ? "" : ", the last one in place " + needed;
        return Optional.of("limits." + limit + " is " + table.capacity() + ", and the state holds " + held.count()
                + last + ": set it to " + needed + " or more");
    }

    /** Rebuilds all that is derived from rows that were just loaded. */
    void rebuildIndexes() {
        openReports.fill();
        domains.rebuildIndex();
        nodes.rebuildIndex();
        pools.rebuildIndex();
        chunks.rebuildIndex();
        ems.rebuildIndex();
        spaceRows.rebuildIndex(ems, chunks);
        reservations.rebuildIndex(ems);
        repositions.rebuildIndex(ems, chunks);
        quotas.rebuildIndex(ems);
        extentWidths.rebuildIndex();
        rings.invalidate();
        stagedRows.rebuildIndex(openReports);
        limits.rebuild(chunks);
        candidates.invalidate();
    }

    @Override
    public void close() {
        memory.close();
    }
}
