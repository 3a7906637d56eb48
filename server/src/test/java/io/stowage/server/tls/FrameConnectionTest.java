package io.stowage.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.stowage.codecs.ChallengeDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionEventDecoder;
import io.stowage.codecs.wire.Framing;
import io.stowage.codecs.wire.Protocol;
import io.stowage.server.FrameBuilder;
import io.stowage.server.RawTlsClient;
import io.stowage.server.relay.ClientRelay;
import io.stowage.server.session.ClientIdentity;
import io.stowage.server.session.ConnectFrame;
import io.stowage.server.session.SessionContext;
import io.stowage.server.standalone.StandaloneServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/**
 * Tests a TLS listener's connection on an embedded channel, because socket buffers would hide how much the listener
 * itself buffers.
 */
class FrameConnectionTest {
    private static final UUID CLUSTER = new UUID(1, 2);

    private final FrameServer frameServer = new FrameServer(
            new ListenerHost(
                    new StandaloneServer.Context(),
                    CLUSTER,
                    Protocol.IPC_CHANNEL,
                    new ReelectedLeader(),
                    null,
                    LangUtil::rethrowUnchecked),
            null);
    private final EmbeddedChannel channel = new EmbeddedChannel() {
        @Override
        protected SocketAddress remoteAddress0() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        }
    };
    private boolean isClientReading;
    private long electedNs = System.nanoTime();

    @Test
    void shouldBoundBufferingForUnauthenticatedClientThatDoesNotRead() {
        // given
        final Caller caller = Objects.requireNonNull(new Connections(1).register(channel, 0));
        channel.pipeline().addLast(new BlockedSocket(), frameServer.accept(caller));
        final int requests = 4_000;
        final byte[] request = RawTlsClient.framed(
                new FrameBuilder().as(CLUSTER, Role.OPERATOR, 0).connect(Protocol.VERSION, 0, ""));

        // when
        int sent = 0;
        for (; sent < requests && channel.config().isAutoRead(); sent++) {
            channel.pipeline().fireChannelRead(Unpooled.copiedBuffer(request));
            frameServer.poll(0);
        }

        // then
        assertThat(channel.bytesBeforeWritable()).isBetween(1L, 64L << 10);
        assertThat(channel.config().isAutoRead()).isFalse();

        // when the client starts reading
        isClientReading = true;
        channel.flush();
        frameServer.poll(0);

        // then
        assertThat(channel.config().isAutoRead()).isTrue();
        assertThat(challengesSent()).isEqualTo(sent);
    }

    @Test
    void shouldEndASessionAfterAnElectionThatTheListenerDidNotSee() {
        // given
        final FrameConnection connection =
                frameServer.accept(Objects.requireNonNull(new Connections(1).register(channel, 0)));
        channel.pipeline().addLast(connection);
        final FrameBuilder frames = new FrameBuilder().as(CLUSTER, Role.CHUNK, 1);
        final DirectBuffer request = frames.connect(Protocol.VERSION, 0, "");
        final ConnectFrame connect = new ConnectFrame();
        assertThat(connect.wrap(request, 0, request.capacity())).isTrue();
        final TlsClientSession session = new TlsClientSession(connection, 0, 1, connect.claim(), 0);
        final List<String> calls = new ArrayList<>();
        session.client = new SessionContext().access().clients().add(ClientIdentity.NONE, Role.OPERATOR, "");
        session.upstream = new TlsClientSession.Upstream() {
            @Override
            public boolean offer(final DirectBuffer buffer, final int offset, final int length) {
                return calls.add("offer");
            }

            @Override
            public void close() {
                calls.add("close");
            }
        };
        connection.begin(session);
        connection.markAuthenticated();
        connection.open(session, 1 << 10);
        final byte[] command = RawTlsClient.framed(frames.keepAlive(1));
        channel.pipeline().fireChannelRead(Unpooled.copiedBuffer(command));

        // when
        electedNs = session.beganNs + 1;
        frameServer.poll(0);
        channel.pipeline().fireChannelRead(Unpooled.copiedBuffer(command));

        // then
        assertThat(calls).containsExactly("offer", "close");
    }

    @Test
    void shouldNotExplainALostLeadershipWhereAClientExpectsAnEndpoint() {
        final FrameConnection connection =
                frameServer.accept(Objects.requireNonNull(new Connections(1).register(channel, 0)));
        channel.pipeline().addLast(connection);
        channel.writeInbound(Unpooled.copiedBuffer(RawTlsClient.framed(
                new FrameBuilder().as(CLUSTER, Role.OPERATOR, 0).connect(Protocol.VERSION, 0, ""))));
        frameServer.poll(0);
        assertThat(challengesSent()).isOne();

        frameServer.endAll(ClientRelay.LEADERSHIP_LOST);
        frameServer.poll(0);

        final ByteBuf message = channel.readOutbound();
        final SessionEventDecoder event = new SessionEventDecoder()
                .wrapAndApplyHeader(
                        new UnsafeBuffer(ByteBufUtil.getBytes(message)),
                        Framing.HEADER_LENGTH,
                        new MessageHeaderDecoder());
        message.release();
        assertThat(event.result()).isEqualTo(ResultCode.NOT_LEADER);
        assertThat(event.detail()).isEmpty();
    }

    private int challengesSent() {
        final ByteBuf all = Unpooled.buffer();
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            all.writeBytes(part);
            part.release();
        }
        int count = 0;
        while (all.isReadable()) {
            final ByteBuf message = all.readSlice(all.getInt(all.readerIndex())).skipBytes(Framing.HEADER_LENGTH);
            final int template = RawTlsClient.templateOf(new UnsafeBuffer(message.nioBuffer()));
            count += template == ChallengeDecoder.TEMPLATE_ID ? 1 : 0;
        }
        return count;
    }

    /** Simulates a full socket by ignoring flushes while the client is not reading. */
    private final class BlockedSocket extends ChannelOutboundHandlerAdapter {
        @Override
        public void flush(final ChannelHandlerContext context) {
            if (isClientReading) {
                context.flush();
            }
        }
    }

    /**
     * Always reports being the leader, but only since {@code electedNs}, to simulate a re-election between two polls.
     */
    private final class ReelectedLeader implements ListenerHost.Leadership {
        @Override
        public boolean isLeading() {
            return true;
        }

        @Override
        public boolean hasLedSince(final long timeNs) {
            return timeNs - electedNs >= 0;
        }

        @Override
        public int leaderMember() {
            return 0;
        }

        @Override
        public String tlsEndpointOf(final int member, final int ownPort) {
            return "";
        }
    }
}
