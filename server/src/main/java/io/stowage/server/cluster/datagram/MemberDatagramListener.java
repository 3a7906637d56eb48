package io.stowage.server.cluster.datagram;

import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.session.EngineSessionIds;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.datagram.DatagramHost;
import io.stowage.server.datagram.DatagramLink;
import io.stowage.server.datagram.DatagramListener;
import io.stowage.server.lifecycle.Wakeups;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cluster member's listener for chunks that connect by datagrams. Every member has one, but a follower only directs
 * chunks to try another member. It stays open while the member leaves and rejoins the cluster.
 */
public final class MemberDatagramListener implements DatagramHost, AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(MemberDatagramListener.class);

    private final int member;
    private final int maxCommandLength;
    private final LongSupplier position;
    private final Wakeups wakeups;
    private final DatagramLink link;
    private volatile boolean isServing;
    private volatile boolean hasDemand;
    private volatile long newestStream;
    private volatile long firstSessionId;
    private final AtomicInteger sessionCount = new AtomicInteger();
    private @Nullable DatagramListener listener;

    private MemberDatagramListener(final ClusterMemberContext ctx, final LongSupplier position) {
        this.member = ctx.memberId();
        this.maxCommandLength = ChunkFeed.maxFrameLength(ctx);
        this.position = position;
        this.link = new DatagramLink(ctx.limits());
        this.wakeups = ctx.media().wakeups();
    }

    /**
     * Opens the listener. A port in use is not fatal, because chunks can also connect through Aeron streams.
     *
     * @param own the member's address, or null if its host name does not resolve.
     * @param position supplies the position of the last entry that this member has applied.
     * @param errorHandler receives errors that are not caused by a client.
     * @return the listener, or null if it is disabled or cannot be opened.
     */
    public static @Nullable MemberDatagramListener open(
            final ClusterMemberContext ctx,
            final @Nullable InetAddress own,
            final LongSupplier position,
            final ErrorHandler errorHandler) {
        final int port = ctx.members().datagramPort(ctx.memberId());
        if (!ctx.takesDatagrams() || port == MemberEndpoints.NO_DATAGRAMS || own == null || !canAppendToLog(ctx)) {
            return null;
        }
        if (!ChunkFeed.keepalivesFitInCommand(ctx)) {
            LOGGER.warn(
                    "chunks cannot use datagrams: a command of {} bytes cannot hold the keepalives of all {};"
                            + " raise server.max-command-bytes and media.term-bytes, or lower limits.chunks, on all members",
                    ChunkFeed.maxFrameLength(ctx),
                    ctx.limits().chunks());
            return null;
        }
        final MemberDatagramListener opened = new MemberDatagramListener(ctx, position);
        try {
            opened.listener = DatagramListener.open(
                    new InetSocketAddress(own, port),
                    ctx.sessions(),
                    ctx.clusterId().getMostSignificantBits(),
                    ctx.clusterId().getLeastSignificantBits(),
                    ctx.limits().chunks(),
                    opened.link,
                    opened,
                    errorHandler);
            return opened;
        } catch (final IOException e) {
            LOGGER.warn(
                    "cannot listen for chunk datagrams on {}:{} ({}): free the port; until then chunks use Aeron streams",
                    own.getHostAddress(),
                    port,
                    e.getMessage());
            return null;
        }
    }

    /**
     * Returns whether the member can authenticate the client session through which it appends chunk frames to the log.
     */
    private static boolean canAppendToLog(final ClusterMemberContext ctx) {
        return ctx.canProveItself();
    }

    public DatagramLink link() {
        return link;
    }

    /** Returns the number of datagrams that the kernel dropped because the socket's receive buffer was full. */
    public long overflowCount() {
        return listener == null ? 0 : listener.overflowCount();
    }

    /**
     * Starts or continues to accept chunks' datagram sessions. Called on the service thread.
     *
     * @param newest the newest Aeron Cluster session ID. New datagram session IDs are derived from it, so that they
     *     exceed those of earlier leaders.
     */
    void serve(final long newest) {
        if (!isServing) {
            firstSessionId = EngineSessionIds.ofDatagrams(newest, 0);
        }
        if (newestStream != newest || !isServing) {
            newestStream = newest;
            isServing = true;
        }
    }

    /** Stops serving chunks. Called on the service thread. */
    void stopServing() {
        isServing = false;
    }

    @Override
    public int member() {
        return member;
    }

    /**
     * Returns whether a chunk has ever contacted this listener while it was not serving. The leader starts to serve
     * chunks only after that, and so opens no forwarding session if datagrams are unused.
     */
    boolean hasDemand() {
        return hasDemand;
    }

    @Override
    public int maxCommandLength() {
        return maxCommandLength;
    }

    @Override
    public boolean isServing() {
        if (!isServing && !hasDemand) {
            hasDemand = true;
            wakeups.onControlActivity();
        }
        return isServing;
    }

    @Override
    public boolean serves(final long sessionId) {
        return isServing() && sessionId >= firstSessionId;
    }

    @Override
    public long newSessionId() {
        return EngineSessionIds.ofDatagrams(newestStream, sessionCount.incrementAndGet());
    }

    @Override
    public long position() {
        return position.getAsLong();
    }

    @Override
    public Wakeups wakeups() {
        return wakeups;
    }

    @Override
    public void close() {
        CloseHelper.close(listener);
    }
}
