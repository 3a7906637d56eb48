package io.stowage.planner;

import io.stowage.client.blocking.BalanceRow;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.DrainRow;
import io.stowage.client.blocking.DrainShortfallRow;
import io.stowage.client.blocking.TargetRow;
import io.stowage.client.blocking.WidthsRow;
import io.stowage.codecs.BalanceRole;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.Feasibility;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.MinSpread;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the engine would move in a tier of a pool, and whether that finds room.
 *
 * @param drain null: no chunk leaves.
 * @param isTight the drain fits by the sums, but so narrowly that its end is not certain.
 * @param risk  null: no data is on lost chunks.
 * @param undersized null: no copies were missing before. Those that were count as lost.
 * @param dataShare the part of what chunks hold that a move copies; the rest is metadata.
 */
record Moves(
        BalanceRow balance,
        List<TargetRow> targets,
        @Nullable DrainRow drain,
        boolean isTight,
        @Nullable LossRisk risk,
        @Nullable Undersized undersized,
        double dataShare) {
    /** By the pool's name and the tier, of a sandbox whose lost chunks are REMOVING too. */
    static Map<List<Object>, Moves> of(final Sandbox sandbox, final Fleet fleet, final Understood understood) {
        final BlockingQueries queries = sandbox.queries();
        final List<DrainRow> drains = queries.moves().drain(List.of());
        final List<DrainShortfallRow> tight = queries.moves().drainShortfall(List.of()).stream()
                .filter(row -> row.feasibility() == Feasibility.NOT_KNOWN && row.fitsBySums())
                .toList();
        final Map<List<Object>, Long> widths = queries.extentWidths().stream()
                .collect(Collectors.toMap(row -> List.of(row.pool(), row.tier()), WidthsRow::widths));
        final boolean nodesApart = MinSpread.isNode(queries.config());
        final Map<List<Object>, Moves> all = new HashMap<>();
        for (final BalanceRow pool : queries.moves().balance().pools()) {
            final List<TargetRow> targets = queries.moves().targets(pool.pool(), pool.tier());
            final String name = fleet.poolName(pool.pool());
            all.put(
                    List.of(name, pool.tier()),
                    new Moves(
                            pool,
                            targets,
                            drains.stream()
                                    .filter(row -> row.pool() == pool.pool() && row.tier() == pool.tier())
                                    .findFirst()
                                    .orElse(null),
                            tight.stream().anyMatch(row -> row.pool() == pool.pool() && row.tier() == pool.tier()),
                            LossRisk.of(
                                    targets,
                                    fleet,
                                    widths.getOrDefault(List.<Object>of(pool.pool(), pool.tier()), 0L),
                                    understood,
                                    name,
                                    nodesApart),
                            understood.undersized(name),
                            understood.dataShare(name)));
        }
        return all;
    }

    /** Whether all data is there afterwards with its redundancy, as far as sums tell. */
    boolean isFeasible() {
        return fits() && (risk == null || risk.verdict() != LossRisk.Verdict.CERTAIN);
    }

    boolean fits() {
        return drain == null || drain.feasible() || isTight;
    }

    long missingBytes() {
        return drain == null || fits() ? 0 : drain.missingBytes();
    }

    int missingNodes() {
        return drain == null || fits() ? 0 : Math.max(0, Math.max(1, drain.widest()) - drain.places());
    }

    boolean isLessSpread() {
        return drain != null && drain.lessSpread();
    }

    /** Of the copies that were missing before. */
    long completedBytes() {
        return data(undersizedBytes());
    }

    long rebuiltBytes() {
        return data(load(BalanceRole.LOST) - undersizedBytes());
    }

    long drainedBytes() {
        return data(load(BalanceRole.LEAVES));
    }

    long balancedBytes() {
        return isBalanced() ? data(balance.toMoveBytes()) : 0;
    }

    long totalBytes() {
        return completedBytes() + rebuiltBytes() + drainedBytes() + balancedBytes();
    }

    long busiestBytes() {
        return data(Math.round(balance.busiestBytes() * shareOfWay()));
    }

    /** So many bytes on the disks without their metadata. */
    long data(final long bytes) {
        return dataShare == 1 ? bytes : Math.round(bytes * dataShare);
    }

    private long undersizedBytes() {
        return undersized == null ? 0 : undersized.missingBytes();
    }

    /** The engine leaves small differences alone, though it has targets for them. */
    private boolean isBalanced() {
        return balance.state() != BalanceState.EVEN;
    }

    /** How far chunks below their targets get towards them: without balance, only as far as what leaves fills them. */
    private double shareOfWay() {
        final long leaving = load(BalanceRole.LOST) + load(BalanceRole.LEAVES);
        return isBalanced() ? 1 : (double) leaving / Math.max(1, leaving + balance.toMoveBytes());
    }

    /** Adds what each chunk holds in the end, by its id and the tier. */
    void putEnd(final Map<List<Object>, Long> bytes) {
        final double share = shareOfWay();
        for (final TargetRow row : targets) {
            final long lack = row.targetBytes() - row.loadBytes();
            final long gain = isBalanced() ? lack : Math.round(Math.max(0, lack) * share);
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
