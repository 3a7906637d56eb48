package io.stowage.probe.linux;

/**
 * The layout of an rtnetlink address message: {@code struct ifaddrmsg}, then attributes. Source:
 * {@code include/uapi/linux/if_addr.h}.
 *
 * <pre>
 *   0            1               2           3           4                8
 *  +------------+---------------+-----------+-----------+----------------+----------- - -
 *  | ifa_family | ifa_prefixlen | ifa_flags | ifa_scope | ifa_index  u32 | attributes
 *  +------------+---------------+-----------+-----------+----------------+----------- - -
 * </pre>
 */
final class AddressLayout {
    /** {@code ifa_prefixlen}: the length of the network prefix, in bits. */
    static final int IFA_PREFIXLEN_OFFSET = 1;
    /** {@code ifa_index}: the interface index. */
    static final int IFA_INDEX_OFFSET = 4;
    /** {@code sizeof(struct ifaddrmsg)}. */
    static final int HEADER_BYTES = IFA_INDEX_OFFSET + Integer.BYTES;

    /** The interface's address; on a point-to-point link, the peer's. */
    static final int IFA_ADDRESS = 1;
    /** The interface's own address, where it may differ from {@code IFA_ADDRESS}. */
    static final int IFA_LOCAL = 2;

    private AddressLayout() {}
}
