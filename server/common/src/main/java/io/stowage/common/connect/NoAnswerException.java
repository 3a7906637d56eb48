package io.stowage.common.connect;

import io.stowage.common.text.ToolException;
import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** The server does not run, or does not answer; nothing is known to be wrong with the command. */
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
