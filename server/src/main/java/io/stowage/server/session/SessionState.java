package io.stowage.server.session;

/**
 * The state of a standalone server's session.
 *
 * <table> <caption>Transitions</caption>
 * <tr><th>from</th><th>to</th><th>when</th></tr>
 * <tr><td>CONNECTING</td><td>CHALLENGED</td><td>the response channel is connected, and the challenge is sent</td></tr>
 * <tr><td>CONNECTING</td><td>ENDING</td><td>the response channel is connected, and a refusal is sent</td></tr>
 * <tr><td>CHALLENGED</td><td>OPEN</td><td>the proof is valid</td></tr>
 * <tr><td>CHALLENGED</td><td>ENDING</td><td>the proof is invalid or the server stops; the reason is sent</td></tr>
 * <tr><td>OPEN</td><td>ENDING</td><td>closed by the client, a timeout or the server; an event is sent</td></tr>
 * <tr><td>any</td><td>CLOSED</td><td>sending is impossible: lost image or channel, full queue, or timeout</td></tr>
 * <tr><td>ENDING</td><td>CLOSED</td><td>all frames are sent, or the deadline has passed</td></tr>
 * </table>
 */
public enum SessionState {
    /** The response channel is being connected. */
    CONNECTING,

    /** The challenge was sent; the proof is awaited. */
    CHALLENGED,

    /** Requests are accepted. */
    OPEN,

    /** Requests are no longer accepted, and the last frames are being sent to the client. */
    ENDING,

    /** The session has ended, and its resources are released. */
    CLOSED;

    /** Returns whether a transition from this state to the given one is allowed. */
    public boolean mayBecome(final SessionState next) {
        return switch (this) {
            case CONNECTING -> next == CHALLENGED || next == ENDING || next == CLOSED;
            case CHALLENGED -> next == OPEN || next == ENDING || next == CLOSED;
            case OPEN -> next == ENDING || next == CLOSED;
            case ENDING -> next == CLOSED;
            case CLOSED -> false;
        };
    }
}
