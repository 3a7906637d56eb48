package io.stowage.client.keeper;

import java.util.concurrent.TimeUnit;

/**
 * Thrown when a call to the extent table fails or the outcome of the extent's last write is unknown. The cause has
 * already been reported; the caller retries later.
 */
final class TableUnavailableException extends RuntimeException {
    static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    /** The reason that a job gives for this failure. */
    static final String REASON = "the table cannot be read";

    private static final long serialVersionUID = 1;

    TableUnavailableException(final Throwable cause) {
        super(null, cause, false, false);
    }
}
