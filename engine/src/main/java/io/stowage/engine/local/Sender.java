package io.stowage.engine.local;

import io.stowage.codecs.Role;

/** Who sends a command, and over which session. Mutable, so that a restart makes no garbage. */
public final class Sender {
    private final Role role;
    private int id;
    private long incarnation;
    private long sessionId;

    /** A sender; the id is that of an extent manager or chunk, and 0 for the others. */
    public Sender(final Role role, final int id, final long incarnation, final long sessionId) {
        this.role = role;
        this.id = id;
        this.incarnation = incarnation;
        this.sessionId = sessionId;
    }

    /** Starts the next incarnation, with a new session. */
    public void restart(final long newSessionId) {
        incarnation++;
        sessionId = newSessionId;
    }

    /** From now on it speaks for an extent manager or chunk, as an operator may; 0: for itself. */
    public Sender actFor(final int otherId) {
        id = otherId;
        return this;
    }

    /** Its role. */
    public Role role() {
        return role;
    }

    /** The extent manager or chunk that it is, or speaks for; 0: none. */
    public int id() {
        return id;
    }

    /** How often it was started. */
    public long incarnation() {
        return incarnation;
    }

    /** Its session. */
    public long sessionId() {
        return sessionId;
    }
}
