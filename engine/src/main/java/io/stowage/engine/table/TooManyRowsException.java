package io.stowage.engine.table;

/** Thrown when a snapshot or log is intact but has more rows than the engine's limits allow. */
public final class TooManyRowsException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    TooManyRowsException(final String table, final int rows, final int capacity) {
        this("table " + table + " needs up to " + rows + " rows, but limits.* allow only " + capacity + ": raise them");
    }

    /**
     * Creates the exception.
     *
     * @param message names the limits that are too low, and the values needed.
     */
    public TooManyRowsException(final String message) {
        super(message);
    }
}
