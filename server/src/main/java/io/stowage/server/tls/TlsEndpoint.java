package io.stowage.server.tls;

import io.stowage.client.internal.address.NameCache;
import io.stowage.codecs.wire.HostPort;
import io.stowage.codecs.wire.Protocol;
import io.stowage.server.lifecycle.ServerException;
import java.net.InetSocketAddress;
import java.util.regex.Pattern;

/**
 * The host and port of a TLS listener.
 *
 * @param host a name or address, without brackets.
 * @param port the port, or 0 for any free port.
 */
public record TlsEndpoint(String host, int port) {
    /** Matches a scheme prefix or a trailing slash. In {@code tls:PORT}, "tls" is a host name rather than a scheme. */
    private static final Pattern SCHEME_OR_SLASH = Pattern.compile("(?i)^(?:https://|tls:(?=.*[]:.]))|/$");

    private static final Pattern NO_HOST = Pattern.compile("(:[^:]*)?");
    private static final Pattern HOST = Pattern.compile("[^\\s:/]+|[0-9a-fA-F:.]+(%.+)?");

    /**
     * Parses {@code HOST} or {@code HOST:PORT}, ignoring a scheme and a trailing slash. An empty host means all
     * addresses.
     *
     * @throws ServerException if the text is malformed.
     */
    public static TlsEndpoint parse(final String input) {
        final String text = SCHEME_OR_SLASH.matcher(input.strip()).replaceAll("");
        final HostPort endpoint;
        try {
            endpoint = HostPort.parse(
                    NO_HOST.matcher(text).matches() ? "0.0.0.0" + text : text, Protocol.DEFAULT_TLS_PORT);
        } catch (final IllegalArgumentException e) {
            throw malformed(input, String.valueOf(e.getMessage()));
        }
        if (input.strip().matches("\\d+") || !HOST.matcher(endpoint.host()).matches()) {
            throw malformed(input, "has a host that is neither a name nor an address");
        }
        return new TlsEndpoint(endpoint.host(), endpoint.port());
    }

    private static ServerException malformed(final String input, final String cause) {
        return new ServerException("'" + input + "' is not an endpoint for TLS: it " + cause
                + "; write HOST or HOST:PORT, as in stowage1.example.org:" + Protocol.DEFAULT_TLS_PORT + " or [::1]:"
                + Protocol.DEFAULT_TLS_PORT);
    }

    /**
     * Resolves the host name.
     *
     * @throws ServerException if it does not resolve.
     */
    public InetSocketAddress address() {
        final InetSocketAddress address = NameCache.shared().socketAddress(host, port);
        if (address.isUnresolved()) {
            throw new ServerException(
                    "cannot listen for TLS on '" + host + "': there is no such host; use an address of this machine");
        }
        return address;
    }

    @Override
    public String toString() {
        return new HostPort(host, port).toString();
    }
}
