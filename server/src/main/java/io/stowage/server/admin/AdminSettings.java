package io.stowage.server.admin;

import io.stowage.client.internal.address.NameCache;
import io.stowage.server.http.Route;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The settings of a host's admin HTTP listener.
 *
 * @param host the name or address to listen on, without brackets.
 * @param port the port, or 0 for any free port.
 * @param version the program version to report.
 * @param hostNames the host names under which additional pages are served, besides {@code host}, {@code localhost} and
 *     IP addresses.
 * @param pages creates additional pages, keyed by path; a page at {@code /} is served only to browsers.
 */
public record AdminSettings(
        String host, int port, String version, List<String> hostNames, Function<HostView, Map<String, Route>> pages) {
    /** Creates settings without additional pages. */
    public AdminSettings(final String host, final int port, final String version) {
        this(host, port, version, List.of(), view -> Map.of());
    }

    public AdminSettings withHostNames(final List<String> names) {
        return new AdminSettings(host, port, version, List.copyOf(names), pages);
    }

    /** Returns a copy whose additional HTTP pages are created by {@code further}, replacing any set before. */
    public AdminSettings withPages(final Function<HostView, Map<String, Route>> further) {
        return new AdminSettings(host, port, version, hostNames, further);
    }

    InetSocketAddress address() {
        return NameCache.shared().socketAddress(host, port);
    }

    @Override
    public String toString() {
        return "AdminSettings[host=" + host + ", port=" + port + ", hostNames=" + hostNames + ']';
    }
}
