package io.stowage.server.session;

/** What the loop wants to know of sessions. Called on the server's thread. */
public interface SessionListener {
    /** A session takes commands now. */
    void onOpened(Session session);

    /** A handshake is refused. */
    void onRefused(Session session, Refusal why);

    /**
     * A session takes nothing any more.
     *
     * @param wasOpen whether the log may hold commands of it.
     */
    void onEnded(Session session, EndReason why, boolean wasOpen);

    /** Some time has passed, whatever happened in it. */
    default void onTick() {}
}
