package io.stowage.server.driver;

import io.stowage.codecs.wire.HostPort;
import io.stowage.probe.linux.Errno;
import io.stowage.probe.linux.ErrorNumbers;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;

/**
 * The UDP address on which the server listens for clients.
 *
 * @param host a name or address, with IPv6 addresses in brackets.
 * @param port the port, or 0 for any free port.
 */
public record UdpEndpoint(String host, int port) {
    /** The warning that a host logs if it listens on a non-loopback address. */
    public static final String UNENCRYPTED_WARNING =
            "remote clients are authenticated, but Aeron traffic is neither encrypted nor"
                    + " integrity-protected: see docs/operating/security.md";

    public static UdpEndpoint parse(final String text) {
        try {
            final HostPort endpoint = HostPort.parseLenient(text);
            return new UdpEndpoint(HostPort.bracketed(endpoint.host()), endpoint.port());
        } catch (final IllegalArgumentException e) {
            throw new ServerException("'" + text + "' is not an endpoint: it " + e.getMessage()
                    + "; write it like localhost:5707 or [::1]:5707");
        }
    }

    /**
     * Returns the endpoint to bind. Without secrets, a non-loopback address is replaced by loopback with the same port,
     * because remote clients would be refused anyway. With secrets, or if the host does not resolve, returns this
     * endpoint.
     */
    public UdpEndpoint reachableWith(final Secrets secrets) {
        return secrets.isEmpty() && !address().isUnresolved() && !isLoopback()
                ? new UdpEndpoint(address().getAddress() instanceof Inet6Address ? "[::1]" : "127.0.0.1", port)
                : this;
    }

    public String channel() {
        return "aeron:udp?endpoint=" + host + ':' + port;
    }

    public boolean isLoopback() {
        final InetSocketAddress address = address();
        return !address.isUnresolved() && address.getAddress().isLoopbackAddress();
    }

    /**
     * Throws if the host does not resolve or the UDP port cannot be bound. Binds it only briefly, to detect this before
     * the journal replay, which may take minutes.
     */
    public void requireFree() {
        final InetSocketAddress address = address();
        if (address.isUnresolved()) {
            throw new ServerException(
                    "cannot listen on '" + host + "': there is no such host; use an address of this machine");
        }
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.bind(address);
        } catch (final IOException e) {
            throw notFree(e);
        }
    }

    /** Returns whether a bind failed because the port is in use. The media driver reports that only as text. */
    public static boolean isInUse(final Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (ErrorNumbers.isQuotedIn(each.getMessage(), Errno.EADDRINUSE)) {
                return true;
            }
        }
        return ErrorNumbers.is(failure, Errno.EADDRINUSE);
    }

    public ServerException notFree(final Exception cause) {
        final String message = String.valueOf(cause.getMessage());
        if (isInUse(cause)) {
            return new ServerException(
                    "UDP port " + port + " of " + host
                            + " is in use; stop what uses it (another server?), or choose another port. A server at port "
                            + (port - 1)
                            + " takes this one for datagrams, unless its server.datagram-port names another",
                    cause);
        }
        return new ServerException(
                "cannot listen on UDP " + host + ':' + port + " (" + message + "); use an address of this machine",
                cause);
    }

    public InetSocketAddress address() {
        return new InetSocketAddress(HostPort.unbracketed(host), port);
    }
}
