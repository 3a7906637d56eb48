package io.stowage.client.internal.address;

import io.stowage.client.StowageException;
import io.stowage.codecs.wire.HostPort;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;

/**
 * The non-Aeron channel schemes, {@code datagram:} and {@code tls:}. Such a channel gives the host and port of a single
 * server, or a comma-separated list for all members of a cluster.
 */
@SuppressWarnings("doclint:missing")
public enum EndpointChannel {
    DATAGRAM("datagram:", "host:5708", "datagrams"),
    TLS("tls:", "host:5709", "TLS");

    private final String prefix;
    private final String example;
    private final String protocolName;

    EndpointChannel(final String prefix, final String example, final String protocolName) {
        this.prefix = prefix;
        this.example = example;
        this.protocolName = protocolName;
    }

    /** Returns whether a channel starts with this scheme's prefix. Does not validate the rest. */
    public boolean matches(final String channel) {
        return channel.startsWith(prefix);
    }

    /**
     * Parses a channel into unresolved addresses, without any DNS look-up.
     *
     * @throws StowageException if the channel is malformed.
     */
    public List<InetSocketAddress> parse(final String channel) {
        return Arrays.stream(channel.substring(prefix.length()).split(",", -1))
                .map(endpoint -> address(channel, endpoint.strip()))
                .toList();
    }

    private InetSocketAddress address(final String channel, final String endpoint) {
        try {
            final HostPort parsed = HostPort.parse(endpoint);
            return InetSocketAddress.createUnresolved(parsed.host(), parsed.port());
        } catch (final IllegalArgumentException e) {
            throw new StowageException("'" + channel + "' is not a valid channel for " + protocolName + ": '"
                    + endpoint + "' " + e.getMessage() + "; write " + prefix + example
                    + ", or all members of a cluster with commas between them");
        }
    }
}
