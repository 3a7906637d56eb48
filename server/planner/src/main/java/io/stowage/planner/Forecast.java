package io.stowage.planner;

import io.stowage.client.blocking.internal.TargetRow;
import io.stowage.codecs.BalanceRole;
import io.stowage.common.text.ToolException;
import io.stowage.planner.inventory.Redundancy;
import io.stowage.server.health.Fleet;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The predicted result of a plan's what-if options.
 *
 * @param changes one sentence for each change, showing how it was interpreted.
 * @param bytesPerSecond the assumed throughput of one disk for moves, reads and writes together.
 * @param today the date on which growth starts.
 */
public record Forecast(
        List<String> changes, long bytesPerSecond, @Nullable Growth growth, LocalDate today, List<PoolOutcome> pools) {
    /**
     * Predicts the effect of the what-if options on each pool, using a copy of the simulated cluster. {@code before}
     * has the figures without the changes.
     */
    static Forecast of(final Sandbox sandbox, final PlanPage before, final WhatIf whatIf, final LocalDate today) {
        final InventorySummary summary = before.summary();
        final long speed = whatIf.bytesPerSecond();
        if (before.today().isEmpty()) {
            throw new ToolException(
                    "no disk has reported its size yet; for a cluster that does not exist, give a table with --of");
        }
        final int extraChunks = (whatIf.additions().isEmpty() ? 0 : Addition.MAX_DISKS)
                + summary.undersized().stream()
                        .mapToInt(pool -> pool.missingCopies() * pool.partCount())
                        .sum();
        try (Sandbox changed = StateCopy.of(sandbox, extraChunks, Set.of(), Map.of())) {
            final Fleet fleet = Fleet.of(changed.queries());
            final TopologyResolver topology = new TopologyResolver(fleet, changed.diskNames(), summary);
            final Growth growth = whatIf.growth() == null ? null : Growth.parse(whatIf.growth(), summary, topology);
            final List<String> changes = new ArrayList<>(Changes.apply(whatIf, changed, fleet, topology, summary));
            InventoryLoader.addMissingCopies(changed, summary.undersized());
            for (final PoolFigures pool : before.today()) {
                final Undersized undersized = summary.undersized(pool.headroom().name());
                if (undersized != null) {
                    changes.add("make the copies that "
                            + (before.today().size() == 1
                                    ? "are missing"
                                    : summary.words().title(pool.headroom()) + " lacks")
                            + " today: " + undersized.describeCopies(undersized.missingCopies()));
                }
            }
            if (growth != null) {
                changes.add(growth.sentence(summary));
            }
            final Map<List<Object>, Moves> moves = Moves.of(changed, Fleet.of(changed.queries()), summary);
            final List<PoolFigures> after = figuresAfterMoves(changed, moves.values());
            final List<PoolOutcome> pools = new ArrayList<>();
            for (final PoolFigures pool : before.today()) {
                final Moves own = Objects.requireNonNull(moves.get(
                        List.<Object>of(pool.headroom().name(), pool.headroom().tier())));
                final PoolFigures then = own.isFeasible() ? pool.findIn(after) : null;
                final Long days = then == null
                                || growth == null
                                || !growth.appliesTo(pool.headroom().name())
                        ? null
                        : newBytes(then, summary.redundancy(pool)) / growth.rawBytesPerDay(summary.redundancy(pool));
                pools.add(new PoolOutcome(pool, own, then, Math.ceilDiv(own.busiestBytes(), speed), days));
            }
            return new Forecast(changes, speed, growth, today, pools);
        }
    }

    /**
     * Returns the raw bytes available for new data, or 0 if the pool has too few hosts for the redundancy. The engine
     * cannot detect this in an empty pool, because it infers the redundancy from the stored data.
     */
    static long newBytes(final PoolFigures pool, final @Nullable Redundancy redundancy) {
        return redundancy != null && pool.hostCount() < redundancy.segments()
                ? 0
                : pool.headroom().newBytes();
    }

    /**
     * Returns the pool figures after all moves, computed on a copy in which each chunk holds its final load and the
     * lost and drained chunks are removed.
     */
    private static List<PoolFigures> figuresAfterMoves(final Sandbox changed, final Collection<Moves> pools) {
        final Set<Integer> gone = new HashSet<>();
        final Map<List<Object>, Long> bytes = new HashMap<>();
        for (final Moves pool : pools) {
            if (pool.isFeasible()) {
                pool.putFinalLoads(bytes);
            }
            for (final TargetRow row : pool.targets()) {
                if (row.role() == BalanceRole.LOST || row.role() == BalanceRole.LEAVES) {
                    gone.add(row.chunk());
                }
            }
        }
        try (Sandbox settled = StateCopy.of(changed, 0, gone, bytes)) {
            return PoolFigures.of(settled);
        }
    }

    public boolean isFeasible() {
        return pools.stream().allMatch(pool -> pool.moves().isFeasible());
    }

    /**
     * Returns the estimated duration of all moves. Pools move data in parallel, so this is the time of the slowest
     * pool.
     */
    long seconds() {
        return pools.stream().mapToLong(PoolOutcome::seconds).max().orElse(0);
    }

    long movedBytes() {
        return pools.stream().mapToLong(pool -> pool.moves().totalBytes()).sum();
    }
}
