package io.stowage.server.door;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.stowage.codecs.ChallengeDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Framing;
import io.stowage.codecs.wire.Protocol;
import io.stowage.server.FrameBuilder;
import io.stowage.server.RawTlsClient;
import io.stowage.server.StandaloneServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.UUID;
import org.agrona.LangUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A connection without sockets, whose buffers would hide what the door itself keeps. */
class FrameConnectionTest {
    private static final UUID CLUSTER = new UUID(1, 2);

    private final FrameSide side = new FrameSide(new DoorHost(
            new StandaloneServer.Context(),
            CLUSTER,
            Protocol.IPC_CHANNEL,
            DoorHost.Leadership.ALONE,
            null,
            LangUtil::rethrowUnchecked));
    private final EmbeddedChannel channel = new EmbeddedChannel() {
        @Override
        protected SocketAddress remoteAddress0() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        }
    };
    private boolean isClientReading;

    @Test
    void shouldKeepLittleForAStrangerThatAsksAndDoesNotRead() {
        // given
        final Caller caller = Objects.requireNonNull(new Connections(1).enter(channel, 0));
        channel.pipeline().addLast(new Socket(), side.accept(caller));
        final int requests = 4_000;
        final byte[] request = RawTlsClient.framed(
                new FrameBuilder().as(CLUSTER, Role.OPERATOR, 0).connect(Protocol.VERSION, 0, ""));

        // when
        int sent = 0;
        for (; sent < requests && channel.config().isAutoRead(); sent++) {
            channel.pipeline().fireChannelRead(Unpooled.copiedBuffer(request));
            side.poll(0);
        }

        // then
        assertThat(channel.bytesBeforeWritable()).isBetween(1L, 64L << 10);
        assertThat(channel.config().isAutoRead()).isFalse();

        // when it reads after all
        isClientReading = true;
        channel.flush();
        side.poll(0);

        // then
        assertThat(channel.config().isAutoRead()).isTrue();
        assertThat(challengesSent()).isEqualTo(sent);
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

    /** Takes nothing while the client does not read. */
    private final class Socket extends ChannelOutboundHandlerAdapter {
        @Override
        public void flush(final ChannelHandlerContext context) {
            if (isClientReading) {
                context.flush();
            }
        }
    }
}
