package io.stowage.engine.table;

/** Thrown when a snapshot is intact but has more rows than the engine's limits allow. */
public final class TooManyRowsException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    TooManyRowsException(final String table, final int rows, final int capacity) {
        this("table " + table + " has " + rows + " rows, and there is room for " + capacity);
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
