package io.stowage.probe.linux;

/**
 * The layout of an rtnetlink link message: {@code struct ifinfomsg}, then attributes, which include the counters
 * ({@code struct rtnl_link_stats64}). Sources: {@code include/uapi/linux/rtnetlink.h}, {@code if_link.h}, {@code if.h}.
 *
 * <pre>
 *   0        1    2          4                8                12               16
 *  +--------+----+----------+----------------+----------------+----------------+----------- - -
 *  | family | -  | ifi_type | ifi_index  int | ifi_flags  u32 | ifi_change u32 | attributes
 *  +--------+----+----------+----------------+----------------+----------------+----------- - -
 *
 *   0            8            16           24           32           40           48           56           64
 *  +------------+------------+------------+------------+------------+------------+------------+------------+-- - -
 *  | rx_packets | tx_packets | rx_bytes   | tx_bytes   | rx_errors  | tx_errors  | rx_dropped | tx_dropped |
 *  +------------+------------+------------+------------+------------+------------+------------+------------+-- - -
 * </pre>
 */
final class LinkLayout {
    /** {@code ifi_index}: the interface index. */
    static final int IFI_INDEX_OFFSET = 4;
    /** {@code ifi_flags}: {@link #IFF_UP} and others. */
    static final int IFI_FLAGS_OFFSET = IFI_INDEX_OFFSET + Integer.BYTES;
    /** {@code sizeof(struct ifinfomsg)}. */
    static final int HEADER_BYTES = IFI_FLAGS_OFFSET + 2 * Integer.BYTES;

    /** The interface is administratively up. */
    static final int IFF_UP = 0x1;

    static final int IFF_LOOPBACK = 0x8;
    /** The interface is up and has carrier. */
    static final int IFF_LOWER_UP = 0x10000;

    /** {@code IFLA_ADDRESS}: the hardware address. */
    static final int IFLA_ADDRESS = 1;

    static final int IFLA_IFNAME = 3;
    static final int IFLA_MTU = 4;
    /** The index of the underlying interface. */
    static final int IFLA_LINK = 5;
    /** The index of the bond or bridge to which the interface belongs. */
    static final int IFLA_MASTER = 10;
    /** The operational state, as in RFC 2863. */
    static final int IFLA_OPERSTATE = 16;
    /** {@code IF_OPER_UNKNOWN}, a value of {@link #IFLA_OPERSTATE}. */
    static final int IF_OPER_UNKNOWN = 0;
    /** {@code IF_OPER_UP}, a value of {@link #IFLA_OPERSTATE}. */
    static final int IF_OPER_UP = 6;
    /** Nested attributes that describe the interface's type. */
    static final int IFLA_LINKINFO = 18;
    /** {@code IFLA_STATS64}: the counters. */
    static final int IFLA_STATS64 = 23;
    /** Present if {@link #IFLA_LINK} refers to an interface in another network namespace. */
    static final int IFLA_LINK_NETNSID = 37;

    /** {@code IFLA_INFO_KIND}, in {@link #IFLA_LINKINFO}. */
    static final int IFLA_INFO_KIND = 1;
    /** In {@link #IFLA_LINKINFO}: the type of the interface's master, such as bond or bridge. */
    static final int IFLA_INFO_SLAVE_KIND = 4;
    /** In {@link #IFLA_LINKINFO}: nested attributes with the interface's state as a member of its master. */
    static final int IFLA_INFO_SLAVE_DATA = 5;
    /** {@code IFLA_BOND_SLAVE_STATE}, in the data of a bond's member. */
    static final int IFLA_BOND_SLAVE_STATE = 1;

    static final int BOND_STATE_ACTIVE = 0;

    static final int RX_PACKETS_OFFSET = 0;
    static final int TX_PACKETS_OFFSET = RX_PACKETS_OFFSET + Long.BYTES;
    static final int RX_BYTES_OFFSET = TX_PACKETS_OFFSET + Long.BYTES;
    static final int TX_BYTES_OFFSET = RX_BYTES_OFFSET + Long.BYTES;
    static final int RX_ERRORS_OFFSET = TX_BYTES_OFFSET + Long.BYTES;
    static final int TX_ERRORS_OFFSET = RX_ERRORS_OFFSET + Long.BYTES;
    /** {@code rx_dropped}: dropped by the kernel. */
    static final int RX_DROPPED_OFFSET = TX_ERRORS_OFFSET + Long.BYTES;

    static final int TX_DROPPED_OFFSET = RX_DROPPED_OFFSET + Long.BYTES;
    /** {@code rx_missed_errors}: packets that the card dropped because the kernel was too slow. */
    static final int RX_MISSED_ERRORS_OFFSET = 120;

    private LinkLayout() {}
}
