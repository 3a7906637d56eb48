package io.stowage.codecs.wire;

/**
 * A host and port, parsed from text such as {@code host:5707}, {@code 10.0.0.1:5707} or {@code [fd00::1]:5707}.
 * Whitespace around the host and port is ignored, and no name is resolved.
 *
 * <p>The parsers throw an {@link IllegalArgumentException} whose message, such as "has no port", is meant to be
 * appended to the quoted input.
 *
 * @param host a name or an address, without brackets.
 */
public record HostPort(String host, int port) {
    public static final int MAX_PORT = 65_535;

    /**
     * Parses an endpoint to connect to: a host name, an IPv4 address or a bracketed IPv6 address, and a port from 1 to
     * 65,535.
     */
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

    /**
     * Parses HOST or HOST:PORT; port 0 is allowed. An IPv6 address without brackets is taken to have no port. The
     * host's syntax is left for the resolver to check.
     */
    public static HostPort parse(final String text, final int defaultPort) {
        return hasPort(text) ? parseLenient(text) : new HostPort(host(text.strip()), defaultPort);
    }

    /**
     * Parses text that must end in a port, so an IPv6 address needs no brackets; port 0 is allowed. The host's syntax
     * is left for the resolver to check.
     */
    public static HostPort parseLenient(final String text) {
        final int colon = requirePort(text);
        final int port = port(text.substring(colon + 1), 0);
        return new HostPort(host(text.substring(0, colon).strip()), port);
    }

    /**
     * Returns whether the text has a port part, valid or not. The last group of an IPv6 address without brackets does
     * not count as a port.
     */
    public static boolean hasPort(final String text) {
        final int colon = separator(text);
        return colon >= 0 && (text.indexOf(':') == colon || text.strip().startsWith("["));
    }

    /**
     * Returns the trimmed text before the last colon outside brackets, without validating it; empty if there is no such
     * colon.
     */
    public static String beforePort(final String text) {
        return text.substring(0, Math.max(0, separator(text))).strip();
    }

    /** Encloses an IPv6 address in brackets, so that a port can follow it. Returns any other host unchanged. */
    public static String bracketed(final String host) {
        return host.indexOf(':') < 0 || host.startsWith("[") ? host : '[' + host + ']';
    }

    /** Removes any enclosing brackets from a host, for passing it to a resolver. */
    public static String unbracketed(final String host) {
        return isBracketed(host) ? host.substring(1, host.length() - 1) : host;
    }

    /** Returns {@code host:port}, with an IPv6 address in brackets. */
    @Override
    public String toString() {
        return bracketed(host) + ':' + port;
    }

    /** Returns the index of the last colon, or -1 if there is none or it is inside brackets. */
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
