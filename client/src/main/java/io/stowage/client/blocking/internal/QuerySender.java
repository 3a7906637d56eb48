package io.stowage.client.blocking.internal;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.Outcome;
import io.stowage.client.blocking.QueryChannel;
import io.stowage.codecs.ChunksQueryEncoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.EmsQueryEncoder;
import io.stowage.codecs.EmsReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.NodesQueryEncoder;
import io.stowage.codecs.NodesReplyDecoder;
import io.stowage.codecs.PoolsQueryEncoder;
import io.stowage.codecs.PoolsReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.StatusQueryEncoder;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.codecs.wire.Blank;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.jspecify.annotations.Nullable;

/** Encodes queries, sends them over a channel, and decodes their replies. */
@SuppressWarnings("doclint:missing")
public final class QuerySender {
    private final QueryChannel channel;
    private final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder queryHeader = new MessageHeaderEncoder();

    public QuerySender(final QueryChannel channel) {
        this.channel = channel;
    }

    public QuerySender(final BlockingQueries queries) {
        this(queries.channel());
    }

    public List<NodeRow> readNodes(final Function<NodesReplyDecoder.RowsDecoder, @Nullable NodeRow> reader) {
        return listing(reader, after -> {
            final var reply = request(begin(new NodesQueryEncoder()).after(after), new NodesReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /**
     * Lists all chunks through a custom mapping, which can read fields that {@link ChunkRow} lacks, such as the I/O
     * load.
     *
     * @param reader converts a row, which is valid only during the call; it returns null to omit the chunk.
     * @param <T> the type of the converted rows.
     * @return the converted rows, ordered by chunk id.
     */
    public <T> List<T> readChunks(final Function<ChunksReplyDecoder.RowsDecoder, @Nullable T> reader) {
        return listing(reader, after -> {
            final var reply = request(begin(new ChunksQueryEncoder()).after(after), new ChunksReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    public Page<PoolsReplyDecoder.RowsDecoder> poolsPage(final int after) {
        final var reply = request(begin(new PoolsQueryEncoder()).after(after), new PoolsReplyDecoder());
        return new Page<>(reply.next(), reply.rows());
    }

    /** One page of a listing. {@code next} is the id after which the next page starts, or 0 on the last page. */
    public record Page<R>(long next, Iterable<R> rows) {}

    public static <R, T> List<T> listing(final Function<R, @Nullable T> reader, final IntFunction<Page<R>> pageAfter) {
        final List<T> rows = new ArrayList<>();
        int after = 0;
        do {
            final Page<R> page = pageAfter.apply(after);
            rows.addAll(readRows(page.rows(), reader));
            final int next = (int) page.next();
            if (next != 0 && Integer.compareUnsigned(next, after) <= 0) {
                throw new StowageException("the server's listing does not advance past " + after);
            }
            after = next;
        } while (after != 0);
        return rows;
    }

    public static <R, T> List<T> readRows(final Iterable<R> group, final Function<R, @Nullable T> reader) {
        final List<T> rows = new ArrayList<>();
        for (final R row : group) {
            final T read = reader.apply(row);
            if (read != null) {
                rows.add(read);
            }
        }
        return rows;
    }

    public StatusReplyDecoder queryStatus() {
        return request(begin(new StatusQueryEncoder()), new StatusReplyDecoder());
    }

    public <E extends MessageEncoderFlyweight> E begin(final E query) {
        return Blank.message(query, frame, queryHeader);
    }

    public <D extends MessageDecoderFlyweight> D request(final MessageEncoderFlyweight query, final D decoder) {
        return decode(send(query), decoder);
    }

    public DirectBuffer send(final MessageEncoderFlyweight query) {
        return channel.ask(frame, MessageHeaderEncoder.ENCODED_LENGTH + query.encodedLength());
    }

    public static <D extends MessageDecoderFlyweight> D decode(final DirectBuffer reply, final D decoder) {
        outcome(reply).orThrow();
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(reply, 0);
        if (header.templateId() != decoder.sbeTemplateId()) {
            throw new StowageException("the server answered the query with message " + header.templateId()
                    + " instead of " + decoder.sbeTemplateId() + "; use builds of the same version");
        }
        decoder.wrap(reply, MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        return decoder;
    }

    public static Outcome outcome(final DirectBuffer reply) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(reply, 0);
        if (header.templateId() == CommandReplyDecoder.TEMPLATE_ID) {
            final CommandReplyDecoder decoder = new CommandReplyDecoder().wrapAndApplyHeader(reply, 0, header);
            return outcome(decoder.header(), decoder.expected(), decoder.found());
        }
        return outcome(new ReplyHeaderDecoder().wrap(reply, MessageHeaderDecoder.ENCODED_LENGTH), 0, 0);
    }

    public static Outcome outcome(final ReplyHeaderDecoder replyHeader, final long expected, final long found) {
        final ResultCode result = replyHeader.result();
        final Reason reason = replyHeader.reason();
        return new Outcome(result, reason, expected, found, replyHeader.position());
    }

    public <T> List<T> ems(final Function<EmsReplyDecoder.RowsDecoder, @Nullable T> reader) {
        return listing(reader, after -> {
            final var reply = request(begin(new EmsQueryEncoder()).after(after), new EmsReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /** Returns whether a query was refused because the feature level is too low. */
    public static boolean isNotOffered(final DirectBuffer frame) {
        return outcome(frame).reason() == Reason.NOT_AVAILABLE;
    }
}
