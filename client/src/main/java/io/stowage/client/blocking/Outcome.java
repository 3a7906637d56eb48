package io.stowage.client.blocking;

import io.stowage.client.ResultText;
import io.stowage.client.StowageException;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;

/**
 * The result of a command.
 *
 * @param result the result code.
 * @param reason the detailed reason for the result.
 * @param expected the limit or value that the server expected; its meaning depends on the reason.
 * @param found the value that the server found; its meaning depends on the reason.
 * @param position the log position after the command, in bytes.
 */
public record Outcome(ResultCode result, Reason reason, long expected, long found, long position) {
    /** {@return whether the result is {@code OK}} */
    public boolean isOk() {
        return result == ResultCode.OK;
    }

    /** {@return a one-line message with the result code and, for a refusal, its cause and remedy} */
    public String text() {
        return result + ": " + ResultText.of(result, reason, expected, found);
    }

    /**
     * Throws unless the command succeeded.
     *
     * @return this outcome.
     * @throws StowageException if the result is not {@code OK}; its message is {@link #text()}.
     */
    public Outcome orThrow() {
        if (!isOk()) {
            throw new StowageException(text(), result, reason);
        }
        return this;
    }
}
