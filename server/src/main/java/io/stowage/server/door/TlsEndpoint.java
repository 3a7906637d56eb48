package io.stowage.server.door;

import io.stowage.codecs.wire.Protocol;
import io.stowage.server.ServerException;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Host and port of a door for TLS.
 *
 * @param host name or address, without brackets.
 * @param port 0: any that is free.
 */
public record TlsEndpoint(String host, int port) {
    private static final Pattern FORM =
            Pattern.compile("(?i)(?:https://|tls:(?=.*[]:.]))?(?:\\[([^]]+)]|([^\\s:/\\[]*))(?::(\\d{1,5}))?/?");
    private static final Pattern BARE_IPV6 = Pattern.compile("[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*");
    private static final int MAX_PORT = 65_535;

    /**
     * Reads HOST or HOST:PORT as people write it; without a host it means all addresses.
     *
     * @throws ServerException if it is neither.
     */
    public static TlsEndpoint parse(final String told) {
        final String text = told.strip();
        if (BARE_IPV6.matcher(text).matches()) {
            return new TlsEndpoint(text, Protocol.DEFAULT_TLS_PORT);
        }
        final Matcher form = FORM.matcher(text.matches("\\d+") ? "not a host" : text);
        final int port = !form.matches()
                ? -1
                : form.group(3) == null ? Protocol.DEFAULT_TLS_PORT : Integer.parseInt(form.group(3));
        if (port < 0 || port > MAX_PORT) {
            throw new ServerException("'" + told + "' is not an endpoint for TLS; write HOST or HOST:PORT, as in"
                    + " stowage1.example.org:" + Protocol.DEFAULT_TLS_PORT + " or [::1]:" + Protocol.DEFAULT_TLS_PORT);
        }
        final String host = form.group(1) == null ? form.group(2) : form.group(1);
        return new TlsEndpoint(host.isEmpty() ? "0.0.0.0" : host, port);
    }

    /**
     * Looks the name up.
     *
     * @throws ServerException if it leads nowhere.
     */
    public InetSocketAddress address() {
        final InetSocketAddress address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new ServerException(
                    "cannot listen for TLS on '" + host + "': there is no such host; use an address of this machine");
        }
        return address;
    }

    @Override
    public String toString() {
        return (host.indexOf(':') < 0 ? host : '[' + host + ']') + ':' + port;
    }
}
