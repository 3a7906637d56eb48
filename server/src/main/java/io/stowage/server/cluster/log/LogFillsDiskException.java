package io.stowage.server.cluster.log;

import io.stowage.server.lifecycle.ServerException;
import java.io.Serial;

/**
 * Thrown when a member cannot start because its disk has no space for a snapshot, and more than half of the disk holds
 * replicated log that it cannot delete.
 */
public final class LogFillsDiskException extends ServerException {
    @Serial
    private static final long serialVersionUID = 1L;

    LogFillsDiskException(final String message) {
        super(message);
    }
}
