package io.stowage.probe.linux;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * An address of a network card, as rtnetlink tells it.
 *
 * @param linkIndex the card's number
 * @param address IPv4 or IPv6
 * @param prefixLength bits of the network
 */
public record NetworkAddress(int linkIndex, InetAddress address, int prefixLength) {
    /**
     * All addresses in the network namespace of the calling thread.
     *
     * @throws IOException if the kernel refuses or this system is not supported
     */
    public static List<NetworkAddress> all() throws IOException {
        return in(RouteDump.of(NetlinkLayout.RTM_GETADDR));
    }

    /**
     * The addresses of an answer.
     *
     * @throws IOException if a length does not fit
     */
    static List<NetworkAddress> in(final List<NetlinkMessage> messages) throws IOException {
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
