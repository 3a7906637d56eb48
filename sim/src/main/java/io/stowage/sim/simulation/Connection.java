package io.stowage.sim.simulation;

import io.stowage.codecs.Role;
import java.util.ArrayDeque;

/**
 * A simulated session between a client and the server: one ordered queue of frames in each direction. It can be dropped
 * at any time.
 */
public final class Connection {
    /** A frame in flight, with its arrival time. */
    public static final class Packet {
        private final long dueNs;
        private final byte[] frame;

        Packet(final long dueNs, final byte[] frame) {
            this.dueNs = dueNs;
            this.frame = frame;
        }

        public long dueNs() {
            return dueNs;
        }

        public byte[] frame() {
            return frame;
        }
    }

    public final long sessionId;
    public final Role role;
    public final int owner;
    public final ArrayDeque<Packet> toServer = new ArrayDeque<>();
    public final ArrayDeque<Packet> toClient = new ArrayDeque<>();
    private byte[] lastSent = new byte[0];
    private boolean cut;
    private boolean closed;

    Connection(final long sessionId, final Role role, final int owner) {
        this.sessionId = sessionId;
        this.role = role;
        this.owner = owner;
    }

    void sent(final byte[] frame) {
        lastSent = frame;
    }

    /** Returns the last frame that the client sent, or an empty array. */
    byte[] lastSent() {
        return lastSent;
    }

    /** Returns whether the client has dropped the session. Frames that it sent earlier may still arrive. */
    public boolean isCut() {
        return cut;
    }

    void cut() {
        cut = true;
        toClient.clear();
    }

    /** Returns whether the server has closed the session and accepts no more frames from it. */
    public boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
        toServer.clear();
    }
}
