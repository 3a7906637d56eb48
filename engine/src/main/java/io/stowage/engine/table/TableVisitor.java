package io.stowage.engine.table;

/** Receives the row usage of each table. */
@FunctionalInterface
public interface TableVisitor {
    /**
     * Receives the usage of one table.
     *
     * @param highWater the number of rows that are in use or have been freed for reuse.
     * @param capacity the maximum number of rows.
     */
    void onTable(String name, int rows, int highWater, int capacity);
}
