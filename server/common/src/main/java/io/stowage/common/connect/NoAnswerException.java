package io.stowage.common.connect;

import io.stowage.common.text.ToolException;
import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** Thrown when the server is not running or does not respond. The command itself may be valid. */
public final class NoAnswerException extends ToolException {
    @Serial
    private static final long serialVersionUID = 1L;

    public NoAnswerException(final String message) {
        super(message);
    }

    NoAnswerException(final String message, final @Nullable Throwable cause) {
        super(message, cause);
    }
}
