package io.stowage.common.text;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/**
 * Signals that a command failed, and makes the {@code stowage} process exit with status 1. The message is one line with
 * the problem and a remedy.
 */
public class ToolException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    public ToolException(final String message) {
        super(message);
    }

    /** Creates an exception with a cause, which {@code --verbose} shows. */
    public ToolException(final String message, final @Nullable Throwable cause) {
        super(message, cause);
    }
}
