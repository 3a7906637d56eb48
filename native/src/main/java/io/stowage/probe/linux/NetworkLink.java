package io.stowage.probe.linux;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * A physical or virtual network interface, as reported by rtnetlink.
 *
 * @param index the interface index, which is not reused while the system runs
 * @param name such as {@code eth0}
 * @param kind the kernel's name for the device type, such as {@code bond}; empty for hardware
 * @param enabled whether it is administratively up
 * @param carrier whether it is up and has carrier
 * @param ready whether it is operational, and not waiting for something such as authentication with the switch
 * @param hardwareAddress as in {@code 02:fc:00:00:00:01}; empty if it has none
 * @param lowerIndex the index of the underlying interface; 0 for none
 * @param masterIndex the index of the bond or bridge to which it belongs; 0 for none
 * @param inBond whether its master is a bond
 * @param activeInBond whether it is an active member of that bond
 * @param received the receive counters
 * @param sent the transmit counters
 */
public record NetworkLink(
        int index,
        String name,
        String kind,
        boolean loopback,
        boolean enabled,
        boolean carrier,
        boolean ready,
        int mtuBytes,
        String hardwareAddress,
        int lowerIndex,
        int masterIndex,
        boolean inBond,
        boolean activeInBond,
        Counters received,
        Counters sent) {
    private static final HexFormat ADDRESS_FORMAT = HexFormat.ofDelimiter(":");

    /**
     * The traffic counters of one direction.
     *
     * @param drops the dropped packets; for receiving, including those that the card dropped before the kernel saw them
     */
    public record Counters(long bytes, long packets, long errors, long drops) {}

    /**
     * Lists all interfaces in the calling thread's network namespace.
     *
     * @throws IOException if the call fails or the platform is not supported
     */
    public static List<NetworkLink> all() throws IOException {
        return parse(RouteDump.of(NetlinkLayout.RTM_GETLINK));
    }

    /**
     * Parses the interfaces in an rtnetlink dump.
     *
     * @throws IOException if a message is malformed
     */
    static List<NetworkLink> parse(final List<NetlinkMessage> messages) throws IOException {
        final List<NetworkLink> links = new ArrayList<>();
        for (final NetlinkMessage message : messages) {
            if (message.type() == NetlinkLayout.RTM_NEWLINK) {
                links.add(of(message.body(), message.attributes(LinkLayout.HEADER_BYTES)));
            }
        }
        return links;
    }

    private static NetworkLink of(final ByteBuffer header, final NetlinkAttributes attributes) throws IOException {
        final int flags = header.getInt(LinkLayout.IFI_FLAGS_OFFSET);
        final NetlinkAttributes info = attributes.nested(LinkLayout.IFLA_LINKINFO);
        final boolean inBond = info.text(LinkLayout.IFLA_INFO_SLAVE_KIND).equals("bond");
        final boolean lowerIsElsewhere =
                attributes.value(LinkLayout.IFLA_LINK_NETNSID, 0).isPresent();
        final ByteBuffer counters = attributes
                .value(LinkLayout.IFLA_STATS64, LinkLayout.RX_MISSED_ERRORS_OFFSET + Long.BYTES)
                .orElseThrow(() -> new IOException("netlink: " + attributes.text(LinkLayout.IFLA_IFNAME)
                        + " comes without 64-bit counters; use a newer kernel"));
        return new NetworkLink(
                header.getInt(LinkLayout.IFI_INDEX_OFFSET),
                attributes.text(LinkLayout.IFLA_IFNAME),
                info.text(LinkLayout.IFLA_INFO_KIND),
                (flags & LinkLayout.IFF_LOOPBACK) != 0,
                (flags & LinkLayout.IFF_UP) != 0,
                (flags & LinkLayout.IFF_LOWER_UP) != 0,
                isReady(attributes),
                attributes.number(LinkLayout.IFLA_MTU),
                ADDRESS_FORMAT.formatHex(attributes.bytes(LinkLayout.IFLA_ADDRESS)),
                lowerIsElsewhere ? 0 : attributes.number(LinkLayout.IFLA_LINK),
                attributes.number(LinkLayout.IFLA_MASTER),
                inBond,
                inBond && isActive(info.nested(LinkLayout.IFLA_INFO_SLAVE_DATA)),
                new Counters(
                        counters.getLong(LinkLayout.RX_BYTES_OFFSET),
                        counters.getLong(LinkLayout.RX_PACKETS_OFFSET),
                        counters.getLong(LinkLayout.RX_ERRORS_OFFSET),
                        counters.getLong(LinkLayout.RX_DROPPED_OFFSET)
                                + counters.getLong(LinkLayout.RX_MISSED_ERRORS_OFFSET)),
                new Counters(
                        counters.getLong(LinkLayout.TX_BYTES_OFFSET),
                        counters.getLong(LinkLayout.TX_PACKETS_OFFSET),
                        counters.getLong(LinkLayout.TX_ERRORS_OFFSET),
                        counters.getLong(LinkLayout.TX_DROPPED_OFFSET)));
    }

    private static boolean isReady(final NetlinkAttributes attributes) {
        return attributes
                .value(LinkLayout.IFLA_OPERSTATE, 1)
                // Many drivers always report UNKNOWN.
                .map(state -> state.get(0) == LinkLayout.IF_OPER_UP || state.get(0) == LinkLayout.IF_OPER_UNKNOWN)
                .orElse(true);
    }

    private static boolean isActive(final NetlinkAttributes ofMember) {
        return ofMember.value(LinkLayout.IFLA_BOND_SLAVE_STATE, 1)
                .map(state -> state.get(0) == LinkLayout.BOND_STATE_ACTIVE)
                .orElse(false);
    }
}
