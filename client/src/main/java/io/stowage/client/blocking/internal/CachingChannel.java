package io.stowage.client.blocking.internal;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.QueryChannel;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.wire.Templates;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends each distinct query once, and answers repetitions with a copy of its reply. */
@SuppressWarnings("doclint:missing")
public final class CachingChannel implements QueryChannel {
    private final QueryChannel channel;
    private final Map<ByteBuffer, DirectBuffer> replies = new HashMap<>();

    private CachingChannel(final QueryChannel channel) {
        this.channel = channel;
    }

    /**
     * Returns queries that send each distinct query only once. Methods that read the same reply then cost one query and
     * agree with each other. Replies never expire, so call this again for each report.
     */
    public static BlockingQueries around(final BlockingQueries queries) {
        return BlockingQueries.over(new CachingChannel(queries.channel()));
    }

    @Override
    public DirectBuffer ask(final MutableDirectBuffer frame, final int length) {
        if (!Templates.isQuery(new MessageHeaderDecoder().wrap(frame, 0).templateId())) {
            return channel.ask(frame, length);
        }
        return replies.computeIfAbsent(ByteBuffer.wrap(copy(frame, length)), query -> {
            final DirectBuffer reply = channel.ask(frame, length);
            return new UnsafeBuffer(copy(reply, reply.capacity()));
        });
    }

    private static byte[] copy(final DirectBuffer buffer, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(0, bytes);
        return bytes;
    }
}
