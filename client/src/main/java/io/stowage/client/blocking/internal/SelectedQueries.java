package io.stowage.client.blocking.internal;

import static io.stowage.client.blocking.internal.QuerySender.listing;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.QuerySender.Page;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.NodesReplyDecoder;
import io.stowage.codecs.SelectedChunksQueryEncoder;
import io.stowage.codecs.SelectedNodesQueryEncoder;
import io.stowage.codecs.SelectedSpaceQueryEncoder;
import io.stowage.codecs.Selection;
import io.stowage.codecs.SpaceReplyDecoder;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Listings that the server restricts to a {@link Selection} of chunks, so that their size does not depend on the other
 * chunks. Use it from one thread at a time.
 */
public final class SelectedQueries {
    private final QuerySender sender;
    private final Selection selection;
    private final int id;

    SelectedQueries(final QuerySender sender, final Selection selection, final int id) {
        this.sender = sender;
        this.selection = selection;
        this.id = id;
    }

    /** {@return the selected chunks} */
    public List<ChunkRow> chunks() {
        return readChunks(ReplyRows::chunk);
    }

    /** {@return the selected chunks that are unresponsive, as in {@link FleetQueries#silentChunks}} */
    public List<SilentChunk> silentChunks() {
        return readChunks(FleetQueries::silentChunk);
    }

    /** {@return the ids of the selected chunks that hold segments which no extent table accounts for} */
    public List<Integer> unexplainedChunks() {
        return readChunks(row -> FleetQueries.isUnexplained(row) ? (int) row.chunk() : null);
    }

    /** {@return the nodes that have a selected chunk} */
    public List<NodeRow> nodes() {
        return listing(ReplyRows::node, after -> {
            final var reply = sender.request(
                    sender.begin(new SelectedNodesQueryEncoder())
                            .after(after)
                            .id(id)
                            .selection(selection),
                    new NodesReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /** {@return the space accounting of each tier of the selected chunks} */
    public List<SpaceRow> space() {
        return listing(ReplyRows::space, after -> {
            final var reply = sender.request(
                    sender.begin(new SelectedSpaceQueryEncoder())
                            .after(after)
                            .id(id)
                            .selection(selection),
                    new SpaceReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    private <T> List<T> readChunks(final Function<ChunksReplyDecoder.RowsDecoder, @Nullable T> reader) {
        return listing(reader, after -> {
            final var reply = sender.request(
                    sender.begin(new SelectedChunksQueryEncoder())
                            .after(after)
                            .id(id)
                            .selection(selection),
                    new ChunksReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }
}
