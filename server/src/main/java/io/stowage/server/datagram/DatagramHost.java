package io.stowage.server.datagram;

/** What the door asks of the server behind it, from the socket's thread; the door for TLS asks from its own. */
public interface DatagramHost {
    /** Value of {@link #member()}: a server that stands alone. */
    int STANDALONE = -1;

    /** Which member of a cluster it is: its number; {@link #STANDALONE}. */
    int member();

    /** Longest command that it takes, bytes. */
    int maxCommandLength();

    /**
     * Whether chunks are served here. A member that does not lead tells them to ask another one.
     *
     * @return false where it does not lead.
     */
    boolean isServing();

    /** Whether a session is still served. It ends with the leadership in which it was opened, even if this member is elected again. */
    default boolean serves(final long sessionId) {
        return isServing();
    }

    /** Gives a number to a session. */
    long newSessionId();

    /** Where the log ends: position, bytes; a moment old. */
    long position();
}
