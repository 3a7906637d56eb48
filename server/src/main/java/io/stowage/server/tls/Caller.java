package io.stowage.server.tls;

import io.netty.channel.Channel;
import io.stowage.codecs.Role;
import io.stowage.server.session.AuthenticatedClient;
import io.stowage.server.session.ClientIdentity;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;

/** The client at the other end of a TLS connection. Confined to the listener thread. */
public final class Caller {
    private final Connections connections;
    private final Channel channel;
    private final InetAddress address;
    private final long acceptedNs;
    private ClientIdentity certificate = ClientIdentity.NONE;

    public Caller(final Connections connections, final Channel channel, final long acceptedNs) {
        this.connections = connections;
        this.channel = channel;
        this.address = ((InetSocketAddress) channel.remoteAddress()).getAddress();
        this.acceptedNs = acceptedNs;
    }

    public InetAddress address() {
        return address;
    }

    /** Returns the roles that the client's certificate grants; empty if it presented none. */
    public Set<Role> certified() {
        return certificate.roles();
    }

    /** Returns the identity in the client's certificate; {@link ClientIdentity#NONE} if it presented none. */
    public ClientIdentity certificate() {
        return certificate;
    }

    /** Marks the connection as a client's, or returns false if the connection limit does not allow it. */
    public boolean admit(final AuthenticatedClient client, final int sender, final boolean isHttps) {
        return connections.admit(this, client.share(sender), isHttps ? client : null);
    }

    /** Marks the connection as a standby connection, or returns false if the connection limit is reached. */
    public boolean admitStandby() {
        return connections.admitStandby(this);
    }

    public void certificate(final ClientIdentity identity) {
        certificate = identity;
    }

    public Channel channel() {
        return channel;
    }

    /** Returns the {@link System#nanoTime} at which the connection was accepted. */
    public long acceptedNs() {
        return acceptedNs;
    }
}
