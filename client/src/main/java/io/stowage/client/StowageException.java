package io.stowage.client;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;

/**
 * Signals that a session could not be opened or was lost, or that a blocking call failed. The message is one line with
 * the cause and the remedy.
 */
public final class StowageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The server's result code, or {@link ResultCode#NULL_VAL} if there was no reply. */
    private final ResultCode result;

    /** The server's detailed reason for the result. */
    private final Reason reason;

    /**
     * Creates an exception for a failure without a reply from the server.
     *
     * @param message a one-line description.
     */
    public StowageException(final String message) {
        this(message, ResultCode.NULL_VAL, Reason.NONE);
    }

    /**
     * Creates an exception for a refusal by the server.
     *
     * @param message a one-line description.
     * @param result the server's result code.
     * @param reason the server's detailed reason.
     */
    public StowageException(final String message, final ResultCode result, final Reason reason) {
        super(message);
        this.result = result;
        this.reason = reason;
    }

    /** {@return the server's result code, or {@link ResultCode#NULL_VAL} if there was no reply} */
    public ResultCode result() {
        return result;
    }

    /** {@return the detailed reason for the failure, or {@link Reason#NONE} if none is known} */
    public Reason reason() {
        return reason;
    }
}
