package io.stowage.client.internal.address;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.stowage.client.StowageException;
import io.stowage.codecs.wire.HostPort;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Finds the channel on which replies can reach this client. */
@SuppressWarnings("doclint:missing")
public final class ResponseChannel {
    /** How long a result is reused. Repeating a look-up is cheap, because the JVM has its own cache. */
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(1);

    private static final Map<String, SharedLookup> LOOKUPS = new ConcurrentHashMap<>();

    private record SharedLookup(Future<String> result, long startedNs) {
        boolean isCurrent() {
            return !result.isDone() || System.nanoTime() - startedNs < FRESH_NS;
        }
    }

    private ResponseChannel() {}

    /**
     * Runs {@link #forIngress} in the background. All clients in a process share each look-up and its result, so ten
     * thousand clients cause no more look-ups than one.
     */
    public static Future<String> lookUp(final String ingressChannel) {
        return LOOKUPS.compute(
                        ingressChannel,
                        (same, last) -> last != null && last.isCurrent()
                                ? last
                                : new SharedLookup(
                                        CompletableFuture.supplyAsync(() -> forIngress(ingressChannel), Lookup.THREADS),
                                        System.nanoTime()))
                .result();
    }

    /**
     * Returns the channel to subscribe to for replies: IPC for an IPC ingress, otherwise an ephemeral UDP port on the
     * local address that routes to the server.
     */
    public static String forIngress(final String ingressChannel) {
        if (ClusterMembers.matches(ingressChannel)) {
            return forCluster(ingressChannel);
        }
        final ChannelUri uri = ChannelUri.parse(ingressChannel);
        if (uri.isIpc()) {
            return CommonContext.IPC_CHANNEL;
        }
        final String endpoint = uri.get(CommonContext.ENDPOINT_PARAM_NAME);
        if (endpoint == null) {
            throw new StowageException("the channel '" + ingressChannel
                    + "' names no endpoint; write it like aeron:udp?endpoint=10.0.0.1:5707");
        }
        final HostPort server;
        try {
            server = HostPort.parseLenient(endpoint);
        } catch (final IllegalArgumentException e) {
            throw new StowageException("the channel '" + ingressChannel + "' " + e.getMessage()
                    + "; write it like aeron:udp?endpoint=10.0.0.1:5707");
        }
        return localChannelFor(serverAddress(server.host(), server.port()));
    }

    /** Returns whether {@link #forIngress} may block on a DNS look-up. */
    public static boolean needsNameService(final String ingressChannel) {
        if (ClusterMembers.matches(ingressChannel)) {
            return ClusterMembers.parse(ingressChannel).members().stream()
                    .anyMatch(member -> Lookup.needsNameService(HostPort.unbracketed(member.host())));
        }
        final String endpoint = ChannelUri.parse(ingressChannel).get(CommonContext.ENDPOINT_PARAM_NAME, "");
        try {
            return Lookup.needsNameService(HostPort.parseLenient(endpoint).host());
        } catch (final IllegalArgumentException noEndpoint) {
            return false;
        }
    }

    /**
     * Returns the one channel on which all members reply. It uses the route to the first member whose name resolves,
     * because any member may be missing from DNS.
     */
    private static String forCluster(final String channel) {
        final List<ClusterMembers.Member> members =
                ClusterMembers.parse(channel).members();
        // All look-ups start now and run in parallel: the media driver needs every name next.
        members.forEach(member -> NameCache.shared().address(member.host(), 0));
        for (final ClusterMembers.Member member : members) {
            final InetSocketAddress address = NameCache.shared().socketAddress(member.host(), member.port());
            if (!address.isUnresolved()) {
                return localChannelFor(address);
            }
        }
        throw new StowageException("no host name of '" + channel + "' can be resolved; check them, or use addresses");
    }

    private static InetSocketAddress serverAddress(final String host, final int port) {
        final InetSocketAddress server = NameCache.shared().socketAddress(host, port);
        if (server.isUnresolved()) {
            throw new StowageException("the host name '" + host + "' cannot be resolved; check it, or use an address");
        }
        return server;
    }

    /**
     * Returns a UDP channel on the local address that routes to the server. Connecting a datagram socket sends nothing;
     * it only consults the routing table.
     */
    private static String localChannelFor(final InetSocketAddress server) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(server);
            final String address = socket.getLocalAddress().getHostAddress();
            return CommonContext.UDP_CHANNEL + "?endpoint=" + new HostPort(address, 0);
        } catch (final SocketException noRoute) {
            throw new StowageException("no route to " + server.getHostString() + ":" + server.getPort() + " ("
                    + noRoute.getMessage() + "); check the address, or set a responseChannel");
        }
    }
}
