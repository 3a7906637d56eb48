package io.stowage.server.journal;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a journal write or flush fails. The content on disk is then unknown, since a second flush may succeed
 * without writing anything. The appender therefore refuses all further work, and the host must restart to recover.
 */
public final class JournalFailedException extends JournalException {
    private static final long serialVersionUID = 1L;

    public JournalFailedException(final String message, final @Nullable Throwable cause) {
        super(message, cause);
    }
}
