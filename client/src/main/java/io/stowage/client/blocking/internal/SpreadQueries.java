package io.stowage.client.blocking.internal;

import static io.stowage.client.blocking.internal.QuerySender.decode;
import static io.stowage.client.blocking.internal.QuerySender.isNotOffered;
import static io.stowage.client.blocking.internal.QuerySender.listing;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.QuerySender.Page;
import io.stowage.codecs.SpreadQueryEncoder;
import io.stowage.codecs.SpreadReplyDecoder;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Queries about which failures the data survives. They need feature level 4. */
@SuppressWarnings("doclint:missing")
public final class SpreadQueries {
    private final QuerySender sender;

    public SpreadQueries(final BlockingQueries queries) {
        sender = new QuerySender(queries);
    }

    /**
     * Returns how many chunk, node, brick, rack and zone failures the extents can survive.
     *
     * @return one row for each pool and tier that has capacity or data; empty below feature level 4.
     */
    public List<SpreadRow> spread() {
        return spread(SpreadRow::of);
    }

    /**
     * Returns each pool's survival rule, and how many extents do not meet it.
     *
     * @return one row for each row of {@link #spread()}.
     */
    public List<SurvivalRuleRow> survivalRules() {
        return spread(SurvivalRuleRow::of);
    }

    /**
     * Returns the rows of {@link #spread()} and {@link #survivalRules()} from one query, so that their counts agree.
     *
     * @param combiner makes one result of the two rows of a pool and tier.
     * @param <T> the type of the results.
     * @return one result for each pool and tier.
     */
    public <T> List<T> spreadWithRules(final BiFunction<SpreadRow, SurvivalRuleRow, T> combiner) {
        return spread(row -> combiner.apply(SpreadRow.of(row), SurvivalRuleRow.of(row)));
    }

    private <T> List<T> spread(final Function<SpreadReplyDecoder.RowsDecoder, @Nullable T> reader) {
        return listing(reader, after -> {
            final DirectBuffer frame =
                    sender.send(sender.begin(new SpreadQueryEncoder()).after(after));
            if (isNotOffered(frame)) {
                return new Page<SpreadReplyDecoder.RowsDecoder>(0, List.of());
            }
            final SpreadReplyDecoder reply = decode(frame, new SpreadReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }
}
