package io.stowage.server.lifecycle;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** A fault after which a server or member cannot serve. Passing it to the host's error handler stops the host. */
public final class HostFailedException extends ServerException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** Creates the exception. The message is the last line that the process prints, so it should name the cause. */
    public HostFailedException(final String message, final @Nullable Throwable cause) {
        super(message, cause);
    }
}
