package io.stowage.server.door;

import io.stowage.client.AddressCache;
import io.stowage.codecs.wire.HostPort;
import io.stowage.codecs.wire.Protocol;
import io.stowage.server.ServerException;
import java.net.InetSocketAddress;
import java.util.regex.Pattern;

/**
 * Host and port of a door for TLS.
 *
 * @param host name or address, without brackets.
 * @param port 0: any that is free.
 */
public record TlsEndpoint(String host, int port) {
    /** A host that is called tls has only its port behind it. */
    private static final Pattern SCHEME_OR_SLASH = Pattern.compile("(?i)^(?:https://|tls:(?=.*[]:.]))|/$");

    private static final Pattern NO_HOST = Pattern.compile("(:[^:]*)?");
    private static final Pattern HOST = Pattern.compile("[^\\s:/]+|[0-9a-fA-F:.]+(%.+)?");

    /**
     * Reads HOST or HOST:PORT as people write it; without a host it means all addresses.
     *
     * @throws ServerException if it is neither.
     */
    public static TlsEndpoint parse(final String told) {
        final String text = SCHEME_OR_SLASH.matcher(told.strip()).replaceAll("");
        final HostPort endpoint;
        try {
            endpoint = HostPort.parse(
                    NO_HOST.matcher(text).matches() ? "0.0.0.0" + text : text, Protocol.DEFAULT_TLS_PORT);
        } catch (final IllegalArgumentException e) {
            throw malformed(told, String.valueOf(e.getMessage()));
        }
        if (told.strip().matches("\\d+") || !HOST.matcher(endpoint.host()).matches()) {
            throw malformed(told, "has a host that is neither a name nor an address");
        }
        return new TlsEndpoint(endpoint.host(), endpoint.port());
    }

    private static ServerException malformed(final String told, final String cause) {
        return new ServerException("'" + told + "' is not an endpoint for TLS: it " + cause
                + "; write HOST or HOST:PORT, as in stowage1.example.org:" + Protocol.DEFAULT_TLS_PORT + " or [::1]:"
                + Protocol.DEFAULT_TLS_PORT);
    }

    /**
     * Looks the name up.
     *
     * @throws ServerException if it leads nowhere.
     */
    public InetSocketAddress address() {
        final InetSocketAddress address = AddressCache.shared().socketAddress(host, port);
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
