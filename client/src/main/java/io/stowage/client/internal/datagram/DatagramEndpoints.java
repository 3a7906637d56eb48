package io.stowage.client.internal.datagram;

import io.stowage.client.internal.address.EndpointChannel;
import io.stowage.client.internal.address.Lookup;
import io.stowage.client.internal.address.NameCache;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * The UDP endpoints to which a chunk sends its connect request: that of a single server, or those of all members. Each
 * endpoint gets the request as soon as its host name is resolved.
 */
final class DatagramEndpoints {
    private static final class Endpoint {
        final InetSocketAddress name;

        /** The address look-up that a pending request waits for, or null if no request is pending. */
        @Nullable
        Future<InetSocketAddress> lookup;

        /** The address to which the last request was sent. */
        @Nullable
        InetSocketAddress address;

        /** Why the last request could not be sent, or null if it was sent. */
        @Nullable
        String sendError;

        Endpoint(final InetSocketAddress name) {
            this.name = name;
        }
    }

    private final List<Endpoint> endpoints;
    private final @Nullable InetSocketAddress excluded;

    /** Parses the channel. Nothing is sent to an endpoint that resolves to {@code excluded}. */
    DatagramEndpoints(final String channel, final @Nullable InetSocketAddress excluded) {
        this.excluded = excluded;
        endpoints = EndpointChannel.DATAGRAM.parse(channel).stream()
                .map(Endpoint::new)
                .toList();
    }

    int count() {
        return endpoints.size();
    }

    /** Schedules a request to every endpoint and starts resolving its address. */
    void scheduleRequests() {
        for (final Endpoint endpoint : endpoints) {
            if (endpoint.lookup == null) {
                endpoint.lookup = NameCache.shared().lookUp(endpoint.name);
            }
        }
    }

    /** Sends the request to each scheduled endpoint whose address is resolved. Returns true if any was sent. */
    boolean send(final DatagramChannel channel, final ByteBuffer request) {
        boolean isSent = false;
        for (final Endpoint endpoint : endpoints) {
            final InetSocketAddress address = endpoint.lookup == null ? null : Lookup.poll(endpoint.lookup);
            if (address != null) {
                endpoint.lookup = null;
                endpoint.sendError =
                        address.equals(excluded) ? "the leader is unresponsive" : trySend(channel, request, address);
                if (endpoint.sendError == null) {
                    endpoint.address = address;
                    isSent = true;
                }
            }
        }
        return isSent;
    }

    /**
     * Returns whether {@code from} matches the address to which the latest request for some endpoint was sent. A
     * wildcard destination matches any host with the same port.
     */
    boolean wasSentTo(final InetSocketAddress from) {
        for (final Endpoint endpoint : endpoints) {
            final InetSocketAddress destination = endpoint.address;
            if (destination != null
                    && destination.getPort() == from.getPort()
                    && (destination.getAddress().isAnyLocalAddress()
                            || destination.getAddress().equals(from.getAddress()))) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether any pending request is waiting for a DNS look-up. */
    boolean awaitsNameService() {
        return endpoints.stream()
                .anyMatch(
                        endpoint -> endpoint.lookup != null && Lookup.needsNameService(endpoint.name.getHostString()));
    }

    /** Returns whether the last send failed for every endpoint. */
    boolean haveAllFailed() {
        for (final Endpoint endpoint : endpoints) {
            if (endpoint.sendError == null) {
                return false;
            }
        }
        return true;
    }

    /** Returns the send errors in parentheses, to append to a message, or an empty string if there are none. */
    String sendErrorText() {
        final List<String> texts = endpoints.stream()
                .filter(endpoint -> endpoint.sendError != null)
                .map(endpoint -> String.valueOf(endpoint.sendError))
                .distinct()
                .toList();
        return texts.isEmpty() ? "" : " (" + String.join("; ", texts) + ")";
    }

    private static @Nullable String trySend(
            final DatagramChannel channel, final ByteBuffer request, final InetSocketAddress to) {
        if (to.isUnresolved()) {
            return "there is no host " + to.getHostString();
        }
        try {
            channel.send(request.rewind(), to);
            return null;
        } catch (final IOException e) {
            return String.valueOf(e.getMessage());
        } catch (final UnsupportedAddressTypeException noIpv6) {
            return "this JVM has no IPv6 for " + to.getHostString();
        }
    }
}
