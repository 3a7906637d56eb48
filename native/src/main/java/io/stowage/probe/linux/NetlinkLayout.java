package io.stowage.probe.linux;

/**
 * The layout of a netlink message ({@code struct nlmsghdr}) and its attributes ({@code struct nlattr}), in native byte
 * order. Sources: {@code include/uapi/linux/netlink.h} and {@code rtnetlink.h}.
 *
 * <pre>
 *   0                 4        6         8             12            16
 *  +-----------------+--------+---------+-------------+-------------+-----------------------
 *  | nlmsg_len   u32 | type   | flags   | nlmsg_seq   | nlmsg_pid   | type-specific header, attributes
 *  +-----------------+--------+---------+-------------+-------------+-----------------------
 *
 *   0            2            4
 *  +------------+------------+--------------------------- - -
 *  | nla_len    | nla_type   | value, padded to a multiple of 4 bytes
 *  +------------+------------+--------------------------- - -
 * </pre>
 */
final class NetlinkLayout {
    /** {@code nlmsg_len}: the message length, including the header. */
    static final int NLMSG_LEN_OFFSET = 0;

    static final int NLMSG_TYPE_OFFSET = NLMSG_LEN_OFFSET + Integer.BYTES;
    static final int NLMSG_FLAGS_OFFSET = NLMSG_TYPE_OFFSET + Short.BYTES;
    /** {@code nlmsg_seq}: the request's sequence number. */
    static final int NLMSG_SEQ_OFFSET = NLMSG_FLAGS_OFFSET + Short.BYTES;
    /** {@code nlmsg_pid}: the requester's port ID. */
    static final int NLMSG_PID_OFFSET = NLMSG_SEQ_OFFSET + Integer.BYTES;
    /** {@code sizeof(struct nlmsghdr)}. */
    static final int HEADER_BYTES = NLMSG_PID_OFFSET + Integer.BYTES;
    /** {@code NLMSG_ALIGNTO} and {@code NLA_ALIGNTO}: the alignment of messages and attributes. */
    static final int ALIGNMENT_BYTES = 4;

    /** {@code nla_len}: the attribute length, including the header. */
    static final int NLA_LEN_OFFSET = 0;

    static final int NLA_TYPE_OFFSET = NLA_LEN_OFFSET + Short.BYTES;
    /** {@code sizeof(struct nlattr)}. */
    static final int ATTRIBUTE_HEADER_BYTES = NLA_TYPE_OFFSET + Short.BYTES;
    /** Removes the flag bits from an attribute's type. */
    static final int NLA_TYPE_MASK = 0x3fff;

    static final int AF_NETLINK = 16;
    static final int SOCK_RAW = 3;
    /** {@code SOCK_CLOEXEC}: no child process inherits the socket. */
    static final int SOCK_CLOEXEC = 0x80000;
    /** The netlink protocol for interfaces, addresses and routes. */
    static final int NETLINK_ROUTE = 0;
    /** Makes {@code recv} return a datagram's full length, even if it was truncated. */
    static final int MSG_TRUNC = 0x20;

    /** {@code NLM_F_REQUEST | NLM_F_DUMP}: requests all entries of a table. */
    static final int NLM_F_REQUEST_DUMP = 0x301;
    /** {@code NLM_F_DUMP_INTR}: something changed during the dump. */
    static final int NLM_F_DUMP_INTR = 0x10;
    /** An error reply, whose body starts with the negated error number as an {@code int}. */
    static final int NLMSG_ERROR = 2;
    /** The end of a dump. Its body is an {@code int}, which is negative if the dump failed. */
    static final int NLMSG_DONE = 3;

    /** Requests the network interfaces. The replies have type {@link #RTM_NEWLINK}. */
    static final int RTM_GETLINK = 18;

    static final int RTM_NEWLINK = 16;
    /** Requests the addresses. The replies have type {@link #RTM_NEWADDR}. */
    static final int RTM_GETADDR = 22;

    static final int RTM_NEWADDR = 20;

    private NetlinkLayout() {}
}
