package io.stowage.client.blocking;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.wire.Templates;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends each distinct query once, and answers repetitions with a copy of its reply. */
final class CachingChannel implements QueryChannel {
    private final QueryChannel channel;
    private final Map<ByteBuffer, DirectBuffer> replies = new HashMap<>();

    CachingChannel(final QueryChannel channel) {
        this.channel = channel;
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
