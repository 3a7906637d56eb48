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
import io.stowage.codecs.SessionEventDecoder;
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

/** The sessions of a door on a socket of loopback, in the time of a test. Its answers are late or lost as the test wants, and all say yes. */
final class DistantDoor implements AutoCloseable {
    private record Answer(long dueNs, ByteBuffer bytes, InetSocketAddress to) {}

    final DoorFixture door = new DoorFixture();
    long delayNs;

    /** Asked for each answer, with its template. */
    IntPredicate loses = templateId -> false;

    /** That its verdicts name. */
    int schemaVersion = MessageHeaderDecoder.SCHEMA_VERSION;

    private final DatagramChannel channel = DatagramChannel.open();
    private final ByteBuffer in = ByteBuffer.allocate(DatagramSeal.MAX_LENGTH);
    private final Deque<Answer> onTheWay = new ArrayDeque<>();

    DistantDoor() throws IOException {
        channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).configureBlocking(false);
    }

    String endpoint() {
        return "127.0.0.1:" + channel.socket().getLocalPort();
    }

    void serve(final long nowNs) throws IOException {
        while (channel.receive(in.clear()) instanceof final InetSocketAddress from) {
            door.hears(from, Arrays.copyOf(in.array(), in.position()), nowNs);
            // A read stops at the end of its ring.
            for (int i = 0; i < 2; i++) {
                door.link.pollRequests((kind, buffer, index, length) -> reply(buffer, index), 1);
            }
            for (int i = 0; i < 2; i++) {
                door.link.pollAnswers(door.sessions, 1);
            }
            while (!door.sent.isEmpty()) {
                final byte[] bytes = door.sent.removeFirst();
                final UnsafeBuffer answer = new UnsafeBuffer(bytes);
                final int templateId =
                        new MessageHeaderDecoder().wrap(answer, 0).templateId();
                if (templateId == SessionEventDecoder.TEMPLATE_ID) {
                    new MessageHeaderEncoder().wrap(answer, 0).version(schemaVersion);
                }
                if (!loses.test(templateId)) {
                    onTheWay.add(new Answer(nowNs + delayNs, ByteBuffer.wrap(bytes), from));
                }
            }
        }
        while (!onTheWay.isEmpty() && onTheWay.getFirst().dueNs() <= nowNs) {
            final Answer answer = onTheWay.removeFirst();
            channel.send(answer.bytes(), answer.to());
        }
    }

    private ControlledMessageHandler.Action reply(final MutableDirectBuffer request, final int index) {
        final int offset = index + DatagramLink.REQUEST_OFFSET;
        // Longer than the buffer with which a client begins.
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
                                .chunk(DoorFixture.CHUNK)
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
        door.link.reply(request.getLong(index), reply, 0, reply.capacity());
        return ControlledMessageHandler.Action.CONTINUE;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
