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
 * The places at the door. A connection is a stranger's until somebody has proved a role on it. Strangers have few places and little time,
 * and one that hangs gives way to a newcomer, so they cannot keep out whoever has a secret. Belongs to the door's thread.
 */
public final class Connections {
    static final int MAX_STRANGERS = 1_024;
    static final int MAX_STRANGERS_OF_ADDRESS = 128;

    /** A handshake that is younger keeps its place: else, in a crowd, none would ever end. */
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(1);

    private final int maxConnections;
    private final Set<Caller> all = new LinkedHashSet<>();
    private final SequencedSet<Caller> strangers = new LinkedHashSet<>();
    private final Map<InetAddress, SequencedSet<Caller>> strangersByAddress = new HashMap<>();

    Connections(final int maxConnections) {
        this.maxConnections = maxConnections;
    }

    int size() {
        return all.size();
    }

    /** Null where there is no place. */
    @Nullable
    Caller enter(final Channel channel, final long nowNs) {
        final Caller caller = new Caller(this, channel, nowNs);
        final SequencedSet<Caller> neighbours = strangersByAddress.get(caller.address());
        if (neighbours != null && neighbours.size() >= MAX_STRANGERS_OF_ADDRESS && !givesWay(neighbours, nowNs)) {
            return null;
        }
        if ((strangers.size() >= MAX_STRANGERS || all.size() >= maxConnections) && !givesWay(strangers, nowNs)) {
            return null;
        }
        all.add(caller);
        strangers.add(caller);
        strangersByAddress
                .computeIfAbsent(caller.address(), address -> new LinkedHashSet<>())
                .add(caller);
        final var _ = channel.closeFuture().addListener(closed -> leave(caller));
        return caller;
    }

    public void admit(final Caller caller) {
        if (strangers.remove(caller)) {
            strangersByAddress.computeIfPresent(caller.address(), (address, neighbours) -> {
                neighbours.remove(caller);
                return neighbours.isEmpty() ? null : neighbours;
            });
        }
    }

    /** Closes the connections of strangers that were accepted before then. */
    void closeStrangers(final long beforeNs) {
        while (!strangers.isEmpty() && strangers.getFirst().acceptedNs() - beforeNs < 0) {
            close(strangers.getFirst());
        }
    }

    void closeAll() {
        List.copyOf(all).forEach(this::close);
    }

    private boolean givesWay(final SequencedSet<Caller> among, final long nowNs) {
        if (among.isEmpty() || nowNs - among.getFirst().acceptedNs() < GRACE_NS) {
            return false;
        }
        close(among.getFirst());
        return true;
    }

    private void close(final Caller caller) {
        leave(caller);
        final var _ = caller.channel().close();
    }

    private void leave(final Caller caller) {
        admit(caller);
        all.remove(caller);
    }
}
