package io.stowage.store.tcp;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.stowage.client.StowageException;
import io.stowage.client.TlsFiles;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentServer;
import io.stowage.client.keeper.SegmentTransport;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Carries requests to storage daemons over TCP, and is also the daemons' side. They copy from each other. Thread-safe.
 *
 * {@snippet :
 * // In the extent manager:
 * Replicas.Context replicas = new Replicas.Context(TcpTransport.open(Path.of("clients/extent-manager")));
 * // In each daemon:
 * TcpTransport.open(Path.of("clients/agent")).listen(ip, port, server::serve);
 * }
 *
 * <p>Both sides present a certificate of the cluster's CA, whose {@code OU} is their role. A daemon has the role
 * {@code agent}. It serves every request of an {@code extent-manager}, and the reads of another {@code agent}.
 *
 * <p>A read or write may have {@link SegmentCodec#MAX_DATA_BYTES 64 MiB}. A listener takes 4,096 connections, and refuses
 * requests while its unfinished ones hold 128 MiB.
 */
public final class TcpTransport implements SegmentTransport, Closeable {
    private static final int MAX_THREADS = 4;
    private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(10);
    private static final int CONNECT_TIMEOUT_MS = 5_000;

    /** A daemon would otherwise keep a connection to every daemon from which it has ever copied. */
    private static final int IDLE_SECONDS = 300;

    /** What a storage daemon does with a request. Usually, that is {@link SegmentServer#serve}. */
    @FunctionalInterface
    public interface Daemon {
        /**
         * Carries out a request. It may block, and is called from several threads.
         *
         * @param request the request.
         * @return the reply.
         * @throws IOException whose message the sender gets.
         */
        SegmentReply serve(SegmentRequest request) throws IOException;
    }

    private record Address(String ip, int port) {}

    private final @Nullable Credentials credentials;
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(
            Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, MAX_THREADS),
            new DefaultThreadFactory("stowage-transport", true),
            NioIoHandler.newFactory());
    private final Map<Address, Peer> peers = new ConcurrentHashMap<>();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    private TcpTransport(final @Nullable Credentials credentials) {
        this.credentials = credentials;
    }

    /**
     * Opens a transport with the certificate in a client directory.
     *
     * @param clientDirectory as {@code stowage init} or {@code stowage client issue} has written it.
     * @return the transport.
     * @throws StowageException if the directory has no usable certificate of an extent manager or agent.
     */
    public static TcpTransport open(final Path clientDirectory) {
        final TlsFiles files = TlsFiles.in(clientDirectory);
        if (files.ca() == null || files.certificate() == null) {
            throw new StowageException(
                    clientDirectory + " lacks ca.crt or client.crt; name a directory that 'stowage init'"
                            + " has written under 'clients', or use TcpTransport.insecure() for a trial");
        }
        return new TcpTransport(new Credentials(files, RELOAD_INTERVAL));
    }

    /**
     * Opens a transport without TLS. Whoever reaches a daemon can then read and destroy its data.
     *
     * @return the transport.
     */
    public static TcpTransport insecure() {
        return new TcpTransport(null);
    }

    /**
     * Serves one disk, until the result or this transport is closed.
     *
     * @param ip the IPv4 or IPv6 address that the chunk has registered.
     * @param port the port that the chunk has registered.
     * @param daemon carries out the requests, except copies from other daemons.
     * @return what stops the listener, and waits up to ten seconds for its running requests.
     * @throws IOException if the address cannot be bound.
     * @throws StowageException if the certificate does not have the role {@code agent}.
     */
    public Closeable listen(final String ip, final int port, final Daemon daemon) throws IOException {
        if (credentials != null) {
            credentials.require(Credentials.DAEMON);
        }
        final InetSocketAddress address = new InetSocketAddress(InetAddress.ofLiteral(ip), port);
        final Listener listener = new Listener(loops, credentials, new DiskWork(daemon, this), address);
        listeners.add(listener);
        return () -> {
            if (listeners.remove(listener)) {
                listener.close();
            }
        };
    }

    @Override
    public CompletableFuture<SegmentReply> send(final Chunk chunk, final SegmentRequest request) {
        final CompletableFuture<SegmentReply> reply = new CompletableFuture<>();
        final Peer peer = peers.computeIfAbsent(new Address(chunk.ip(), chunk.port()), Peer::new);
        try {
            peer.loop.execute(() -> peer.connection().send(request, reply));
        } catch (final RejectedExecutionException _) {
            reply.completeExceptionally(new IOException("the transport is closed"));
        }
        return reply;
    }

    @Override
    public int maxDataBytes() {
        return SegmentCodec.MAX_DATA_BYTES;
    }

    /** Stops the listeners, and fails the requests that have no reply yet. */
    @Override
    public void close() {
        listeners.forEach(Listener::close);
        listeners.clear();
        loops.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
        if (credentials != null) {
            credentials.close();
        }
    }

    /** A daemon, with one connection at a time. Confined to its event loop. */
    private final class Peer {
        private final EventLoop loop = loops.next();
        private final InetSocketAddress address;
        private @Nullable Connection current;

        Peer(final Address given) {
            address = new InetSocketAddress(InetAddress.ofLiteral(given.ip), given.port);
        }

        Connection connection() {
            if (current == null || current.isClosed()) {
                current = connect();
            }
            return current;
        }

        private Connection connect() {
            final Connection connection = new Connection(NetUtil.toSocketAddressString(address), loop);
            new Bootstrap()
                    .group(loop)
                    .channel(NioSocketChannel.class)
                    .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS)
                    .handler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(final Channel channel) {
                            if (credentials != null) {
                                channel.pipeline().addLast(credentials.forConnecting());
                            }
                            Frames.addTo(channel.pipeline());
                            channel.pipeline().addLast(new IdleStateHandler(0, 0, IDLE_SECONDS), connection);
                        }
                    })
                    .connect(address)
                    .addListener(result -> {
                        if (!result.isSuccess()) {
                            connection.close(result.cause());
                        }
                    });
            return connection;
        }
    }
}
