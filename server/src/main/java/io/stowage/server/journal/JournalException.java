package io.stowage.server.journal;

import org.jspecify.annotations.Nullable;

/** Thrown if a journal operation fails. The message is one line that says what is wrong and what to do. */
public class JournalException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public JournalException(final String message) {
        super(message);
    }

    public JournalException(final String message, final @Nullable Throwable cause) {
        super(message, cause);
    }
}
