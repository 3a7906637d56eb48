package io.stowage.server.lifecycle;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** A problem that an operator must fix. The message is one line that says what is wrong and what to do. */
public class ServerException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    public ServerException(final String message) {
        super(message);
    }

    public ServerException(final String message, final @Nullable Throwable cause) {
        super(message, cause);
    }
}
