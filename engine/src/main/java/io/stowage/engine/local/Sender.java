package io.stowage.engine.local;

import io.stowage.codecs.Role;

/** The identity and session under which a command is sent. It is mutable so that a restart does not allocate. */
public final class Sender {
    private final Role role;
    private int id;
    private long incarnation;
    private long sessionId;

    /** Creates a sender. The ID is that of an extent manager or chunk, or 0 for other roles. */
    public Sender(final Role role, final int id, final long incarnation, final long sessionId) {
        this.role = role;
        this.id = id;
        this.incarnation = incarnation;
        this.sessionId = sessionId;
    }

    /** Simulates a client restart: increments the incarnation and switches to a new session. */
    public void restart(final long newSessionId) {
        incarnation++;
        sessionId = newSessionId;
    }

    /** Sets the extent manager or chunk on whose behalf an operator sends commands, or 0 for none. */
    public Sender actFor(final int otherId) {
        id = otherId;
        return this;
    }

    public Role role() {
        return role;
    }

    /** Returns the ID of the extent manager or chunk that this sender is or acts for, or 0 if none. */
    public int id() {
        return id;
    }

    /** Returns the incarnation, which increases with each restart. */
    public long incarnation() {
        return incarnation;
    }

    public long sessionId() {
        return sessionId;
    }
}
