package io.stowage.client.blocking;

import io.stowage.codecs.ChunksQueryEncoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.NodesQueryEncoder;
import io.stowage.codecs.NodesReplyDecoder;
import io.stowage.codecs.SelectedChunksQueryEncoder;
import io.stowage.codecs.SelectedNodesQueryEncoder;
import io.stowage.codecs.SelectedSpaceQueryEncoder;
import io.stowage.codecs.Selection;
import io.stowage.codecs.SpaceQueryEncoder;
import io.stowage.codecs.SpaceReplyDecoder;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.jspecify.annotations.Nullable;

/**
 * Listings that the server restricts to a {@link Selection} of chunks, so that their size does not depend on the other
 * chunks. A server before version 0.7 cannot select, and lists everything. Use it from one thread at a time.
 */
public final class SelectedQueries {
    private final BlockingQueries queries;
    private final Selection selection;
    private final int id;
    private boolean isSupported = true;

    SelectedQueries(final BlockingQueries queries, final Selection selection, final int id) {
        this.queries = queries;
        this.selection = selection;
        this.id = id;
    }

    /** {@return the selected chunks} */
    public List<ChunkRow> chunks() {
        return readChunks(ReplyRows::chunk);
    }

    /** {@return the selected chunks that are unresponsive, as in {@link BlockingQueries#silentChunks}} */
    public List<SilentChunk> silentChunks() {
        return readChunks(BlockingQueries::silentChunk);
    }

    /** {@return the ids of the selected chunks that hold segments which no extent table accounts for} */
    public List<Integer> unexplainedChunks() {
        return readChunks(row -> SafetyQueries.isUnexplained(row) ? (int) row.chunk() : null);
    }

    /** {@return the nodes that have a selected chunk} */
    public List<NodeRow> nodes() {
        return BlockingQueries.listing(ReplyRows::node, after -> {
            final var reply = request(
                    queries.begin(new SelectedNodesQueryEncoder())
                            .after(after)
                            .id(id)
                            .selection(selection),
                    () -> queries.begin(new NodesQueryEncoder()).after(after),
                    new NodesReplyDecoder());
            return new BlockingQueries.Page<>(reply.next(), reply.rows());
        });
    }

    /** {@return the space accounting of each tier of the selected chunks} */
    public List<SpaceRow> space() {
        return BlockingQueries.listing(ReplyRows::space, after -> {
            final var reply = request(
                    queries.begin(new SelectedSpaceQueryEncoder())
                            .after(after)
                            .id(id)
                            .selection(selection),
                    () -> queries.begin(new SpaceQueryEncoder()).after(after),
                    new SpaceReplyDecoder());
            return new BlockingQueries.Page<>(reply.next(), reply.rows());
        });
    }

    private <T> List<T> readChunks(final Function<ChunksReplyDecoder.RowsDecoder, @Nullable T> reader) {
        return BlockingQueries.listing(reader, after -> {
            final var reply = request(
                    queries.begin(new SelectedChunksQueryEncoder())
                            .after(after)
                            .id(id)
                            .selection(selection),
                    () -> queries.begin(new ChunksQueryEncoder()).after(after),
                    new ChunksReplyDecoder());
            return new BlockingQueries.Page<>(reply.next(), reply.rows());
        });
    }

    /** Both queries have the same cursor, so a listing can continue after a failover to an older member. */
    private <D extends MessageDecoderFlyweight> D request(
            final MessageEncoderFlyweight query, final Supplier<MessageEncoderFlyweight> fallback, final D decoder) {
        if (isSupported) {
            final DirectBuffer reply = queries.send(query);
            if (!SafetyQueries.isNotOffered(reply)) {
                return BlockingQueries.decode(reply, decoder);
            }
            isSupported = false;
        }
        return queries.request(fallback.get(), decoder);
    }
}
