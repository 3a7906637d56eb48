package io.stowage.probe.linux;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * An IP address of a network interface, as reported by rtnetlink.
 *
 * @param linkIndex the interface index
 * @param address an IPv4 or IPv6 address
 * @param prefixLength the length of the network prefix, in bits
 */
public record NetworkAddress(int linkIndex, InetAddress address, int prefixLength) {
    /**
     * Lists all addresses in the calling thread's network namespace.
     *
     * @throws IOException if the call fails or the platform is not supported
     */
    public static List<NetworkAddress> all() throws IOException {
        return parse(RouteDump.of(NetlinkLayout.RTM_GETADDR));
    }

    /**
     * Parses the addresses in an rtnetlink dump.
     *
     * @throws IOException if a message is malformed
     */
    static List<NetworkAddress> parse(final List<NetlinkMessage> messages) throws IOException {
        final List<NetworkAddress> addresses = new ArrayList<>();
        for (final NetlinkMessage message : messages) {
            if (message.type() != NetlinkLayout.RTM_NEWADDR) {
                continue;
            }
            final NetlinkAttributes attributes = message.attributes(AddressLayout.HEADER_BYTES);
            final byte[] local = attributes.bytes(AddressLayout.IFA_LOCAL);
            final byte[] address = local.length > 0 ? local : attributes.bytes(AddressLayout.IFA_ADDRESS);
            addresses.add(new NetworkAddress(
                    message.body().getInt(AddressLayout.IFA_INDEX_OFFSET),
                    InetAddress.getByAddress(address),
                    Byte.toUnsignedInt(message.body().get(AddressLayout.IFA_PREFIXLEN_OFFSET))));
        }
        return addresses;
    }
}
