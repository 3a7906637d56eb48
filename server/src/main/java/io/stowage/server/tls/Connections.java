package io.stowage.server.tls;

import io.netty.channel.Channel;
import io.stowage.server.door.Caller;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks and limits the TLS listener's connections. Unauthenticated connections have lower limits and a timeout, and
 * the oldest is evicted for a new one, so that they cannot lock out legitimate clients. Confined to the listener
 * thread.
 */
public final class Connections {
    static final int MAX_UNAUTHENTICATED = 1_024;
    static final int MAX_UNAUTHENTICATED_PER_ADDRESS = 128;

    /** A connection younger than this is not evicted. Otherwise, no handshake would complete under heavy load. */
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(1);

    private final int maxConnections;
    private final Set<Caller> all = new LinkedHashSet<>();
    private final SequencedSet<Caller> unauthenticated = new LinkedHashSet<>();
    private final Map<InetAddress, SequencedSet<Caller>> unauthenticatedByAddress = new HashMap<>();

    Connections(final int maxConnections) {
        this.maxConnections = maxConnections;
    }

    int size() {
        return all.size();
    }

    /**
     * Registers a new connection as unauthenticated. At a connection limit, it first closes the oldest unauthenticated
     * connection counted there, or returns null if there is none that is a second old.
     */
    @Nullable
    Caller register(final Channel channel, final long nowNs) {
        final Caller caller = new Caller(this, channel, nowNs);
        final SequencedSet<Caller> sameAddress = unauthenticatedByAddress.get(caller.address());
        if (sameAddress != null
                && sameAddress.size() >= MAX_UNAUTHENTICATED_PER_ADDRESS
                && !evictOldest(sameAddress, nowNs)) {
            return null;
        }
        if ((unauthenticated.size() >= MAX_UNAUTHENTICATED || all.size() >= maxConnections)
                && !evictOldest(unauthenticated, nowNs)) {
            return null;
        }
        all.add(caller);
        unauthenticated.add(caller);
        unauthenticatedByAddress
                .computeIfAbsent(caller.address(), address -> new LinkedHashSet<>())
                .add(caller);
        final var _ = channel.closeFuture().addListener(closed -> unregister(caller));
        return caller;
    }

    public void admit(final Caller caller) {
        if (unauthenticated.remove(caller)) {
            unauthenticatedByAddress.computeIfPresent(caller.address(), (address, sameAddress) -> {
                sameAddress.remove(caller);
                return sameAddress.isEmpty() ? null : sameAddress;
            });
        }
    }

    /** Closes the unauthenticated connections that were accepted before the given time. */
    void closeUnauthenticated(final long beforeNs) {
        while (!unauthenticated.isEmpty() && unauthenticated.getFirst().acceptedNs() - beforeNs < 0) {
            close(unauthenticated.getFirst());
        }
    }

    void closeAll() {
        List.copyOf(all).forEach(this::close);
    }

    private boolean evictOldest(final SequencedSet<Caller> among, final long nowNs) {
        if (among.isEmpty() || nowNs - among.getFirst().acceptedNs() < GRACE_NS) {
            return false;
        }
        close(among.getFirst());
        return true;
    }

    private void close(final Caller caller) {
        unregister(caller);
        final var _ = caller.channel().close();
    }

    private void unregister(final Caller caller) {
        admit(caller);
        all.remove(caller);
    }
}
