package io.stowage.common.connect;

import io.stowage.client.internal.address.ServerChannel;
import io.stowage.codecs.wire.HostPort;
import io.stowage.codecs.wire.Protocol;
import io.stowage.common.text.ToolException;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.driver.MediaDriverProcess;
import io.stowage.server.tls.TlsEndpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The address of a server or cluster, and how to reach it.
 *
 * @param channel the server's Aeron channel, a {@code cluster:} member list, or a {@code tls:} endpoint list.
 * @param aeronDirectory the directory of the media driver to use; null if there is none to share.
 * @param directory the server's data directory, if it is on this machine.
 */
public record Target(String channel, @Nullable String aeronDirectory, String name, Path directory) {
    private static final String IPC = "ipc";
    private static final Pattern AERON_ENDPOINT = Pattern.compile("[?|]endpoint=([^|]+)");

    /**
     * Returns the channel on which the server accepts datagrams from chunks; null if there is none, as for IPC, TLS, or
     * members without datagram ports.
     */
    @Nullable
    String datagramChannel() {
        if (ServerChannel.isCluster(channel)) {
            final String members = MemberEndpoints.parse(channel.substring(channel.indexOf(':') + 1))
                    .datagramChannel();
            return members.isEmpty() ? null : members;
        }
        final String prefix = "aeron:udp?endpoint=";
        if (!channel.startsWith(prefix) || channel.indexOf('|') >= 0) {
            return null;
        }
        try {
            final HostPort server = HostPort.parseLenient(channel.substring(prefix.length()));
            final int port = Protocol.nextPort(server.port());
            return port > HostPort.MAX_PORT ? null : "datagram:" + new HostPort(server.host(), port);
        } catch (final IllegalArgumentException noEndpoint) {
            return null;
        }
    }

    /** Returns whether a server address has the prefix {@code https://} or {@code tls:}. */
    public static boolean isTls(final String spec) {
        // "tls:PORT" is a host named tls, not the prefix.
        return spec.strip().matches("(?is)https://.*|tls:(?!\\d+$).*");
    }

    /**
     * Parses the TLS endpoint of a server, or the list of those of a cluster's members.
     *
     * @param directory the server's data directory, if it is on this machine.
     */
    public static Target tls(final String spec, final Path directory) {
        if (ServerChannel.isCluster(spec) || spec.equals(IPC) || spec.startsWith("aeron:")) {
            throw new ToolException(
                    "'" + spec
                            + "' is not a TLS endpoint; give the tls.endpoint of the server, or those of all members, as in --connect host0,host1,host2");
        }
        final String endpoints = Arrays.stream(
                        spec.strip().replaceFirst("(?i)^tls:", "").split("\\s*[,;\\s]\\s*"))
                .map(endpoint -> TlsEndpoint.parse(endpoint).toString())
                .collect(Collectors.joining(","));
        return new Target("tls:" + endpoints, null, endpoints, directory);
    }

    /** Returns the host of the server, or those of the members; none for shared memory. */
    List<String> hosts() {
        if (ServerChannel.isTls(channel)) {
            return Arrays.stream(name.split(","))
                    .map(endpoint -> TlsEndpoint.parse(endpoint).host())
                    .toList();
        }
        if (ServerChannel.isCluster(channel)) {
            return udpEndpoints(channel).stream().map(HostPort::host).toList();
        }
        final Matcher endpoint = AERON_ENDPOINT.matcher(channel);
        return endpoint.find() ? List.of(HostPort.beforePort(endpoint.group(1))) : List.of();
    }

    /**
     * Resolves a user-supplied server address. If it is empty, uses the data directory's running server, or else
     * localhost on the default port.
     */
    public static Target choose(final String spec, final Path directory, final String aeronDirectory) {
        final boolean isLocal = isIpc(spec);
        if (isLocal || spec.isEmpty()) {
            if (MediaDriverProcess.isAlive(aeronDirectory)) {
                return new Target(Protocol.IPC_CHANNEL, aeronDirectory, "the server of " + directory, directory);
            }
            if (isLocal) {
                throw new NoAnswerException(
                        "no server runs on " + directory + "; start one with 'stowage up' or 'stowage serve'");
            }
        }
        if (ServerChannel.isCluster(spec)) {
            ServerChannel.check(spec);
            return new Target(spec, null, spec, directory);
        }
        return udp(spec.isEmpty() ? "localhost:" + Protocol.DEFAULT_PORT : spec, spec.isEmpty(), directory);
    }

    public static Target udp(final String spec, final boolean isDefault, final Path directory) {
        if (spec.startsWith("aeron:")) {
            return new Target(spec, null, spec, directory);
        }
        final HostPort server = server(spec);
        final String endpoint = server.toString();
        if (isUnusedLocalPort(server.host(), server.port())) {
            throw new NoAnswerException(
                    isDefault
                            ? "no server runs on " + directory + " or listens on " + endpoint
                                    + "; start one with 'stowage up', or name one with --connect HOST:PORT"
                            : TlsProbe.errorMessage(List.of(server))
                                    .orElse("no server listens on " + endpoint + "; start it, or check host and port"));
        }
        return new Target("aeron:udp?endpoint=" + endpoint, null, endpoint, directory);
    }

    private static HostPort server(final String spec) {
        if (spec.contains(",")) {
            throw notAServer(spec, "is a list, which needs --tls if these are TLS listeners");
        }
        try {
            return HostPort.hasPort(spec) ? HostPort.parse(spec) : HostPort.parse(spec, Protocol.DEFAULT_PORT);
        } catch (final IllegalArgumentException e) {
            throw notAServer(spec, String.valueOf(e.getMessage()));
        }
    }

    private static ToolException notAServer(final String spec, final String cause) {
        return new ToolException("'" + spec + "' is not a server: it " + cause
                + "; write ipc, HOST:PORT as in localhost:" + Protocol.DEFAULT_PORT
                + ", or the members of a cluster as in cluster:0=host0:5710,1=host1:5710,2=host2:5710");
    }

    /** Returns the UDP endpoints of a target given as HOST:PORT or as a member list; otherwise an empty list. */
    List<HostPort> udpEndpoints() {
        return udpEndpoints(channel.equals("aeron:udp?endpoint=" + name) ? name : channel);
    }

    /** The same, for an address as the user gave it. */
    static List<HostPort> udpEndpoints(final String spec) {
        if (ServerChannel.isCluster(spec)) {
            return MemberEndpoints.parse(spec.substring(spec.indexOf(':') + 1)).members().stream()
                    .map(member -> HostPort.parse(member.ingress()))
                    .toList();
        }
        return isIpc(spec) || isTls(spec) || spec.startsWith("aeron:") ? List.of() : List.of(server(spec));
    }

    /** Returns whether a server address means the local server's shared memory. */
    public static boolean isIpc(final String spec) {
        return spec.equals(IPC) || spec.equals(Protocol.IPC_CHANNEL);
    }

    /**
     * Returns true if the address is local and its UDP port can be bound, which proves that no server listens there.
     * Returns false for remote hosts.
     */
    private static boolean isUnusedLocalPort(final String host, final int port) {
        final InetSocketAddress address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new ToolException("there is no host '" + host + "'; check the name, or use an address");
        }
        try {
            if (!isLocalAddress(address.getAddress())) {
                return false;
            }
            try (DatagramChannel channel = DatagramChannel.open()) {
                channel.bind(address);
                return true;
            }
        } catch (final IOException inUse) {
            return false;
        }
    }

    private static boolean isLocalAddress(final InetAddress address) throws IOException {
        return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    }
}
