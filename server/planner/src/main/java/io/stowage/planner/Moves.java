package io.stowage.planner;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.BalanceRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.DrainRow;
import io.stowage.client.blocking.internal.DrainShortfallRow;
import io.stowage.client.blocking.internal.DrainSurvivalRow;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.client.blocking.internal.TargetRow;
import io.stowage.client.blocking.internal.WidthsRow;
import io.stowage.codecs.BalanceRole;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.Feasibility;
import io.stowage.codecs.Health;
import io.stowage.codecs.SurvivalRule;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.MinSpread;
import io.stowage.server.health.RuleText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The data that the engine would move in one tier of a pool, and whether it fits.
 *
 * @param drain the result of the drain query, or null if no chunk leaves.
 * @param ruleObstacle how the survival rule blocks the drain, or null if it does not.
 * @param isTight whether the drain fits according to the totals, but so narrowly that it may not finish.
 * @param risk the possible data loss, or null if no lost chunk holds data.
 * @param undersized the copies that were already missing, which count as lost; null if there are none.
 * @param mayFitAsMixed whether the pool has several redundancies, and the data may fit with a mix of them.
 * @param newDiskMetadataBytes the part of a new disk that is not available for data.
 */
record Moves(
        BalanceRow balance,
        List<TargetRow> targets,
        @Nullable DrainRow drain,
        @Nullable RuleObstacle ruleObstacle,
        boolean isTight,
        @Nullable LossRisk risk,
        @Nullable Undersized undersized,
        boolean mayFitAsMixed,
        long newDiskMetadataBytes) {
    /**
     * How the survival rule blocks a drain.
     *
     * @param domain names the failure domain that most needs capacity or nodes.
     * @param lacksNodes whether too few nodes or domains remain, whatever their capacity.
     */
    record RuleObstacle(SurvivalRule rule, String domain, boolean lacksNodes) {
        static RuleObstacle of(final DrainSurvivalRow row, final Fleet fleet) {
            return new RuleObstacle(
                    row.rule(),
                    RuleText.domain(row.rule(), fleet, row.lackingDomainNode()),
                    row.unprotectedWidth() != 0);
        }
    }

    /** Returns the moves, keyed by pool name and tier. The sandbox's lost chunks must also be REMOVING. */
    static Map<List<Object>, Moves> of(final Sandbox sandbox, final Fleet fleet, final InventorySummary summary) {
        final BlockingQueries queries = sandbox.queries();
        final List<DrainRow> drains = new MoveQueries(queries).drain(List.of());
        final List<DrainShortfallRow> tight = new MoveQueries(queries)
                .drainShortfall(List.of()).stream()
                        .filter(row -> row.feasibility() == Feasibility.NOT_KNOWN && row.fitsBySums())
                        .toList();
        final Map<List<Object>, Long> widths = new CapacityQueries(queries)
                .extentWidths().stream()
                        .collect(Collectors.toMap(row -> List.of(row.pool(), row.tier()), WidthsRow::widths));
        final List<DrainSurvivalRow> obstacles = new MoveQueries(queries).drainSurvival(List.of());
        final boolean nodesApart = MinSpread.isNode(queries.config());
        final Set<String> lostDisks = fleet.chunks().stream()
                .filter(chunk -> chunk.health() == Health.LOST)
                .map(chunk -> sandbox.diskNames().getOrDefault(chunk.chunk(), ""))
                .collect(Collectors.toSet());
        final Map<List<Object>, Moves> all = new HashMap<>();
        for (final BalanceRow pool : new MoveQueries(queries).balance().pools()) {
            final List<TargetRow> targets = new MoveQueries(queries).targets(pool.pool(), pool.tier());
            final String name = fleet.poolName(pool.pool());
            final LossRisk risk = summary.volumes().isEmpty()
                    ? LossRisk.of(
                            targets,
                            sandbox,
                            fleet,
                            widths.getOrDefault(List.<Object>of(pool.pool(), pool.tier()), 0L),
                            summary,
                            name,
                            nodesApart)
                    : LossRisk.ofVolumes(summary, lostTitles(targets, sandbox), lostDisks);
            all.put(
                    List.of(name, pool.tier()),
                    new Moves(
                            pool,
                            targets,
                            drains.stream()
                                    .filter(row -> row.pool() == pool.pool() && row.tier() == pool.tier())
                                    .findFirst()
                                    .orElse(null),
                            obstacles.stream()
                                    .filter(row -> row.pool() == pool.pool() && row.tier() == pool.tier())
                                    .findFirst()
                                    .map(row -> RuleObstacle.of(row, fleet))
                                    .orElse(null),
                            tight.stream().anyMatch(row -> row.pool() == pool.pool() && row.tier() == pool.tier()),
                            risk,
                            summary.undersized(name),
                            MixedFit.isPossible(targets, sandbox, fleet, summary, name),
                            summary.newDiskMetadataBytes(name)));
        }
        return all;
    }

    private static Set<String> lostTitles(final List<TargetRow> rows, final Sandbox sandbox) {
        return rows.stream()
                .filter(row -> row.role() == BalanceRole.LOST)
                .map(row -> sandbox.diskNames().getOrDefault(row.chunk(), ""))
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether the data of lost and drained disks fits on the remaining ones according to the totals, and data
     * loss is not certain. A merely possible loss still counts as feasible.
     */
    boolean isFeasible() {
        return fits() && (risk == null || risk.verdict() != LossRisk.Verdict.CERTAIN);
    }

    boolean fits() {
        return drain == null || drain.feasible() || isTight;
    }

    /** Returns whether the data does not fit with the pool's widest redundancy, but may fit with its real mix. */
    boolean dependsOnMix() {
        return !fits() && mayFitAsMixed;
    }

    long missingBytes() {
        return drain == null || fits() ? 0 : drain.missingBytes();
    }

    /** Returns the capacity to add: the missing bytes, and the metadata of the fewest disks that can provide them. */
    long missingCapacityBytes() {
        return missingBytes() == 0 ? 0 : missingBytes() + Math.max(1, missingNodes()) * newDiskMetadataBytes;
    }

    int missingNodes() {
        if (drain == null || fits()) {
            return 0;
        }
        return Math.max(
                ruleObstacle != null && ruleObstacle.lacksNodes ? 1 : 0, Math.max(1, drain.widest()) - drain.places());
    }

    boolean isLessSpread() {
        return drain != null && drain.lessSpread();
    }

    /** Returns the bytes needed to create the copies that were missing before the changes. */
    long missingCopyBytes() {
        return undersized == null ? 0 : undersized.missingBytes();
    }

    long rebuiltBytes() {
        return load(BalanceRole.LOST) - missingCopyBytes();
    }

    long drainedBytes() {
        return load(BalanceRole.LEAVES);
    }

    long balancedBytes() {
        return willRebalance() ? balance.toMoveBytes() : 0;
    }

    long totalBytes() {
        return missingCopyBytes() + rebuiltBytes() + drainedBytes() + balancedBytes();
    }

    long busiestBytes() {
        return Math.round(balance.busiestBytes() * progressToTargets());
    }

    /**
     * Returns whether the engine would rebalance. It ignores small differences in fill, although it computes targets
     * for them.
     */
    private boolean willRebalance() {
        return balance.state() != BalanceState.EVEN;
    }

    /**
     * Returns how far underfilled chunks get towards their balanced load, from 0 to 1. It is 1 if the engine would
     * rebalance; otherwise they receive only the data of lost and drained chunks.
     */
    private double progressToTargets() {
        final long leaving = load(BalanceRole.LOST) + load(BalanceRole.LEAVES);
        return willRebalance() ? 1 : (double) leaving / Math.max(1, leaving + balance.toMoveBytes());
    }

    /** Puts each chunk's load after all moves into {@code bytes}, keyed by chunk ID and tier. */
    void putFinalLoads(final Map<List<Object>, Long> bytes) {
        final double share = progressToTargets();
        for (final TargetRow row : targets) {
            final long gap = row.targetBytes() - row.loadBytes();
            final long gain = willRebalance() ? gap : Math.round(Math.max(0, gap) * share);
            bytes.put(List.of(row.chunk(), balance.tier()), row.loadBytes() + gain);
        }
    }

    private long load(final BalanceRole role) {
        return targets.stream()
                .filter(row -> row.role() == role)
                .mapToLong(TargetRow::loadBytes)
                .sum();
    }
}
