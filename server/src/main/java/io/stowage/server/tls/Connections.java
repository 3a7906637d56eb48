package io.stowage.server.tls;

import io.netty.channel.Channel;
import io.stowage.server.session.AccessControl;
import io.stowage.server.session.AuthenticatedClient;
import io.stowage.server.session.Share;
import io.stowage.server.session.ShareIndex;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks and limits the TLS listener's connections. Unauthenticated ones have a table of their own, so a client can
 * always say who it is, and then claim its {@link Share}. Confined to the listener thread.
 */
public final class Connections {
    /** Netty accepts up to 16 connections at once. */
    static final int MAX_UNAUTHENTICATED = 1_024 - 16;

    /** Silent connections are closed in batches, because finding them takes a pass over the table. */
    private static final int SILENT_BATCH = 64;

    /** A client has this long for each step of its handshake before it may be evicted. */
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(1);

    /** How long a revoked HTTPS client keeps its connections, on which it can learn the reason. */
    private static final long REVOKED_NS = TimeUnit.SECONDS.toNanos(3);

    private final int maxConnections;
    private final Map<Caller, Handshake> unauthenticated = new LinkedHashMap<>();

    /** In the order of their last HTTPS request, or else of their authentication. */
    private final Map<Caller, Admitted> authenticated = new LinkedHashMap<>();

    /** Authenticated connections that have had no session. They use only the capacity that the others leave. */
    private final LinkedHashSet<Caller> standbys = new LinkedHashSet<>();

    private final ShareIndex<Admitted> shares = new ShareIndex<>(authenticated.values(), Admitted::share);
    private List<Admitted> revoked = List.of();
    private long sweptNs = System.nanoTime();

    private record Handshake(Caller caller, int steps, long sinceNs, boolean isQueued) {
        List<Object> kind() {
            return List.of(caller.address(), caller.certificate().key(), steps);
        }
    }

    private record Admitted(
            Caller caller, Share share, @Nullable AuthenticatedClient https) {}

    Connections(final int maxConnections) {
        this.maxConnections = maxConnections;
    }

    int size() {
        return unauthenticated.size() + authenticated.size() + standbys.size();
    }

    Caller register(final Channel channel, final long nowNs) {
        final Caller caller = new Caller(this, channel, nowNs);
        unauthenticated.put(caller, new Handshake(caller, 0, nowNs, false));
        final var _ = channel.closeFuture().addListener(closed -> unregister(caller));
        return caller;
    }

    /** Records that a step of a handshake was queued for the handshake thread, or is done. */
    void onHandshakeStep(final Caller caller, final boolean isQueued, final long nowNs) {
        unauthenticated.computeIfPresent(caller, (_, last) -> new Handshake(caller, last.steps() + 1, nowNs, isQueued));
    }

    /** Returns how many handshakes from the address of a new connection wait for the handshake thread. */
    long queuedHandshakes(final Channel channel) {
        final var address = ((InetSocketAddress) channel.remoteAddress()).getAddress();
        return unauthenticated.values().stream()
                .filter(each -> each.isQueued && each.caller.address().equals(address))
                .count();
    }

    /**
     * Returns whether more connections may be accepted. A full table evicts from the largest group with the same
     * address, certificate and handshake step, which singles out a faulty client even among others at its address.
     */
    boolean makeSpace(final long nowNs) {
        while (unauthenticated.size() >= MAX_UNAUTHENTICATED) {
            final List<Handshake> group = Share.largestGroup(unauthenticated.values(), Handshake::kind);
            final Handshake oldest = group.getFirst();
            if (oldest.steps == 0 && group.size() > MAX_UNAUTHENTICATED / 2) {
                // Waiting for so many silent connections would keep everyone else in the listen backlog.
                group.subList(0, SILENT_BATCH).forEach(each -> close(each.caller));
            } else if (oldest.isQueued || nowNs - oldest.sinceNs < GRACE_NS) {
                return false;
            } else {
                close(oldest.caller);
            }
        }
        return true;
    }

    /**
     * Counts a connection as authenticated, or returns false if the table is full and no other may be evicted.
     *
     * @param https the client of an HTTPS connection, which may also replace its own least recently used one.
     */
    public boolean admit(final Caller caller, final Share share, final @Nullable AuthenticatedClient https) {
        shares.update(authenticated.get(caller), false);
        if (!unauthenticated.containsKey(caller) && !standbys.remove(caller) && authenticated.remove(caller) == null) {
            return false;
        }
        if (isFull() && !standbys.isEmpty()) {
            close(standbys.getLast());
        } else if (isFull()) {
            final Admitted victim = shares.victimFor(share, https != null);
            if (victim == null) {
                return false;
            }
            close(victim.caller());
        }
        unauthenticated.remove(caller);
        authenticated.put(caller, new Admitted(caller, share, https));
        shares.update(authenticated.get(caller), true);
        return true;
    }

    /** Counts a connection as a standby connection, or returns false if the table is full. It evicts no other. */
    public boolean admitStandby(final Caller caller) {
        if (!isFull() && unauthenticated.remove(caller) != null) {
            standbys.add(caller);
        }
        return standbys.contains(caller) || authenticated.containsKey(caller);
    }

    private boolean isFull() {
        return authenticated.size() + standbys.size() >= maxConnections;
    }

    /** Closes the standby connections that were accepted before the given time. */
    void closeStandbys(final long beforeNs) {
        standbys.stream()
                .filter(each -> each.acceptedNs() - beforeNs < 0)
                .toList()
                .forEach(this::close);
    }

    /** Closes the unauthenticated connections that were accepted before the given time. */
    void closeUnauthenticated(final long beforeNs) {
        List.copyOf(unauthenticated.keySet()).stream()
                .filter(each -> each.acceptedNs() - beforeNs < 0)
                .forEach(this::close);
    }

    /** Closes the HTTPS connections whose credentials were invalid in two sweeps in a row. */
    void closeRevoked(final AccessControl access, final long nowNs) {
        if (nowNs - sweptNs >= REVOKED_NS) {
            sweptNs = nowNs;
            revoked.stream()
                    .filter(each -> each.equals(authenticated.get(each.caller)))
                    .forEach(each -> close(each.caller));
            revoked = authenticated.values().stream()
                    .filter(each -> each.https != null && access.check(each.https) != null)
                    .toList();
        }
    }

    void closeAll() {
        List.copyOf(standbys).forEach(this::close);
        List.copyOf(unauthenticated.keySet()).forEach(this::close);
        List.copyOf(authenticated.keySet()).forEach(this::close);
    }

    private void close(final Caller caller) {
        unregister(caller);
        final var _ = caller.channel().close();
    }

    private void unregister(final Caller caller) {
        standbys.remove(caller);
        unauthenticated.remove(caller);
        shares.update(authenticated.remove(caller), false);
    }
}
