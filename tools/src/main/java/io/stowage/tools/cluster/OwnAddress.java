package io.stowage.tools.cluster;

import io.stowage.codecs.wire.HostPort;
import io.stowage.common.text.ToolException;
import io.stowage.server.config.MemberEndpoints;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.List;

/** Finds the local address at which cluster members can reach this machine. */
final class OwnAddress {
    private OwnAddress() {}

    /**
     * Returns the local address on the route to the first member whose host name resolves. It connects a datagram
     * socket, which sends no packet.
     */
    static String onRouteTo(final List<MemberEndpoints.Member> members) {
        for (final MemberEndpoints.Member member : members) {
            final InetSocketAddress address = new InetSocketAddress(member.host(), member.port());
            if (!address.isUnresolved()) {
                try (DatagramSocket socket = new DatagramSocket()) {
                    socket.connect(address);
                    return bracketed(socket.getLocalAddress());
                } catch (final SocketException noRoute) {
                    throw new ToolException(
                            "no route to " + member.ingress() + " (" + noRoute.getMessage()
                                    + "); use --host to give a local address that the members can reach",
                            noRoute);
                }
            }
        }
        throw new ToolException("no host name of the members can be resolved; check them, or use addresses");
    }

    private static String bracketed(final InetAddress address) {
        final String text = address.getHostAddress();
        return HostPort.bracketed(text);
    }
}
