package io.stowage.server.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.stowage.codecs.wire.Framing;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Defers the TLS handshakes of chunks while a member starts. Confined to the listener thread. */
final class DeferredHandshakes {
    /** A follower waits this much longer: chunks try all members, and disconnect once the leader has accepted them. */
    private static final long FOLLOWER_DELAY_NS = TimeUnit.SECONDS.toNanos(3);

    private final ListenerHost host;
    private final Map<ChannelHandlerContext, ByteBuf> hellos = new LinkedHashMap<>();
    private long startingNs;

    DeferredHandshakes(final ListenerHost host) {
        this.host = host;
    }

    /** Resumes the deferred handshakes when they are due. */
    void poll(final long nowNs) {
        if (host.isStarting()) {
            startingNs = nowNs;
        } else if (!hellos.isEmpty() && (host.isLeading() || nowNs - startingNs >= FOLLOWER_DELAY_NS)) {
            List.copyOf(hellos.keySet()).forEach(context -> context.pipeline().remove(context.handler()));
        }
    }

    /** Inspects a connection's ClientHello ahead of the TLS handler, and holds a chunk's until it is removed. */
    final class HelloHandler extends ChannelInboundHandlerAdapter {
        boolean isChunk;

        @Override
        public void channelRead(final ChannelHandlerContext context, final Object message) {
            final ByteBuf bytes = (ByteBuf) message;
            // A hint that is missed, as in a fragmented ClientHello, only means that the handshake does not wait.
            isChunk |= bytes.toString(StandardCharsets.ISO_8859_1).contains(Framing.CHUNK_HINT);
            if (!isChunk || !host.isStarting() || hellos.putIfAbsent(context, bytes) != null) {
                context.pipeline().remove(this);
                context.fireChannelRead(bytes);
            }
        }

        @Override
        public void handlerRemoved(final ChannelHandlerContext context) {
            final ByteBuf hello = hellos.remove(context);
            if (hello != null && context.channel().isActive()) {
                context.fireChannelRead(hello).fireChannelReadComplete();
            } else if (hello != null) {
                hello.release();
            }
        }
    }
}
