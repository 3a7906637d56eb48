package io.stowage.server.tls;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.internal.address.ServerChannel;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.engine.Engine;
import io.stowage.server.datagram.DatagramHost;
import io.stowage.server.datagram.DatagramLink;
import io.stowage.server.encryption.MemberStreams;
import io.stowage.server.events.EventHistory;
import io.stowage.server.http.Route;
import io.stowage.server.snapshot.StorageStatus;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * The TLS listener's access to its server or member: settings, leadership, recent events and internal sessions.
 * Thread-safe.
 */
public final class ListenerHost implements AutoCloseable {
    /** Reports whether this server is the leader, which serves clients, and if not, where the leader is. */
    public interface Leadership {
        /** The leadership of a standalone server, which always serves. */
        Leadership ALONE = new Leadership() {
            @Override
            public boolean isLeading() {
                return true;
            }

            @Override
            public int leaderMember() {
                return DatagramHost.STANDALONE;
            }

            @Override
            public String tlsEndpointOf(final int member, final int ownPort) {
                return "";
            }
        };

        /**
         * Returns whether this server is the leader or a standalone server, and so serves clients. Called in each duty
         * cycle of the listener.
         */
        boolean isLeading();

        /**
         * Returns whether this server has been the leader continuously since the given {@link System#nanoTime}. The
         * default, for a standalone server, ignores the time.
         */
        default boolean hasLedSince(final long timeNs) {
            return isLeading();
        }

        /** Returns this member's ID, or -1 on a standalone server. */
        default int ownMember() {
            return DatagramHost.STANDALONE;
        }

        /**
         * Returns the leader's member ID, or -1 if the leader is unknown or unresponsive, or this is a standalone
         * server.
         */
        int leaderMember();

        /** Returns whether this member is known to reach too few others to elect a leader. */
        default boolean lacksMajority() {
            return false;
        }

        /** Returns whether this member waits for its first leader, and a majority is not overdue. */
        default boolean isStarting() {
            return false;
        }

        /**
         * Returns the {@code host:port} of another member's TLS listener, or an empty string for this or an unknown
         * member. The port is derived from {@code ownPort}, this member's TLS port.
         */
        String tlsEndpointOf(int member, int ownPort);
    }

    /** The path by which chunk sessions reach the main loop, shared with the datagram listener. */
    public record ChunkWay(DatagramLink link, DatagramHost host) {}

    private final ListenerSettings ctx;
    private final UUID clusterId;
    private final String channel;
    private final Leadership leadership;
    private final @Nullable ChunkWay chunks;
    private final ErrorHandler errors;
    private volatile int port;
    private volatile boolean awaitsEngine;
    private volatile StorageStatus storage = new StorageStatus();
    private volatile Consumer<CompletableFuture<Engine>> engineThread = _ -> {};
    private volatile Map<String, Route> pages = Map.of();
    private volatile @Nullable EventHistory events;
    private @Nullable Aeron aeron;

    /**
     * Creates the TLS listener's access to its server.
     *
     * @param channel the channel on which the SDK reaches the server through the server's own media driver.
     * @param chunks the direct path from chunk sessions to the main loop; null if the server accepts no datagrams, in
     *     which case chunks get ordinary relayed sessions.
     */
    public ListenerHost(
            final ListenerSettings ctx,
            final UUID clusterId,
            final String channel,
            final Leadership leadership,
            final @Nullable ChunkWay chunks,
            final ErrorHandler errors) {
        this.ctx = ctx;
        this.clusterId = clusterId;
        this.channel = channel;
        this.leadership = leadership;
        this.chunks = chunks;
        this.errors = errors;
    }

    /** Returns the host's settings, including its secrets and its record of refused clients. */
    public ListenerSettings context() {
        return ctx;
    }

    public UUID clusterId() {
        return clusterId;
    }

    public void engineThread(final Consumer<CompletableFuture<Engine>> value) {
        engineThread = value;
    }

    /** Returns how to have the engine's thread complete a future with the engine. */
    public Consumer<CompletableFuture<Engine>> engineThread() {
        return engineThread;
    }

    public void pages(final Map<String, Route> value) {
        pages = value;
    }

    /** Returns the routes of the metrics and the console, by path. */
    public Map<String, Route> pages() {
        return pages;
    }

    public void storage(final StorageStatus value) {
        storage = value;
    }

    public StorageStatus storage() {
        return storage;
    }

    public void events(final @Nullable EventHistory value) {
        events = value;
    }

    /** Returns the engine's recent events, or null if the history is disabled. */
    public @Nullable EventHistory events() {
        return events;
    }

    /** Returns the handler for errors that are not caused by a client. */
    public ErrorHandler errors() {
        return errors;
    }

    /** Returns whether this host serves clients. If not, they are redirected to the {@link #leaderMember}. */
    public boolean isLeading() {
        return leadership.isLeading();
    }

    /**
     * Returns whether this host has been the leader continuously since the given {@link System#nanoTime}. If not, a
     * command that may be that old must be dropped, because another leader may have acknowledged newer ones.
     */
    public boolean hasLedSince(final long timeNs) {
        return leadership.hasLedSince(timeNs);
    }

    /**
     * Returns whether a client's command may be forwarded on an internal session: the session is connected to this
     * server, which has been the leader since {@code sentAfterNs}, the earliest time at which the client can have sent
     * it. Do not poll the session between this check and the offer, because it may follow a new leader before this
     * member knows that it was deposed. Unpolled, it sends the checked term, which no other leader accepts.
     */
    public boolean maySubmit(final StowageClient session, final long sentAfterNs) {
        return session.leaderMember() == leadership.ownMember() && hasLedSince(sentAfterNs);
    }

    /** Returns the leader's member ID, or -1 if it is unknown or this is a standalone server. */
    public int leaderMember() {
        return leadership.leaderMember();
    }

    /** Returns whether this member is known to reach too few others to elect a leader. */
    public boolean lacksMajority() {
        return leadership.lacksMajority();
    }

    public boolean isStarting() {
        return leadership.isStarting();
    }

    /**
     * Returns the {@code host:port} of another member's TLS listener, or an empty string for this or an unknown member.
     */
    public String tlsEndpointOf(final int member) {
        return leadership.tlsEndpointOf(member, port);
    }

    /**
     * Returns the settings for an internal session with this host, on behalf of a client that the listener has
     * authenticated. They use a secret that only this process accepts.
     */
    public SessionContext newSession(final Role role) {
        return new SessionContext()
                .aeron(aeron())
                .channel(channel)
                .responseStreamId(ServerChannel.isCluster(channel) ? MemberStreams.EGRESS : 0)
                .role(role)
                .clusterId(clusterId)
                .responseChannel(CommonContext.IPC_CHANNEL)
                .connectTimeoutNs(ctx.sessions().sessionTimeoutNs())
                .keepAliveIntervalNs(Math.min(
                        SessionContext.KEEP_ALIVE_INTERVAL_DEFAULT_NS,
                        ctx.sessions().sessionTimeoutNs() / 4))
                .errorHandler(errors)
                .secretSupplier(ctx.sessions().access()::relaySecret);
    }

    /** Returns whether an internal session was requested, and none has opened or received a reply since. */
    public boolean awaitsEngine() {
        return awaitsEngine;
    }

    public void awaitsEngine(final boolean value) {
        if (awaitsEngine != value) {
            awaitsEngine = value;
        }
    }

    public @Nullable ChunkWay chunks() {
        return chunks;
    }

    public void port(final int bound) {
        port = bound;
    }

    /**
     * Returns the shared Aeron client. It is created on first use, and again if the driver timed it out during a long
     * pause.
     */
    private synchronized Aeron aeron() {
        if (aeron == null || aeron.isClosed()) {
            final String directory = ctx.media().aeronDirectoryName();
            aeron = ctx.media()
                    .wakeups()
                    .connect(new Aeron.Context()
                            .aeronDirectoryName(directory)
                            .epochClock(new DriverTime(directory))
                            .driverTimeoutMs(
                                    TimeUnit.NANOSECONDS.toMillis(ctx.media().livenessTimeoutNs()))
                            .clientName("stowage-tls")
                            .errorHandler(errors)
                            .subscriberErrorHandler(errors));
        }
        return aeron;
    }

    @Override
    public synchronized void close() {
        CloseHelper.close(errors, aeron);
    }
}
