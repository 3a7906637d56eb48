package io.stowage.server.datagram;

import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.KeepAliveReplyEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.RegisterChunkReplyEncoder;
import io.stowage.codecs.RegisterNodeReplyEncoder;
import io.stowage.codecs.ReplyHeaderEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.DatagramSeal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.IntPredicate;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A fake datagram server on a loopback socket, driven by the test's clock. It uses the real session handling, replies
 * OK to every command, and can delay or drop its replies.
 */
final class LossyDatagramServer implements AutoCloseable {
    private record DelayedReply(long dueNs, ByteBuffer bytes, InetSocketAddress to) {}

    final DatagramListenerFixture listener = new DatagramListenerFixture();
    long delayNs;

    /** Decides, by template ID, whether a reply is dropped. */
    IntPredicate shouldDrop = templateId -> false;

    /** The schema version to put into session events. */
    private final DatagramChannel channel = DatagramChannel.open();

    private final ByteBuffer in = ByteBuffer.allocate(DatagramSeal.MAX_LENGTH);
    private final Deque<DelayedReply> inFlight = new ArrayDeque<>();

    LossyDatagramServer() throws IOException {
        channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).configureBlocking(false);
    }

    String endpoint() {
        return "127.0.0.1:" + channel.socket().getLocalPort();
    }

    void serve(final long nowNs) throws IOException {
        while (channel.receive(in.clear()) instanceof final InetSocketAddress from) {
            listener.receive(from, Arrays.copyOf(in.array(), in.position()), nowNs);
            // Poll twice, because a poll stops where the ring buffer wraps.
            for (int i = 0; i < 2; i++) {
                listener.link.pollRequests((kind, buffer, index, length) -> reply(buffer, index), 1);
            }
            for (int i = 0; i < 2; i++) {
                listener.link.pollAnswers(listener.sessions, 1);
            }
            while (!listener.sent.isEmpty()) {
                final byte[] bytes = listener.sent.removeFirst();
                final UnsafeBuffer response = new UnsafeBuffer(bytes);
                final int templateId =
                        new MessageHeaderDecoder().wrap(response, 0).templateId();
                if (!shouldDrop.test(templateId)) {
                    inFlight.add(new DelayedReply(nowNs + delayNs, ByteBuffer.wrap(bytes), from));
                }
            }
        }
        while (!inFlight.isEmpty() && inFlight.getFirst().dueNs() <= nowNs) {
            final DelayedReply response = inFlight.removeFirst();
            channel.send(response.bytes(), response.to());
        }
    }

    private ControlledMessageHandler.Action reply(final MutableDirectBuffer request, final int index) {
        final int offset = index + DatagramLink.REQUEST_OFFSET;
        // Longer than the client's initial receive buffer.
        final UnsafeBuffer reply = new UnsafeBuffer(new byte[600]);
        final MessageHeaderEncoder message = new MessageHeaderEncoder();
        final ReplyHeaderEncoder header =
                switch (new MessageHeaderDecoder().wrap(request, offset).templateId()) {
                    case KeepAliveDecoder.TEMPLATE_ID ->
                        new KeepAliveReplyEncoder()
                                .wrapAndApplyHeader(reply, 0, message)
                                .header();
                    case RegisterChunkDecoder.TEMPLATE_ID ->
                        new RegisterChunkReplyEncoder()
                                .wrapAndApplyHeader(reply, 0, message)
                                .chunk(DatagramListenerFixture.CHUNK)
                                .header();
                    default ->
                        new RegisterNodeReplyEncoder()
                                .wrapAndApplyHeader(reply, 0, message)
                                .header();
                };
        header.result(ResultCode.OK)
                .correlationId(new CommandHeaderDecoder()
                        .wrap(request, offset + MessageHeaderDecoder.ENCODED_LENGTH)
                        .correlationId());
        listener.link.reply(request.getLong(index), reply, 0, reply.capacity());
        return ControlledMessageHandler.Action.CONTINUE;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
