package io.stowage.codecs.wire;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the text of an IP address and the two 64-bit words of the schema's {@code IpAddress}. Never uses
 * DNS.
 */
public final class IpAddresses {
    private static final long IPV4_PREFIX = 0xFFFFL << 32;

    private static final int IPV4_MULTICAST = 224;
    private static final int IPV6_MULTICAST = 0xFF;

    private IpAddresses() {}

    /** An IP address as the schema encodes it: the upper and lower 64 bits of its IPv6 form. */
    public record Words(long high, long low) {}

    /**
     * Parses an IP address.
     *
     * @param text IPv4 in dotted decimal, or IPv6; never a host name.
     * @return its two words, with IPv4 mapped into {@code ::ffff:0:0/96}.
     * @throws IllegalArgumentException if the text is not an IP address.
     */
    public static Words parse(final String text) {
        // Reject legacy abbreviations such as 10.1 for 10.0.0.1, which are usually typing errors.
        if (text.indexOf(':') < 0 && text.chars().filter(c -> c == '.').count() != 3) {
            throw notAnAddress(text);
        }
        final InetAddress address = literal(text);
        if (address == null) {
            throw notAnAddress(text);
        }
        final byte[] bytes = address.getAddress();
        if (address instanceof Inet4Address) {
            return new Words(
                    0,
                    IPV4_PREFIX | Integer.toUnsignedLong(ByteBuffer.wrap(bytes).getInt()));
        }
        final ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new Words(buffer.getLong(), buffer.getLong());
    }

    /** Returns a literal address, or null if the text is anything else, such as a host name. */
    public static @Nullable InetAddress literal(final String text) {
        // Connecting clients ask in every poll, and the JDK builds two exceptions for a host name.
        if (text.indexOf(':') < 0 && !text.isEmpty() && !Character.isDigit(text.charAt(0))) {
            return null;
        }
        try {
            return InetAddress.ofLiteral(text);
        } catch (final IllegalArgumentException _) {
            return null;
        }
    }

    private static IllegalArgumentException notAnAddress(final String text) {
        return new IllegalArgumentException("'" + text + "' is not an IP address; write it like 10.0.0.1 or fd00::1");
    }

    /** Formats an IP address, using dotted decimal for a mapped IPv4 address. */
    public static String format(final long high, final long low) {
        final byte[] bytes = isIpv4(high, low)
                ? ByteBuffer.allocate(4).putInt((int) low).array()
                : ByteBuffer.allocate(16).putLong(high).putLong(low).array();
        try {
            return InetAddress.getByAddress(bytes).getHostAddress();
        } catch (final UnknownHostException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns whether the words hold a mapped IPv4 address. */
    public static boolean isIpv4(final long high, final long low) {
        return high == 0 && (low & 0xFFFF_FFFF_0000_0000L) == IPV4_PREFIX;
    }

    /**
     * Returns whether an address can identify a single host.
     *
     * @return false for wildcard addresses such as {@code 0.0.0.0}, and for multicast addresses and the IPv4 addresses
     *     above them, including {@code 255.255.255.255}.
     */
    public static boolean isHost(final long high, final long low) {
        if (isIpv4(high, low)) {
            final int first = (int) low >>> 24;
            return first > 0 && first < IPV4_MULTICAST;
        }
        return (high | low) != 0 && high >>> 56 != IPV6_MULTICAST;
    }

    /** Returns whether a port number is in the range 1 to 65,535. */
    public static boolean isPort(final int port) {
        return port > 0 && port <= HostPort.MAX_PORT;
    }

    /**
     * Returns the port after checking that it fits a message's two-byte field, which would otherwise truncate it.
     *
     * @throws IllegalArgumentException if it is below 0 or above 65,535.
     */
    public static int port(final int port) {
        if (port < 0 || port > HostPort.MAX_PORT) {
            throw new IllegalArgumentException(port + " is not a valid port; ports are from 1 to " + HostPort.MAX_PORT);
        }
        return port;
    }
}
