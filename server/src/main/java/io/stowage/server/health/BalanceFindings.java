package io.stowage.server.health;

import io.stowage.client.blocking.internal.BalanceRow;
import io.stowage.client.blocking.internal.TargetRow;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the findings for pools that stay unbalanced although balancing is not paused. */
final class BalanceFindings {
    private BalanceFindings() {}

    static void add(final List<Finding> findings, final Observation seen) {
        for (final BalanceRow row : seen.moves().pools()) {
            if (isStuck(row, seen)) {
                findings.add(Finding.of(
                                HealthCode.BALANCE_STUCK,
                                seen.tierLabel(row.pool(), row.tier()) + " stays uneven, with chunks "
                                        + MoveText.fill(row.emptiestPpm(), row.fullestPpm()) + " full: "
                                        + MoveText.why(row),
                                Stream.concat(MoveText.nonMovers(seen.moves().movers()).stream(), refused(row, seen))
                                        .toList())
                        .withHint(MoveText.remedy(row.state(), row.pool(), seen.settings())
                                + "; 'stowage rebalance pause' if the imbalance is acceptable")
                        .naming("CHUNK", unusable(row, seen)));
            }
        }
    }

    /**
     * Returns whether balancing of the pool tier in {@code row} is stuck. That is always so if its moves are blocked.
     * Once the topology is stable, it is also so if no copies are allowed, chunks are unusable, or extent managers with
     * data do not move it. Outstanding reports have their own finding.
     */
    private static boolean isStuck(final BalanceRow row, final Observation seen) {
        return switch (row.state()) {
            case BLOCKED -> true;
            case NO_SLOTS, CHUNKS_UNUSABLE -> seen.status().topologyStable();
            // Space that is only reserved, as by 'stowage alloc', holds no data to move.
            case NO_MOVERS ->
                seen.status().topologyStable()
                        && !MoveText.nonMovers(seen.moves().movers()).isEmpty();
            default -> false;
        };
    }

    /** Returns one list of the pool's chunks that take no part in moves, or nothing. */
    private static List<String> unusable(final BalanceRow row, final Observation seen) {
        final String ids =
                seen.fleet().chunks(chunk -> chunk.pool() == row.pool() && !Fill.takesNewData(chunk)).stream()
                        .map(chunk -> Integer.toUnsignedString(chunk.chunk()))
                        .collect(Collectors.joining(","));
        return ids.isEmpty() ? List.of() : List.of(ids);
    }

    private static Stream<Concern> refused(final BalanceRow row, final Observation seen) {
        return seen.moves().blocked().getOrDefault(row, List.of()).stream()
                .filter(chunk -> chunk.refusals() > 0)
                .sorted(Comparator.comparingInt(TargetRow::refusals).reversed())
                .map(chunk -> new Concern(
                        "chunk",
                        chunk.chunk(),
                        seen.fleet().chunkName(chunk.chunk()),
                        Figures.count(chunk.refusals(), "move") + " refused: " + MoveText.refusal(chunk)));
    }
}
