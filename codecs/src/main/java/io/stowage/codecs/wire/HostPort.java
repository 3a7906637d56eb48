package io.stowage.codecs.wire;

/**
 * An endpoint as people write it: {@code host:5707}, {@code 10.0.0.1:5707} or {@code [fd00::1]:5707}. Blanks around the host and the port are
 * ignored, and no name is looked up.
 *
 * <p>The parsers throw an {@link IllegalArgumentException} whose message continues a sentence about the text, as in "has no port".
 *
 * @param host name or address, without brackets.
 */
public record HostPort(String host, int port) {
    public static final int MAX_PORT = 65_535;

    /** Reads an endpoint to connect to: a host name, an IPv4 address or an IPv6 address in brackets, and a port from 1. */
    public static HostPort parse(final String text) {
        final int colon = requirePort(text);
        final int port = port(text.substring(colon + 1), 1);
        final String written = text.substring(0, colon).strip();
        final String host = host(written);
        if (!isBracketed(written) && !isName(host)) {
            throw new IllegalArgumentException(
                    "has a host that is neither a name nor an address (write IPv6 in brackets)");
        }
        return new HostPort(host, port);
    }

    /** Reads HOST or HOST:PORT, with a port from 0. An IPv6 address without brackets has no port. The host is left to the resolver to judge. */
    public static HostPort parse(final String text, final int defaultPort) {
        return hasPort(text) ? parseLenient(text) : new HostPort(host(text.strip()), defaultPort);
    }

    /** Reads what is known to end in a port, from 0, so that IPv6 needs no brackets. The host is left to the resolver to judge. */
    public static HostPort parseLenient(final String text) {
        final int colon = requirePort(text);
        final int port = port(text.substring(colon + 1), 0);
        return new HostPort(host(text.substring(0, colon).strip()), port);
    }

    /** Whether a port follows the host, valid or not. The last group of an IPv6 address without brackets is none. */
    public static boolean hasPort(final String text) {
        final int colon = separator(text);
        return colon >= 0 && (text.indexOf(':') == colon || text.strip().startsWith("["));
    }

    /** What is written before the port, without checking either; empty where there is no port. */
    public static String beforePort(final String text) {
        return text.substring(0, Math.max(0, separator(text))).strip();
    }

    /** A host as it is written before a port: IPv6 in brackets. */
    public static String bracketed(final String host) {
        return host.indexOf(':') < 0 || host.startsWith("[") ? host : '[' + host + ']';
    }

    /** A host as a resolver takes it. */
    public static String unbracketed(final String host) {
        return isBracketed(host) ? host.substring(1, host.length() - 1) : host;
    }

    /** As it is parsed. */
    @Override
    public String toString() {
        return bracketed(host) + ':' + port;
    }

    /** The index of the last colon, unless it is within brackets; else -1. */
    private static int separator(final String text) {
        final int colon = text.lastIndexOf(':');
        return colon > text.lastIndexOf(']') ? colon : -1;
    }

    private static int requirePort(final String text) {
        final int colon = separator(text);
        if (colon < 0 || text.substring(colon + 1).isBlank()) {
            throw new IllegalArgumentException("has no port");
        }
        return colon;
    }

    private static int port(final String text, final int lowest) {
        try {
            final int port = Integer.parseInt(text.strip());
            if (port >= lowest && port <= MAX_PORT) {
                return port;
            }
        } catch (final NumberFormatException notANumber) {
            // Reported below, like a number that is out of range.
        }
        throw new IllegalArgumentException("has a port that is not a number from " + lowest + " to " + MAX_PORT);
    }

    private static String host(final String written) {
        final String host = unbracketed(written).strip();
        if (host.isEmpty()) {
            throw new IllegalArgumentException("has no host");
        }
        if (host.indexOf('[') >= 0 || host.indexOf(']') >= 0) {
            throw new IllegalArgumentException("has brackets that do not enclose its host");
        }
        return host;
    }

    private static boolean isBracketed(final String host) {
        return host.startsWith("[") && host.endsWith("]");
    }

    private static boolean isName(final String host) {
        return host.codePoints().allMatch(c -> Character.isLetterOrDigit(c) || c == '.' || c == '-' || c == '_');
    }
}
