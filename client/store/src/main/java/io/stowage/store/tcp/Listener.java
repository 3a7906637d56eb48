package io.stowage.store.tcp;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.flow.FlowControlHandler;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** Accepts the connections to one disk. */
final class Listener implements Closeable {
    private static final int MAX_CONNECTIONS = 4_096;

    private final DiskWork disk;
    private final ChannelGroup channels;

    Listener(
            final EventLoopGroup loops,
            final @Nullable Credentials credentials,
            final DiskWork disk,
            final InetSocketAddress address)
            throws IOException {
        this.disk = disk;
        channels = new DefaultChannelGroup(loops.next(), true);
        final ChannelFuture bound = new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(final Channel channel) {
                        accept(channel, credentials);
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            disk.close();
            throw new IOException(
                    "cannot listen on " + address + ": " + bound.cause().getMessage(), bound.cause());
        }
        channels.add(bound.channel());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Nothing is left to do if a close fails.
    private void accept(final Channel channel, final @Nullable Credentials credentials) {
        if (channels.size() > MAX_CONNECTIONS) {
            channel.close();
            return;
        }
        channels.add(channel);
        if (credentials != null) {
            channel.pipeline().addLast(credentials.forAccepting());
        }
        Frames.addTo(channel.pipeline());
        // One read can hold a thousand small requests for much data each, so the pause must come between them.
        channel.pipeline().addLast(new FlowControlHandler(), new RequestHandler(disk));
    }

    @Override
    public void close() {
        channels.close().awaitUninterruptibly();
        disk.close();
    }
}
