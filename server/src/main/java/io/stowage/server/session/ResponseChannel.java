package io.stowage.server.session;

import io.aeron.ChannelUri;
import io.stowage.codecs.wire.HostPort;
import io.stowage.server.config.HostLiterals;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * A client's response channel, restricted to {@code aeron:ipc}, or {@code aeron:udp?endpoint=address:port} with a
 * literal address. All other parameters are dropped, so that an unauthenticated client cannot choose buffer sizes or
 * trigger DNS lookups.
 *
 * @param uri the channel to open, without a term length.
 * @param host the endpoint's address, or an empty string for IPC.
 * @param loopback whether the channel stays on this machine.
 */
public record ResponseChannel(String uri, String host, boolean loopback) {
    /** The maximum length of a requested channel URI, in bytes. */
    public static final int MAX_LENGTH = 256;

    private static final String IPC_MEDIA = "ipc";
    private static final String UDP_MEDIA = "udp";
    private static final String ENDPOINT = "endpoint";

    /** Parses a channel URI, or returns null if it is invalid or not allowed. */
    public static @Nullable ResponseChannel parse(final String text) {
        final ChannelUri uri;
        try {
            uri = ChannelUri.parse(text);
        } catch (final IllegalArgumentException notAChannel) {
            return null;
        }
        if (!uri.prefix().isEmpty()) {
            return null;
        }
        if (IPC_MEDIA.equals(uri.media())) {
            return new ResponseChannel("aeron:ipc", "", true);
        }
        final String endpoint = uri.get(ENDPOINT);
        if (!UDP_MEDIA.equals(uri.media()) || endpoint == null) {
            return null;
        }
        final HostPort target;
        try {
            target = HostPort.parseLenient(endpoint);
        } catch (final IllegalArgumentException notAnEndpoint) {
            return null;
        }
        final String host = HostPort.bracketed(target.host());
        final @Nullable InetAddress address = HostLiterals.addressOf(host);
        if (target.port() == 0 || address == null || address.isAnyLocalAddress() || address.isMulticastAddress()) {
            return null;
        }
        return new ResponseChannel("aeron:udp?endpoint=" + target, host, address.isLoopbackAddress());
    }

    /** Returns the channel URI with the given Aeron term buffer length, in bytes. */
    public String withTermLength(final int termBufferLength) {
        return uri + (host.isEmpty() ? '?' : '|') + "term-length=" + termBufferLength;
    }

    /** Returns whether replies would go to the given literal address. */
    boolean isAt(final String literal) {
        final InetAddress address = HostLiterals.addressOf(literal);
        return address != null && address.equals(HostLiterals.addressOf(host));
    }
}
