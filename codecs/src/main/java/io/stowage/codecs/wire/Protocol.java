package io.stowage.codecs.wire;

/** Constants that clients and servers must agree on before the first message. */
public final class Protocol {
    /** Protocol version of this build: major &lt;&lt; 16 | minor &lt;&lt; 8 | patch. */
    public static final int VERSION = 1 << 8;

    /** Stream on which a server listens for connect requests and commands. */
    public static final int INGRESS_STREAM_ID = 5707;

    /** Channel of a server for clients on the same host that share its media driver. */
    public static final String IPC_CHANNEL = "aeron:ipc";

    /** UDP port of a server unless configured otherwise. */
    public static final int DEFAULT_PORT = 5707;

    /** TCP port of the door for TLS, where its endpoint names none. */
    public static final int DEFAULT_TLS_PORT = 5709;

    /** Longest name, bytes of UTF-8. */
    public static final int MAX_NAME_LENGTH = 64;

    /** Most entries of one group of a command; a longer one is refused as malformed. */
    public static final int MAX_GROUP_ENTRIES = 16_384;

    /** The most segments in one {@code PlacementCheckQuery}. */
    public static final int MAX_CHECKED_SEGMENTS = 1_024;

    /** The name of the pool that an allocation means when it names none. */
    public static final String DEFAULT_POOL = "default";

    private Protocol() {}

    /**
     * Where a server takes datagrams of chunks, unless it was told another port.
     *
     * @param port of its endpoint; 0: any that is free.
     * @return the one after it, or 0.
     */
    public static int nextPort(final int port) {
        return port == 0 ? 0 : port + 1;
    }

    /** Whether two builds can talk to each other: true where the major versions are equal. */
    public static boolean isCompatible(final int version) {
        return version >>> 16 == VERSION >>> 16;
    }
}
