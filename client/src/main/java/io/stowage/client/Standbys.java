package io.stowage.client;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.codecs.Role;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * A client's standby connections to the followers, on which the next leader announces itself (decision 0069). The chunks
 * of a node share one instance, so all learn of a leader that any of them finds. Thread-safe.
 */
final class Standbys {
    /** For clients that do not reconnect, and channels other than TLS. */
    static final Standbys NONE = new Standbys(List.of(), () -> 0);

    /** How often the sockets are read while the leader responds. This keeps system calls off the path of a request. */
    private static final long IDLE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** How often they are read otherwise, however many chunks poll. */
    private static final long URGENT_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(500);

    private static final long MANAGER_DELAY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long DELAY_NS = TimeUnit.SECONDS.toNanos(2);

    private final Standby[] members;
    private final NanoClock clock;
    private final AtomicInteger leaderChanges = new AtomicInteger();
    private volatile long nextPollNs = System.nanoTime();
    private volatile long nextMaintenanceNs = System.nanoTime();
    private long connectFromNs;
    private boolean isOfferedByLeader;

    Standbys(final List<InetSocketAddress> names, final NanoClock clock) {
        this.clock = clock;
        this.members = names.stream()
                .distinct()
                .map(name -> new Standby(name, clock.nanoTime()))
                .toArray(Standby[]::new);
    }

    /** Opens missing connections, and keeps the others alive. Called while the leader responds. */
    void maintain(final SessionContext context, final CommandIdentity identity) {
        if (members.length == 0 || System.nanoTime() - nextMaintenanceNs < 0) {
            return;
        }
        synchronized (this) {
            final long nowNs = clock.nanoTime();
            boolean isConnecting = false;
            for (final Standby member : members) {
                if (isOfferedByLeader && nowNs - connectFromNs >= 0) {
                    member.connectIfDue(context, identity, nowNs);
                }
                poll(member, context, nowNs);
                isConnecting |= member.state() == Standby.State.CONNECTING;
            }
            nextMaintenanceNs = System.nanoTime() + (isConnecting ? URGENT_INTERVAL_NS : IDLE_INTERVAL_NS);
        }
    }

    /** Reads announcements. Called while there is no session, or its leader may have failed. */
    void poll(final SessionContext context) {
        if (members.length == 0 || System.nanoTime() - nextPollNs < 0) {
            return;
        }
        synchronized (this) {
            for (final Standby member : members) {
                poll(member, context, clock.nanoTime());
            }
            nextPollNs = System.nanoTime() + URGENT_INTERVAL_NS;
        }
    }

    private void poll(final Standby member, final SessionContext context, final long nowNs) {
        final boolean wasLeading = member.isLeading();
        member.poll(context, nowNs);
        if (member.isLeading() && !wasLeading) {
            leaderChanges.incrementAndGet();
        }
    }

    /** Records that a member has opened a session, and whether it offered standby connections. */
    synchronized void onSession(final InetSocketAddress name, final Role role, final boolean isOffered) {
        final Standby leader = find(name);
        isOfferedByLeader = isOffered;
        if (leader == null || leader.state() == Standby.State.SERVING) {
            return;
        }
        final long nowNs = clock.nanoTime();
        for (final Standby member : members) {
            if (member != leader && (member.isLeading() || member.state() == Standby.State.DEPOSED)) {
                member.close(Standby.State.DISCONNECTED, nowNs);
            }
        }
        leader.close(Standby.State.SERVING, nowNs);
        leaderChanges.incrementAndGet();
        connectFromNs = nowNs + connectDelayNs(role);
    }

    /** The handshakes wait until a failover is over, or a short command has ended. Those of a fleet are spread out. */
    private static long connectDelayNs(final Role role) {
        return switch (role) {
            case EXTENT_MANAGER -> MANAGER_DELAY_NS;
            case CHUNK -> DELAY_NS + ThreadLocalRandom.current().nextLong(DELAY_NS);
            default -> DELAY_NS;
        };
    }

    /** Records that a member has ended a session because it is no longer the leader. */
    synchronized void onDeposed(final InetSocketAddress name) {
        final Standby member = find(name);
        if (member != null && member.state() == Standby.State.SERVING) {
            member.close(Standby.State.DEPOSED, clock.nanoTime());
        }
    }

    /** Returns a number that changes whenever another member is found to lead. */
    int leaderChanges() {
        return leaderChanges.get();
    }

    /** Returns whether a member has announced itself, or has accepted the latest session. */
    boolean isLeading(final InetSocketAddress name) {
        final Standby member = find(name);
        return member != null && member.isLeading();
    }

    boolean hasLeaderOtherThan(final InetSocketAddress name) {
        for (final Standby member : members) {
            if (member.isLeading() && !member.name.equals(name)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a member need not be asked for a session, because it or its successor will announce itself. */
    boolean isKnownFollower(final InetSocketAddress name) {
        final Standby member = find(name);
        return member != null
                && (member.state() == Standby.State.WAITING
                        || (member.state() == Standby.State.DEPOSED && hasConnection()));
    }

    /** Adds a stream for a session to a member's standby connection; returns null if there is none. */
    synchronized TlsConnection.@Nullable Stream join(final InetSocketAddress name) {
        final Standby member = find(name);
        return member == null ? null : member.join();
    }

    synchronized void close() {
        for (final Standby member : members) {
            member.close(Standby.State.DISCONNECTED, clock.nanoTime());
        }
    }

    private boolean hasConnection() {
        for (final Standby member : members) {
            if (member.state() == Standby.State.WAITING || member.state() == Standby.State.ANNOUNCED) {
                return true;
            }
        }
        return false;
    }

    private @Nullable Standby find(final InetSocketAddress name) {
        for (final Standby member : members) {
            if (member.name.equals(name)) {
                return member;
            }
        }
        return null;
    }
}
