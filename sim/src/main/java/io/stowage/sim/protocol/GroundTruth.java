package io.stowage.sim.protocol;

import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.model.space.RowKey;
import io.stowage.model.space.Terms;
import io.stowage.sim.simulation.EngineView;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.Segment;
import io.stowage.sim.simulation.SimulatedChunk;
import io.stowage.sim.simulation.SimulatedFleet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Compares the engine's accounting with the real usage: extent tables, grants in flight and measured thin bytes. */
final class GroundTruth {
    private static final Priority[] PRIORITIES = {Priority.NORMAL, Priority.PRIORITIZED};

    private final SimulatedFleet fleet;
    private final List<SimulatedExtentManager> ems;
    private final InFlightGrants grants;

    GroundTruth(final SimulatedFleet fleet, final List<SimulatedExtentManager> ems, final InFlightGrants grants) {
        this.fleet = fleet;
        this.ems = ems;
        this.grants = grants;
    }

    /**
     * Checks that the engine's per-tier usage {@code rows} of one chunk count at least its real usage, for both thick
     * and thin space (S1).
     */
    void checkNeverUnderCounted(final int chunk, final List<EngineView.SpaceRow> rows) {
        checkNeverUnderCounted(chunk, neededOn(chunk), rows);
    }

    /**
     * Checks for all chunks that the engine counts at least the real usage (S1), which is recomputed from the extent
     * tables.
     */
    void checkNeverUnderCounted(final Map<Integer, List<EngineView.SpaceRow>> rowsOfChunks) {
        final Map<Integer, RequiredBytes> needed = new HashMap<>();
        for (final SimulatedExtentManager em : ems) {
            em.table().forEach(segment -> add(of(needed, segment), segment));
            em.forEachGranted(segment -> of(needed, segment).add(segment, segment.bytes));
        }
        for (final SimulatedChunk chunk : fleet.chunks()) {
            if (!needed.getOrDefault(chunk.id(), new RequiredBytes()).equals(neededOn(chunk.id()))) {
                throw new IllegalStateException("the simulator lost track of what is on chunk " + chunk.id());
            }
        }
        needed.forEach(
                (chunk, bytes) -> checkNeverUnderCounted(chunk, bytes, rowsOfChunks.getOrDefault(chunk, List.of())));
    }

    private static RequiredBytes of(final Map<Integer, RequiredBytes> byChunk, final Segment segment) {
        return byChunk.computeIfAbsent(segment.chunk, absent -> new RequiredBytes());
    }

    private RequiredBytes neededOn(final int chunk) {
        final RequiredBytes needed = new RequiredBytes();
        needed.addGranted(grants.on(chunk));
        if (fleet.knows(chunk)) {
            fleet.disk(chunk).forEach(segment -> {
                if (segment.chunk == chunk) {
                    add(needed, segment);
                }
            });
        }
        return needed;
    }

    /**
     * Adds to {@code needed} the bytes that the engine must count for a segment: none if the engine has forgotten it,
     * the measured bytes if it is thin, fully copied and measured, and otherwise its nominal size.
     */
    private void add(final RequiredBytes needed, final Segment segment) {
        if (segment.isForgotten()) {
            return;
        }
        final boolean isMeasured = segment.isThin()
                && !segment.isRx()
                && fleet.chunk(segment.chunk).hasMeasured(segment);
        final long bytes = isMeasured ? fleet.chunk(segment.chunk).measuredBytes(segment) : segment.bytes;
        // If a tier is no longer measured, the engine knows its segments only from space reports.
        final boolean isKnownThin = isMeasured && fleet.chunk(segment.chunk).measures(segment);
        if (segment.wasThick() && !isKnownThin) {
            needed.addThickOrThin(segment, bytes);
        } else {
            needed.add(segment, bytes);
        }
    }

    private static void checkNeverUnderCounted(
            final int chunk, final RequiredBytes needed, final List<EngineView.SpaceRow> rows) {
        for (final Tier tier : EngineView.TIERS) {
            for (final Priority priority : PRIORITIES) {
                final Terms terms = EngineView.of(rows, tier, priority);
                final long thick = needed.bytes(tier, Provision.THICK, priority);
                final long thin = needed.bytes(tier, Provision.THIN, priority);
                final long all = thick + thin + needed.thickOrThin(tier, priority);
                final String where = "chunk " + chunk + " " + tier + " " + priority;
                atLeast(where + " THICK", thick, terms.thickAllocated() + terms.prefetched(), terms);
                atLeast(where + " THIN", thin, terms.thinAllocated() + terms.prefetched(), terms);
                atLeast(where + " THICK and THIN", all, terms.allocated(), terms);
            }
        }
    }

    private static void atLeast(final String where, final long needed, final long counted, final Terms terms) {
        if (needed > counted) {
            throw new InvariantBroken(
                    "S1", where + ": expected at least " + needed + " stored bytes, found " + counted + ": " + terms);
        }
    }

    /** Checks S3: after convergence, the engine's accounting equals the real usage, and nothing is pending. */
    void checkHealed(final Map<Integer, List<EngineView.SpaceRow>> rowsOfChunks) {
        final Map<RowKey, Long> nominal = new HashMap<>();
        final Map<RowKey, Long> used = new HashMap<>();
        for (final SimulatedExtentManager em : ems) {
            for (final Segment segment : em.table()) {
                nominal.merge(segment.key(), segment.bytes, Long::sum);
                used.merge(segment.key(), segment.usedBytes(), Long::sum);
            }
        }
        for (final SimulatedChunk chunk : fleet.chunks()) {
            final List<EngineView.SpaceRow> rows = rowsOfChunks.getOrDefault(chunk.id(), List.of());
            for (final Tier tier : EngineView.TIERS) {
                for (final Priority priority : PRIORITIES) {
                    final Terms expected = healed(chunk.id(), tier, priority, nominal, used);
                    final Terms found = EngineView.of(rows, tier, priority);
                    if (!expected.equals(found)) {
                        throw new InvariantBroken(
                                "S3",
                                "chunk " + chunk.id() + " " + tier + " " + priority + ": expected when healed "
                                        + expected + ", found " + found);
                    }
                }
            }
        }
    }

    private static Terms healed(
            final int chunk,
            final Tier tier,
            final Priority priority,
            final Map<RowKey, Long> nominal,
            final Map<RowKey, Long> used) {
        final RowKey thick = new RowKey(chunk, tier, Provision.THICK, priority);
        final RowKey thin = new RowKey(chunk, tier, Provision.THIN, priority);
        return new Terms(
                nominal.getOrDefault(thick, 0L),
                0,
                0,
                used.getOrDefault(thin, 0L),
                0,
                0,
                0,
                0,
                nominal.getOrDefault(thin, 0L),
                0);
    }
}
