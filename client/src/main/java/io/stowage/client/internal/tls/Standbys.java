package io.stowage.client.internal.tls;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.connection.TlsConnection;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.codecs.Role;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * A client's standby connections to the followers, on which the next leader announces itself. The chunks
 * of a node share one instance, so all learn of a leader that any of them finds.
 *
 * <p>A connection can break unnoticed, and the TLS files can change. Both are therefore checked when a failover begins.
 * A member whose connection fails the check is contacted as if it had none. Thread-safe.
 */
@SuppressWarnings("doclint:missing")
public final class Standbys {
    /** For clients that do not reconnect, and channels other than TLS. */
    public static final Standbys NONE = new Standbys(List.of(), Role.NULL_VAL, () -> 0);

    private enum Phase {
        /** The leader responds. */
        STEADY,
        /** A session is lost, or its leader is unresponsive. */
        FAILOVER
    }

    /** How often the sockets are read while the leader responds. This keeps system calls off the path of a request. */
    private static final long IDLE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** How often they are read otherwise, however many chunks poll. */
    private static final long URGENT_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(500);

    private static final long MANAGER_DELAY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long DELAY_NS = TimeUnit.SECONDS.toNanos(2);

    /** How long an echo may take. A new TLS handshake after this long still ends at about the time of the election. */
    private static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Longer for chunks, because a follower must answer a whole fleet, and no write waits for their sessions. */
    private static final long CHUNK_PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final long FILE_CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long FAILOVER_FILE_CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Standby[] members;
    private final long patienceNs;
    private final NanoClock clock;
    private final AtomicInteger leaderChanges = new AtomicInteger();
    private volatile long nextPollNs = System.nanoTime();
    private volatile long nextMaintenanceNs = System.nanoTime();
    private volatile Phase phase = Phase.STEADY;
    private long connectFromNs;
    private boolean isOfferedByLeader;
    private long filesCheckedNs;
    private int filesVersion;

    Standbys(final List<InetSocketAddress> names, final Role role, final NanoClock clock) {
        this.clock = clock;
        this.patienceNs = role == Role.CHUNK ? CHUNK_PATIENCE_NS : PATIENCE_NS;
        this.filesCheckedNs = clock.nanoTime();
        this.members = names.stream()
                .distinct()
                .map(name -> new Standby(name, patienceNs, clock.nanoTime()))
                .toArray(Standby[]::new);
    }

    /** Returns how long it takes from {@link #beginFailover} until a broken connection is avoided. */
    long patienceNs() {
        return patienceNs;
    }

    /** Opens missing connections, and keeps the others alive. Called while the leader responds. */
    void maintain(final SessionSettings settings, final CommandIdentity identity) {
        if (members.length == 0 || System.nanoTime() - nextMaintenanceNs < 0) {
            return;
        }
        synchronized (this) {
            final long nowNs = clock.nanoTime();
            phase = Phase.STEADY;
            checkFilesIfDue(settings, nowNs);
            boolean isConnecting = false;
            for (final Standby member : members) {
                if (isOfferedByLeader && nowNs - connectFromNs >= 0) {
                    member.connectIfDue(settings, identity, nowNs);
                }
                poll(member, settings, nowNs);
                isConnecting |= member.state() == Standby.State.CONNECTING;
            }
            nextMaintenanceNs = System.nanoTime() + (isConnecting ? URGENT_INTERVAL_NS : IDLE_INTERVAL_NS);
        }
    }

    /** Checks the connections and the TLS files, unless that has been done since the leader last responded. */
    public void beginFailover(final SessionSettings settings) {
        if (members.length == 0 || phase == Phase.FAILOVER) {
            return;
        }
        synchronized (this) {
            phase = Phase.FAILOVER;
            final long nowNs = clock.nanoTime();
            for (final Standby member : members) {
                // An echo that has been waiting in the socket proves nothing.
                poll(member, settings, nowNs);
                member.probe(nowNs);
            }
            if (isOfferedByLeader) {
                filesCheckedNs = nowNs;
                settings.tls().credentials().check();
                followFiles(settings, nowNs);
            }
        }
    }

    /** Reads announcements and echoes. Called while there is no session, or its leader may have failed. */
    public void poll(final SessionSettings settings) {
        if (members.length == 0 || System.nanoTime() - nextPollNs < 0) {
            return;
        }
        synchronized (this) {
            final long nowNs = clock.nanoTime();
            checkFilesIfDue(settings, nowNs);
            for (final Standby member : members) {
                poll(member, settings, nowNs);
                if (phase == Phase.FAILOVER) {
                    member.probeAgainIfDue(nowNs);
                }
            }
            nextPollNs = System.nanoTime() + URGENT_INTERVAL_NS;
        }
    }

    private void poll(final Standby member, final SessionSettings settings, final long nowNs) {
        final boolean wasLeading = member.isLeading();
        member.poll(settings, nowNs);
        if (member.isLeading() && !wasLeading) {
            leaderChanges.incrementAndGet();
        }
    }

    private void checkFilesIfDue(final SessionSettings settings, final long nowNs) {
        final long intervalNs = phase == Phase.STEADY ? FILE_CHECK_INTERVAL_NS : FAILOVER_FILE_CHECK_INTERVAL_NS;
        if (isOfferedByLeader && nowNs - filesCheckedNs >= intervalNs) {
            filesCheckedNs = nowNs;
            settings.tls().credentials().checkInBackground();
        }
        followFiles(settings, nowNs);
    }

    private void followFiles(final SessionSettings settings, final long nowNs) {
        final int version = settings.tls().credentials().version();
        if (version != filesVersion) {
            filesVersion = version;
            for (final Standby member : members) {
                member.onFilesChanged(nowNs);
            }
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
    public int leaderChanges() {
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
                && ((member.state() == Standby.State.WAITING && member.isUsable())
                        || (member.state() == Standby.State.DEPOSED && areAllUsableExcept(member)));
    }

    boolean isUsable(final InetSocketAddress name) {
        final Standby member = find(name);
        return member != null && member.isUsable();
    }

    /** Adds a stream for a session to a member's standby connection; returns null if there is no usable one. */
    synchronized TlsConnection.@Nullable Stream join(final SessionSettings settings, final InetSocketAddress name) {
        final Standby member = find(name);
        if (member == null || !member.isUsable()) {
            return null;
        }
        beginFailover(settings);
        return member.join();
    }

    synchronized void close() {
        for (final Standby member : members) {
            member.close(Standby.State.DISCONNECTED, clock.nanoTime());
        }
    }

    private boolean areAllUsableExcept(final Standby excepted) {
        for (final Standby member : members) {
            if (member != excepted && !member.isUsable()) {
                return false;
            }
        }
        return true;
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
