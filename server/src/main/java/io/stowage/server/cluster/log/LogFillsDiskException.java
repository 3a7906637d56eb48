package io.stowage.server.cluster.log;

import io.stowage.server.ServerException;
import java.io.Serial;

/** A member cannot start because its disk is full, and most of it holds log that the member has no snapshot for. */
public final class LogFillsDiskException extends ServerException {
    @Serial
    private static final long serialVersionUID = 1L;

    LogFillsDiskException(final String message) {
        super(message);
    }
}
