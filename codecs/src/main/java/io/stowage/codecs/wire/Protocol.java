package io.stowage.codecs.wire;

import org.agrona.SystemUtil;

/** Constants that clients and servers must agree on before the first message. */
public final class Protocol {
    /**
     * The protocol version of this build, with the major version from bit 16, the minor in bits 8 to 15, and the patch
     * in bits 0 to 7.
     */
    public static final int VERSION = 1 << 8;

    /** Stream on which a server listens for connect requests and commands. */
    public static final int INGRESS_STREAM_ID = 5707;

    /** Channel of a server for clients on the same host that share its media driver. */
    public static final String IPC_CHANNEL = "aeron:ipc";

    /** UDP port of a server unless configured otherwise. */
    public static final int DEFAULT_PORT = 5707;

    /** The TCP port of the TLS listener if its endpoint specifies none. */
    public static final int DEFAULT_TLS_PORT = 5709;

    /** The maximum length of a name, in bytes of UTF-8. */
    public static final int MAX_NAME_LENGTH = 64;

    /**
     * The maximum number of entries in one repeating group of a command. A command with more is refused as malformed.
     */
    public static final int MAX_GROUP_ENTRIES = 16_384;

    /** The longest Aeron datagram, unless {@code aeron.mtu.length} is set. Encrypted and over IPv6, it fits an MTU of 1,280. */
    public static final int MTU_LENGTH = SystemUtil.getSizeAsInt("aeron.mtu.length", 1_184);

    /** The bits of NVMe's critical warning that are sent in {@code diskExtendedWarnings} instead of {@code diskWarnings}. */
    public static final int EXTENDED_DISK_WARNINGS = 0xC0;

    /** The most segments in one {@code PlacementCheckQuery}. */
    public static final int MAX_CHECKED_SEGMENTS = 1_024;

    /** The name of the pool that is used when a request specifies none. */
    public static final String DEFAULT_POOL = "default";

    private Protocol() {}

    /**
     * Returns the default port on which a server receives the datagrams of chunks.
     *
     * @param port the port of the server's main endpoint; 0 for an ephemeral port.
     * @return {@code port + 1}, or 0 if {@code port} is 0.
     */
    public static int nextPort(final int port) {
        return port == 0 ? 0 : port + 1;
    }

    /**
     * Returns whether a peer's protocol version is compatible with this build's, which requires equal major versions.
     */
    public static boolean isCompatible(final int version) {
        return version >>> 16 == VERSION >>> 16;
    }
}
