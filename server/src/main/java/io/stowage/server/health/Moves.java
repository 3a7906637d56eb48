package io.stowage.server.health;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.internal.BalanceRow;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.DrainRow;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.client.blocking.internal.MoverRow;
import io.stowage.client.blocking.internal.TargetRow;
import io.stowage.codecs.BalanceState;
import io.stowage.engine.state.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The progress of balancing and drains. The engine replans for each query, so only the necessary ones are made.
 *
 * @param pools one row for each tier of each pool.
 * @param drains the progress of all chunks that are being removed.
 * @param movers the extent managers' move status; empty if nothing needs to move.
 * @param blocked the chunks of each pool whose balancing is blocked, with their refusals.
 */
public record Moves(
        List<BalanceRow> pools,
        List<DrainRow> drains,
        List<MoverRow> movers,
        Map<BalanceRow, List<TargetRow>> blocked) {
    /** The empty result for a server below feature level 3, which cannot report on balancing and drains. */
    public static final Moves NONE = new Moves(List.of(), List.of(), List.of(), Map.of());

    public static Moves of(final BlockingQueries state, final ClusterStatus status) {
        if (!areSupported(state)) {
            return NONE;
        }
        final List<BalanceRow> pools = new MoveQueries(state).balance().pools();
        final boolean isQuiet =
                status.removing() == 0 && pools.stream().allMatch(row -> row.state() == BalanceState.EVEN);
        return new Moves(
                pools,
                status.removing() == 0 ? List.of() : new MoveQueries(state).drain(List.of()),
                isQuiet ? List.of() : new MoveQueries(state).movers(),
                pools.stream()
                        .filter(row -> row.state() == BalanceState.BLOCKED)
                        .collect(Collectors.toMap(
                                row -> row, row -> new MoveQueries(state).targets(row.pool(), row.tier()))));
    }

    /** Returns whether the server's feature level supports queries about balancing and drains. */
    public static boolean areSupported(final BlockingQueries state) {
        return new ClusterQueries(state).rules().level() >= FeatureLevel.V0_3;
    }
}
