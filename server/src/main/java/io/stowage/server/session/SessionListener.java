package io.stowage.server.session;

/** Receives the lifecycle events of a standalone server's sessions, on the server thread. */
public interface SessionListener {
    /** Called when a session has opened and may send requests. */
    void onOpened(Session session);

    /** Called when a handshake is refused. */
    void onRefused(Session session, Refusal why);

    /**
     * Called when a session or handshake ends.
     *
     * @param wasOpen whether the session was open, so that the log may hold its commands.
     */
    void onEnded(Session session, EndReason why, boolean wasOpen);

    /** Called periodically, after the session timeouts have been checked. */
    default void onTick() {}
}
