package io.stowage.client.blocking.internal;

import static io.stowage.client.blocking.internal.QuerySender.listing;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.QuerySender.Page;
import io.stowage.codecs.HeadroomQueryEncoder;
import io.stowage.codecs.HeadroomReplyDecoder;
import io.stowage.codecs.LayoutsQueryEncoder;
import io.stowage.codecs.LayoutsReplyDecoder;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Queries about the usable space of pools. */
@SuppressWarnings("doclint:missing")
public final class CapacityQueries {
    private final QuerySender sender;

    public CapacityQueries(final BlockingQueries queries) {
        sender = new QuerySender(queries);
    }

    /**
     * Returns the tier usage of all storage pools, and the modes that control how their data moves within and between
     * tiers.
     *
     * @return one row for each pool, ordered by id.
     */
    public List<PoolTiersRow> poolTiers() {
        return listing(PoolTiersRow::of, sender::poolsPage);
    }

    /**
     * Returns how much of each storage pool's space extents can use.
     *
     * @return the rows, ordered by pool id.
     */
    public List<UsableSizeRow> usableSizes() {
        return listing(UsableSizeRow::of, sender::poolsPage);
    }

    /**
     * Returns the rebuild headroom: which failures each pool has enough free space to rebuild from, and how much space
     * is set aside for that.
     *
     * @return one row for each pool and tier that has capacity.
     */
    public List<HeadroomRow> headroom() {
        return headroomRows(ReplyRows::headroom);
    }

    /**
     * Returns how many more extents fit into each pool, and how much free space is unusable because it is unevenly
     * distributed.
     *
     * @return one row for each pool and tier that has capacity, in the order of {@link #headroom}.
     */
    public List<UsableRoomRow> usableRoom() {
        return headroomRows(ReplyRows::usableSpace);
    }

    /**
     * Estimates how much data could be rebuilt after each pool's worst loss of one failure domain, and how much more
     * space the rest would need.
     *
     * @return one row for each pool and tier that has capacity, in the order of {@link #headroom}.
     */
    public List<LossRow> worstLosses() {
        return headroomRows(ReplyRows::loss);
    }

    /**
     * Returns the extent widths (numbers of segments per extent) that are in use.
     *
     * @return one row for each pool and tier that has capacity, in the order of {@link #headroom}.
     */
    public List<WidthsRow> extentWidths() {
        return headroomRows(row -> new WidthsRow(row.widths(), (int) row.pool(), row.tier()));
    }

    /**
     * Returns how much more thin data each pool accepts.
     *
     * @return one row for each pool and tier that has capacity, in the order of {@link #headroom}.
     */
    public List<ThinSpaceRow> thinSpace() {
        return headroomRows(ThinSpaceRow::of);
    }

    /**
     * Returns the layouts in use in each pool, and how the survival rule limits their free space.
     *
     * @return one row for each pool and tier that has capacity, in the order of {@link #headroom}.
     */
    public List<SurvivalSpaceRow> survivalSpace() {
        final List<SurvivalSpaceRow> rows = headroomRows(SurvivalSpaceRow::of);
        if (rows.isEmpty()) {
            return rows;
        }
        final List<SurvivalSpaceRow.UsedLayout> layouts = listing(SurvivalSpaceRow.UsedLayout::of, after -> {
            final var reply =
                    sender.request(sender.begin(new LayoutsQueryEncoder()).after(after), new LayoutsReplyDecoder());
            return new Page<LayoutsReplyDecoder.RowsDecoder>(reply.next(), reply.rows());
        });
        return rows.stream().map(row -> row.with(layouts)).toList();
    }

    private <T> List<T> headroomRows(final Function<HeadroomReplyDecoder.RowsDecoder, @Nullable T> reader) {
        return listing(reader, after -> {
            final var reply =
                    sender.request(sender.begin(new HeadroomQueryEncoder()).after(after), new HeadroomReplyDecoder());
            return new Page<HeadroomReplyDecoder.RowsDecoder>(reply.next(), reply.rows());
        });
    }
}
