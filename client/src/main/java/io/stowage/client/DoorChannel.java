package io.stowage.client;

import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;

/** The channels that name a door of a server by host and port, or those of all members of a cluster, with commas between them. */
enum DoorChannel {
    DATAGRAM("datagram:", "host:5708", "datagrams"),
    TLS("tls:", "host:5709", "TLS");

    private static final int MAX_PORT = 65_535;

    private final String prefix;
    private final String example;
    private final String what;

    DoorChannel(final String prefix, final String example, final String what) {
        this.prefix = prefix;
        this.example = example;
        this.what = what;
    }

    /** Whether a channel is meant to be one, rightly or not. */
    boolean isMeantBy(final String channel) {
        return channel.startsWith(prefix);
    }

    /**
     * Where it leads. Looks up no name.
     *
     * @throws StowageException where it is none.
     */
    List<InetSocketAddress> parse(final String channel) {
        return Arrays.stream(channel.substring(prefix.length()).split(",", -1))
                .map(endpoint -> address(channel, endpoint.strip()))
                .toList();
    }

    private InetSocketAddress address(final String channel, final String endpoint) {
        final int colon = endpoint.lastIndexOf(':');
        final String host = endpoint.substring(0, Math.max(0, colon));
        final boolean isBracketed = host.startsWith("[") && host.endsWith("]");
        try {
            final int port = Integer.parseInt(endpoint.substring(colon + 1));
            if (!host.isEmpty() && (isBracketed || host.indexOf(':') < 0) && port > 0 && port <= MAX_PORT) {
                return InetSocketAddress.createUnresolved(
                        isBracketed ? host.substring(1, host.length() - 1) : host, port);
            }
        } catch (final NumberFormatException notANumber) {
            throw malformed(channel);
        }
        throw malformed(channel);
    }

    private StowageException malformed(final String channel) {
        return new StowageException("'" + channel + "' does not say where the server takes " + what + "; write "
                + prefix + example + ", or all members of a cluster with commas between them");
    }
}
