package io.stowage.client.blocking.internal;

import static io.stowage.client.blocking.internal.QuerySender.listing;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.QuerySender.Page;
import io.stowage.codecs.DrainQueryEncoder;
import io.stowage.codecs.DrainReplyDecoder;
import io.stowage.codecs.RebalanceQueryEncoder;
import io.stowage.codecs.RebalanceReplyDecoder;
import io.stowage.codecs.TargetsQueryEncoder;
import io.stowage.codecs.TargetsReplyDecoder;
import io.stowage.codecs.Tier;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Queries about balancing and drains. Except for {@link #movers}, they
 * need feature level 3 and throw below it.
 */
@SuppressWarnings("doclint:missing")
public final class MoveQueries {
    private final QuerySender sender;

    public MoveQueries(final BlockingQueries queries) {
        sender = new QuerySender(queries);
    }

    /**
     * Returns how much data balancing would move, and whether it is running or why not.
     *
     * @return the status, computed from the current state rather than from the last plan.
     */
    public BalanceStatus balance() {
        final RebalanceReplyDecoder reply = new RebalanceReplyDecoder();
        return BalanceStatus.of(reply, listing(BalanceRow::of, after -> {
            sender.request(sender.begin(new RebalanceQueryEncoder()).after(after), reply);
            return new Page<>(reply.next(), reply.rows());
        }));
    }

    /**
     * Returns the current and target amount of data of each chunk in one tier of a pool.
     *
     * @param pool the pool id.
     * @param tier the tier.
     * @return one row for each chunk, in topology order.
     */
    public List<TargetRow> targets(final int pool, final Tier tier) {
        return listing(TargetRow::of, after -> {
            final var reply = sender.request(
                    sender.begin(new TargetsQueryEncoder())
                            .after(after)
                            .pool(pool)
                            .tier(tier),
                    new TargetsReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /**
     * Returns whether a set of chunks can be drained, and the progress so far. Chunks that are already REMOVING are
     * assumed to leave in any case.
     *
     * @param chunks the chunk ids; empty for the chunks that are REMOVING.
     * @return one row for each pool and tier of the set.
     */
    public List<DrainRow> drain(final Collection<Integer> chunks) {
        return drain(chunks, DrainRow::of);
    }

    /**
     * Returns how much more free space a drain would need to keep extents spread over as many zones and racks as now.
     * Useful if {@link DrainRow#lessSpread} is set.
     *
     * @param chunks the chunk ids; empty for the chunks that are REMOVING.
     * @return one row for each pool and tier of the set.
     */
    public List<DrainShortfallRow> drainShortfall(final Collection<Integer> chunks) {
        return drain(chunks, DrainShortfallRow::of);
    }

    /**
     * Returns an upper bound on how full the fullest remaining chunk will be after a set of chunks is drained.
     *
     * @param chunks the chunk ids; empty for the chunks that are REMOVING.
     * @return one row for each pool and tier of the set for which the bound is known.
     */
    public List<DrainFillRow> drainFill(final Collection<Integer> chunks) {
        return drain(chunks, DrainFillRow::of);
    }

    /**
     * Returns where the survival rule is the reason why a drain is not known to be feasible.
     *
     * @param chunks the chunk ids; empty for the chunks that are REMOVING.
     * @return one row for each such pool and tier of the set.
     */
    public List<DrainSurvivalRow> drainSurvival(final Collection<Integer> chunks) {
        return drain(chunks, DrainSurvivalRow::of);
    }

    private <T> List<T> drain(
            final Collection<Integer> chunks, final Function<DrainReplyDecoder.RowsDecoder, @Nullable T> reader) {
        return listing(reader, after -> {
            final DrainQueryEncoder query =
                    sender.begin(new DrainQueryEncoder()).after(after);
            final DrainQueryEncoder.ChunksEncoder set = query.chunksCount(chunks.size());
            chunks.forEach(chunk -> set.next().chunk(chunk));
            final var reply = sender.request(query, new DrainReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /**
     * Returns whether each extent manager takes part in balancing, and its last refused drain move.
     *
     * @return one row for each extent manager.
     */
    public List<MoverRow> movers() {
        return sender.ems(MoverRow::of);
    }
}
