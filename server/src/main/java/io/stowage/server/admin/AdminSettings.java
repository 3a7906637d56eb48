package io.stowage.server.admin;

import io.stowage.client.AddressCache;
import io.stowage.server.http.Route;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Where a host tells of itself over HTTP.
 *
 * @param host      name or address to listen on, without brackets.
 * @param port      0: any that is free.
 * @param version   of the program, for who asks.
 * @param hostNames by which further pages may be asked for, besides that host, {@code localhost} and addresses.
 * @param pages     makes further pages, by their paths; one at {@code /} is for browsers.
 */
public record AdminSettings(
        String host, int port, String version, List<String> hostNames, Function<HostView, Map<String, Route>> pages) {
    /** Without further pages. */
    public AdminSettings(final String host, final int port, final String version) {
        this(host, port, version, List.of(), view -> Map.of());
    }

    /** The same with these names. */
    public AdminSettings withHostNames(final List<String> names) {
        return new AdminSettings(host, port, version, List.copyOf(names), pages);
    }

    /** The same with these pages. */
    public AdminSettings withPages(final Function<HostView, Map<String, Route>> further) {
        return new AdminSettings(host, port, version, hostNames, further);
    }

    InetSocketAddress address() {
        return AddressCache.shared().socketAddress(host, port);
    }

    @Override
    public String toString() {
        return "AdminSettings[host=" + host + ", port=" + port + ", hostNames=" + hostNames + ']';
    }
}
