package io.stowage.server.door;

import io.netty.channel.Channel;
import io.stowage.codecs.Role;
import io.stowage.server.tls.Connections;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;

/** Who is at the other end of a connection. Belongs to the door's thread. */
public final class Caller {
    private final Connections connections;
    private final Channel channel;
    private final InetAddress address;
    private final long acceptedNs;
    private Set<Role> certified = Set.of();

    public Caller(final Connections connections, final Channel channel, final long acceptedNs) {
        this.connections = connections;
        this.channel = channel;
        this.address = ((InetSocketAddress) channel.remoteAddress()).getAddress();
        this.acceptedNs = acceptedNs;
    }

    public InetAddress address() {
        return address;
    }

    /** The roles that its certificate gives; none without one. */
    public Set<Role> certified() {
        return certified;
    }

    /** It has proved who it is, and counts as a stranger no longer. */
    public void admit() {
        connections.admit(this);
    }

    public void certified(final Set<Role> roles) {
        certified = roles;
    }

    public Channel channel() {
        return channel;
    }

    /** When its connection was accepted, by {@link System#nanoTime}. */
    public long acceptedNs() {
        return acceptedNs;
    }
}
