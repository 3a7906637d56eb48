package io.stowage.server.door;

import io.aeron.Aeron;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.server.datagram.DatagramHost;
import io.stowage.server.datagram.DatagramLink;
import io.stowage.server.events.EventHistory;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/** The server or member behind the door, as the door sees it. Any thread. */
public final class DoorHost implements AutoCloseable {
    /** Who answers clients. */
    public interface Leadership {
        /** Of a server that stands alone. */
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
            public String doorOf(final int member, final int ownPort) {
                return "";
            }
        };

        /** Whether this host does. Asked in every turn of the door. */
        boolean isLeading();

        /** Whether this host has led without interruption since a time of {@link System#nanoTime}. */
        default boolean hasLedSince(final long timeNs) {
            return isLeading();
        }

        /** This member's number; -1 if this is no cluster. */
        default int ownMember() {
            return DatagramHost.STANDALONE;
        }

        /** The member that does; -1: none is known or heard, or this is no cluster. */
        int leaderMember();

        /** Whether this member is known to hear too few others to elect a leader. */
        default boolean lacksMajority() {
            return false;
        }

        /** Host and port of another member's door; empty where the member is none, or this one. */
        String doorOf(int member, int ownPort);
    }

    /** The way of datagrams into the loop. */
    public record ChunkWay(DatagramLink link, DatagramHost host) {}

    private final ListenerSettings ctx;
    private final UUID clusterId;
    private final String channel;
    private final Leadership leadership;
    private final @Nullable ChunkWay chunks;
    private final ErrorHandler errors;
    private volatile int port;
    private volatile @Nullable EventHistory events;
    private @Nullable Aeron aeron;

    /**
     * Of one host.
     *
     * @param channel on which the SDK reaches it through its own media driver.
     * @param chunks  null where it takes no datagrams: chunks get sessions like all others then.
     */
    public DoorHost(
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

    /** Its settings, with the secrets and the list of refusals. */
    public ListenerSettings context() {
        return ctx;
    }

    public UUID clusterId() {
        return clusterId;
    }

    public void events(final @Nullable EventHistory value) {
        events = value;
    }

    /** The engine's recent events; null: none are kept. */
    public @Nullable EventHistory events() {
        return events;
    }

    /** Takes what is not a client's fault. */
    public ErrorHandler errors() {
        return errors;
    }

    /** Whether clients are served here; else they are sent on to {@link #doorOf} the {@link #leaderMember}. */
    public boolean isLeading() {
        return leadership.isLeading();
    }

    /**
     * Whether this host has led without interruption since a time of {@link System#nanoTime}. If not, a command that may be that old must be
     * dropped: another leader may have acknowledged newer ones.
     */
    public boolean hasLedSince(final long timeNs) {
        return leadership.hasLedSince(timeNs);
    }

    /**
     * Whether a command that its client sent after the given time may be offered to a {@link #newSession session with this host}. Such a
     * session follows a new leader, possibly before this member knows that it was deposed. Do not poll it between this check and the offer: the
     * frame then carries the checked term, and no leader of another term accepts it.
     */
    public boolean maySubmit(final StowageClient session, final long sentAfterNs) {
        return session.leaderMember() == leadership.ownMember() && hasLedSince(sentAfterNs);
    }

    /** -1: none is known, or this is no cluster. */
    public int leaderMember() {
        return leadership.leaderMember();
    }

    /** Whether this member is known to hear too few others to elect a leader. */
    public boolean lacksMajority() {
        return leadership.lacksMajority();
    }

    /** Host and port of another member's door; empty where the member is none, or this one. */
    public String doorOf(final int member) {
        return leadership.doorOf(member, port);
    }

    /** Settings of a session with this host, for a client that has proved its role at the door: they hold the host's own secret for it. */
    public SessionContext newSession(final Role role) {
        return new SessionContext()
                .aeron(aeron())
                .channel(channel)
                .role(role)
                .clusterId(clusterId)
                .connectTimeoutNs(ctx.sessions().sessionTimeoutNs())
                .keepAliveIntervalNs(Math.min(
                        SessionContext.KEEP_ALIVE_INTERVAL_DEFAULT_NS,
                        ctx.sessions().sessionTimeoutNs() / 4))
                .errorHandler(errors)
                .secretSupplier(() -> {
                    final byte[] secret = ctx.sessions().secrets().of(role);
                    return secret == null ? new byte[0] : secret;
                });
    }

    public @Nullable ChunkWay chunks() {
        return chunks;
    }

    public void port(final int bound) {
        port = bound;
    }

    /** Made for the first session, and again after this process has stood still for so long that the driver gave it up. */
    private synchronized Aeron aeron() {
        if (aeron == null || aeron.isClosed()) {
            final String directory = ctx.media().aeronDirectoryName();
            aeron = Aeron.connect(new Aeron.Context()
                    .aeronDirectoryName(directory)
                    .epochClock(new DriverTime(directory))
                    .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(ctx.media().livenessTimeoutNs()))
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
