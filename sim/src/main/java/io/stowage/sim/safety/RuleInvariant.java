package io.stowage.sim.safety;

import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.SpreadQueries;
import io.stowage.client.blocking.internal.SpreadReporterRow;
import io.stowage.client.blocking.internal.SurvivalRuleRow;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.SpreadReportState;
import io.stowage.sim.safety.ExtentApplication.Change;
import io.stowage.sim.safety.FleetOracle.ChunkFacts;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Checks S30: new data meets its pool's survival rule outside an outage, no move or dropped replica makes an extent
 * worse, and what does not meet the rule is counted and eventually repaired.
 */
final class RuleInvariant {
    /** A chunk certainly has space for a move if it stays this full at most. That is above the high-water mark. */
    private static final int SURE_PERCENT = 95;

    private final World world;
    private final SafetyFleet fleet;
    private final List<ExtentApplication> ems;
    private final ReportDeadline deadline;

    RuleInvariant(
            final World world,
            final SafetyFleet fleet,
            final List<ExtentApplication> ems,
            final ReportDeadline deadline) {
        this.world = world;
        this.fleet = fleet;
        this.ems = ems;
        this.deadline = deadline;
    }

    /** Checks the extents that the server has granted for the first item of a request. */
    void onAllocation(final byte[] request, final byte[] reply) {
        final ReserveForAllocationDecoder.ItemsDecoder item = new ReserveForAllocationDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(request), 0, new MessageHeaderDecoder())
                .items()
                .next();
        final int pool = (int) item.pool();
        if (fleet.rules.level(pool) == 0 || item.purpose() == Purpose.RECLASSIFY) {
            return;
        }
        final List<AllocatedItem> answers = AllocatedItem.listOf(new ReserveForAllocationReplyDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(reply), 0, new MessageHeaderDecoder()));
        if (answers.isEmpty()) {
            return;
        }
        final AllocatedItem answer = answers.getFirst();
        final int needed = Math.max(1, item.ecData());
        final boolean isStrict = item.strictSpread() == BooleanType.TRUE;
        if (answer.survivalRule().value() != 0) {
            world.seen.add("refused: " + answer.reason());
            require(
                    item.forRebuild() != BooleanType.TRUE,
                    "a rebuild in the other tier is refused: " + answer.message());
        }
        if (item.forRebuild() == BooleanType.TRUE) {
            return;
        }
        final List<Integer> existing = new ArrayList<>();
        item.exclude().forEach(_ -> {});
        item.existing().forEach(each -> existing.add((int) each.chunk()));
        for (final List<Integer> granted : answer.locations()) {
            final List<Integer> layout = new ArrayList<>(existing);
            layout.addAll(granted);
            // An added replica cannot mend where the others are.
            final boolean meets =
                    granted.stream().allMatch(chunk -> inDomainOf(chunk, layout, pool) <= layout.size() - needed);
            world.seen.add(meets ? "granted under the rule" : "rule yielded to an outage");
            require(
                    meets || (!isStrict && hasOutage(pool, layout, needed)),
                    "the server grants " + granted + " beside " + existing + " for an extent that needs " + needed);
        }
    }

    /** Returns whether a chunk is out of service in a domain that could hold more of the segments. */
    private boolean hasOutage(final int pool, final List<Integer> layout, final int needed) {
        return fleet.oracle().chunks().stream()
                .anyMatch(chunk -> chunk.pool() == pool
                        && !chunk.isLeaving()
                        && (chunk.health() != Health.HEALTHY || chunk.isolation() != Isolation.NONE)
                        && inDomainOf(chunk.id(), layout, pool) < layout.size() - needed);
    }

    /** Checks a granted move of a segment whose extent has its other segments on {@code siblings}. */
    void onMove(final List<Integer> siblings, final int source, final int destination, final int tolerance) {
        final int pool = fleet.oracle().chunk(source).pool();
        if (fleet.rules.level(pool) != 0) {
            world.seen.add("move checked under the rule");
            final List<Integer> left = siblings.stream()
                    .filter(id -> fleet.oracle().chunk(id).health() != Health.LOST)
                    .toList();
            require(
                    inDomainOf(destination, left, pool) + 1 <= Math.max(tolerance, inDomainOf(source, left, pool) + 1),
                    "the move from chunk " + source + " to " + destination + " makes the extent on " + siblings
                            + " worse");
        }
    }

    /** Checks what the keepers have decided by themselves, once they know the rules and the topology. */
    void check() {
        if (!fleet.rules.areUsed() || !fleet.isUnchangedFor(TimeUnit.MILLISECONDS.toNanos(StockInvariant.RECHECK_MS))) {
            return;
        }
        for (final ExtentApplication em : ems) {
            if (deadline.isInformed(em)) {
                em.fromStock.forEach(extent -> checkStock(em, extent));
                em.changes.forEach(change -> checkDrop(em, change));
            }
        }
    }

    private void checkStock(final ExtentApplication em, final ExtentRecord extent) {
        require(
                meets(extent)
                        || hasOutage(
                                extent.kind().pool(),
                                chunksOf(extent),
                                extent.kind().needed()),
                "extent manager " + em.id + " has taken from stock " + extent);
    }

    private void checkDrop(final ExtentApplication em, final Change change) {
        final ExtentRecord before = change.before();
        final ExtentRecord after = change.after();
        if (before.kind().tier() == after.kind().tier()
                && before.parts().size() > after.parts().size()
                && fleet.rules.level(after.kind().pool()) != 0) {
            world.seen.add("replica dropped under the rule");
            require(meets(after) || !meets(before), "extent manager " + em.id + " drops a needed replica: " + change);
        }
    }

    /** Checks the server's counts against the extent tables as of the current reports. */
    void checkCounts() {
        if (!fleet.rules.areUsed() || !ems.stream().allMatch(em -> em.sent.isReportExact())) {
            return;
        }
        final List<ExtentRecord> unmet = new ManagerQueries(fleet.queries)
                .reporters().stream()
                        .filter(row -> row.state() == SpreadReportState.CURRENT)
                        .map(SpreadReporterRow::em)
                        .flatMap(em -> ems.get(em - 1).sent.atReport().values().stream())
                        .filter(extent -> !meetsWithCurrent(extent))
                        .toList();
        for (final SurvivalRuleRow row : new SpreadQueries(fleet.queries).survivalRules()) {
            final List<ExtentRecord> inRow = unmet.stream()
                    .filter(extent ->
                            extent.kind().pool() == row.pool() && extent.kind().tier() == row.tier())
                    .toList();
            require(
                    row.rule().value() == fleet.rules.level(row.pool())
                            && row.unmet() == inRow.size()
                            && row.unknown() == 0,
                    "the server counts " + row + ", but the reports cover " + inRow);
        }
    }

    /** Describes an extent that a move could bring closer to the rule, or returns null. */
    @Nullable
    String unrepaired(final List<ExtentApplication> reporting, final List<SpaceRow> space) {
        for (final ExtentApplication em : reporting) {
            for (final ExtentRecord extent : em.table().values()) {
                if (meets(extent) || extent.stale() != 0 || extent.isPinned()) {
                    continue;
                }
                for (final SpaceRow row : FreeChunks.rows(extent.kind(), space, fleet.oracle())) {
                    if (100 * (row.allocated() + ExtentRecord.SEGMENT_BYTES) <= SURE_PERCENT * row.capacity()
                            && wouldImprove(extent, fleet.oracle().chunk(row.chunk()))) {
                        return "chunk " + row.chunk() + " would bring " + extent + " of extent manager " + em.id
                                + " closer to the rule";
                    }
                }
            }
        }
        return null;
    }

    private boolean wouldImprove(final ExtentRecord extent, final ChunkFacts chunk) {
        final List<Integer> layout = chunksOf(extent);
        final int hostLevel = fleet.mayShareNodes() ? 0 : FleetOracle.NODE;
        return fleet.oracle().siblingsInDomain(layout, chunk.id(), hostLevel) == 0
                && inDomainOf(chunk.id(), layout, chunk.pool()) + 1 < mostInOneDomain(extent);
    }

    private boolean meets(final ExtentRecord extent) {
        return fleet.rules.level(extent.kind().pool()) == 0
                || mostInOneDomain(extent)
                        <= extent.kind().segments() - extent.kind().needed();
    }

    /** The reports leave out stale segments. Placement counts them, because they are refreshed where they are. */
    private boolean meetsWithCurrent(final ExtentRecord extent) {
        final int pool = extent.kind().pool();
        final List<Integer> current = chunksOf(extent).stream()
                .filter(chunk -> !extent.isStale(extent.indexOf(chunk)))
                .toList();
        final int most = current.stream()
                .mapToInt(chunk -> inDomainOf(chunk, current, pool))
                .max()
                .orElse(0);
        return fleet.rules.level(pool) == 0
                || current.size() - most >= extent.kind().needed();
    }

    private int mostInOneDomain(final ExtentRecord extent) {
        final List<Integer> layout = chunksOf(extent);
        return layout.stream()
                .mapToInt(chunk -> inDomainOf(chunk, layout, extent.kind().pool()))
                .max()
                .orElseThrow();
    }

    private int inDomainOf(final int chunk, final List<Integer> layout, final int pool) {
        return fleet.oracle().siblingsInDomain(layout, chunk, fleet.rules.level(pool));
    }

    private static List<Integer> chunksOf(final ExtentRecord extent) {
        return Arrays.stream(extent.chunks()).boxed().toList();
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new InvariantBroken("S30", otherwise);
        }
    }
}
