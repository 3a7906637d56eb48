package io.stowage.server.config;

import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/** Recognises the hosts that need no lookup: literal addresses and {@code localhost}. */
public final class HostLiterals {
    private static final String LOCALHOST = "localhost";

    private HostLiterals() {}

    /** Returns whether the text is a literal loopback address or {@code localhost}. */
    public static boolean isLoopback(final String host) {
        final InetAddress address = addressOf(host);
        return address != null && address.isLoopbackAddress();
    }

    /** Returns whether a host is a literal, with or without brackets, rather than a name that could resolve elsewhere. */
    static boolean isAddress(final String host) {
        return host.startsWith("[") || addressOf(host) != null;
    }

    /** Returns the address of a literal, or null for any other text. */
    public static @Nullable InetAddress addressOf(final String host) {
        if (LOCALHOST.equals(host)) {
            return InetAddress.getLoopbackAddress();
        }
        try {
            return InetAddress.ofLiteral(host);
        } catch (final IllegalArgumentException notAnAddress) {
            return null;
        }
    }
}
