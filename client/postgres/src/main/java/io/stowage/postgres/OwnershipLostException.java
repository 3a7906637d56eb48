package io.stowage.postgres;

import java.io.IOException;

/**
 * A standby has taken over the table, or the database has lost committed changes. This is permanent: stop serving, and
 * close the keeper and the table.
 */
public final class OwnershipLostException extends IOException {
    private static final long serialVersionUID = 1;

    OwnershipLostException(final String message) {
        super(message);
    }
}
