package io.stowage.bench.space;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The size of an engine's tables for one fleet size.
 *
 * @param spaceRows the rows of all current space reports.
 * @param offHeapBytes the memory of all tables.
 */
public record TableSizes(int chunks, long spaceRows, long offHeapBytes) {
    static TableSizes of(final int chunks) {
        try (SpaceFixture fixture = new SpaceFixture(chunks, Touch.SAME)) {
            final AtomicLong spaceRows = new AtomicLong();
            fixture.engine().visitTables((name, rows, highWater, capacity) -> {
                if (name.equals("spaceRows")) {
                    spaceRows.set(rows);
                }
            });
            return new TableSizes(chunks, spaceRows.get(), fixture.engine().memoryBytes());
        }
    }
}
