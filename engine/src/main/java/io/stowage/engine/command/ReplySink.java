package io.stowage.engine.command;

import io.stowage.codecs.Role;
import org.agrona.DirectBuffer;

/**
 * Receives the engine's replies and events. A server publishes them; replay drops them.
 *
 * <p>It is called on the engine's thread, and the buffer is valid only during the call. What the sink does with a frame
 * never affects the engine. The sink must not call the engine, because the tables may not reflect the reply yet.
 */
public interface ReplySink {
    /** Drops everything. */
    ReplySink NONE = new ReplySink() {
        @Override
        public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {}

        @Override
        public void onEvent(
                final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {}
    };

    /**
     * Receives a reply for one session.
     *
     * @param sessionId the session that sent the command, or 0 if no client awaits the reply.
     * @param buffer holds the frame: SBE header and message.
     */
    void onReply(long sessionId, DirectBuffer buffer, int offset, int length);

    /**
     * Receives an event for the open sessions of a role.
     *
     * @param id the extent manager or chunk to notify, or 0 for all clients of the role.
     * @param buffer holds the frame: SBE header and message.
     */
    void onEvent(Role role, int id, DirectBuffer buffer, int offset, int length);
}
