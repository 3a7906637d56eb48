package io.stowage.bench.peers;

/** A failed measurement, with a one-line message for the user. */
public final class PeerException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with a message for the user. */
    public PeerException(final String message) {
        super(message);
    }

    /** Creates an exception with a message for the user and a cause. */
    public PeerException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
