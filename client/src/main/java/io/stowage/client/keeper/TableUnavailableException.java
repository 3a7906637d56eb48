package io.stowage.client.keeper;

import java.util.concurrent.TimeUnit;

/** The table cannot answer for an extent now. The cause has been reported; whoever catches this retries later. */
final class TableUnavailableException extends RuntimeException {
    static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long serialVersionUID = 1;

    TableUnavailableException(final Exception cause) {
        super(null, cause, false, false);
    }
}
