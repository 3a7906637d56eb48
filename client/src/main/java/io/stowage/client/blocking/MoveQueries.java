package io.stowage.client.blocking;

import static io.stowage.client.blocking.BlockingQueries.listing;

import io.stowage.client.blocking.BlockingQueries.Page;
import io.stowage.codecs.BooleanType;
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

/** Questions about balance and drains, as {@link BlockingQueries#moves} offers them. They need level 3 of the rules, and throw below it. */
public final class MoveQueries {
    private final BlockingQueries queries;

    MoveQueries(final BlockingQueries queries) {
        this.queries = queries;
    }

    /**
     * What balance would move, and why it runs or not.
     *
     * @return as of now, not of the last plan.
     */
    public BalanceStatus balance() {
        final RebalanceReplyDecoder reply = new RebalanceReplyDecoder();
        return BalanceStatus.of(reply, listing(BalanceRow::of, after -> {
            queries.ask(queries.begin(new RebalanceQueryEncoder()).after(after), reply);
            return new Page<>(reply.next(), reply.rows());
        }));
    }

    /**
     * What each chunk holds and should hold.
     *
     * @param pool id.
     * @param tier of the pool.
     * @return in the order of the topology.
     */
    public List<TargetRow> targets(final int pool, final Tier tier) {
        return listing(TargetRow::of, after -> {
            final var reply = queries.ask(
                    queries.begin(new TargetsQueryEncoder())
                            .after(after)
                            .pool(pool)
                            .tier(tier),
                    new TargetsReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /**
     * Whether a set of chunks can be emptied, and how far that is. Those that are REMOVING leave in any case.
     *
     * @param chunks ids; none: those that are REMOVING.
     * @return one for each pool and tier of the set.
     */
    public List<DrainRow> drain(final Collection<Integer> chunks) {
        return drain(chunks, DrainRow::of);
    }

    /**
     * How much free space a drain lacks where {@link DrainRow#lessSpread} is set.
     *
     * @param chunks as for {@link #drain}.
     * @return one for each pool and tier of the set.
     */
    public List<DrainShortfallRow> drainShortfall(final Collection<Integer> chunks) {
        return drain(chunks, DrainShortfallRow::of);
    }

    /**
     * How full a chunk can be at most after a drain.
     *
     * @param chunks as for {@link #drain}.
     * @return one for each pool and tier of the set in which that is known; none from a server before version 0.5.
     */
    public List<DrainFillRow> drainFill(final Collection<Integer> chunks) {
        return drain(chunks, DrainFillRow::of);
    }

    private <T> List<T> drain(
            final Collection<Integer> chunks, final Function<DrainReplyDecoder.RowsDecoder, @Nullable T> reader) {
        return listing(reader, after -> {
            final DrainQueryEncoder query =
                    queries.begin(new DrainQueryEncoder()).after(after);
            final DrainQueryEncoder.ChunksEncoder set = query.chunksCount(chunks.size());
            chunks.forEach(chunk -> set.next().chunk(chunk));
            final var reply = queries.ask(query, new DrainReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /**
     * Who moves, and who is refused.
     *
     * @return all extent managers; none where the server is of a version that does not tell.
     */
    public List<MoverRow> movers() {
        return queries.ems(row -> row.takesMoves() == BooleanType.NULL_VAL ? null : MoverRow.of(row));
    }
}
