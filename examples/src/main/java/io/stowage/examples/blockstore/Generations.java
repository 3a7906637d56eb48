package io.stowage.examples.blockstore;

import io.stowage.client.sql.SqlExtentTable;
import java.io.IOException;

/**
 * Gives every write a generation of its own, above all earlier ones. Ranges are reserved in the table, so a successor's
 * clock does not matter. If the table was lost, the disks' listings and the clock set the lower bound.
 */
final class Generations {
    private static final String RESERVED = "generations";
    private static final long RANGE = 1_000_000;

    private final SqlExtentTable table;
    private long reserved;
    private long last;

    Generations(final SqlExtentTable table, final long nowMs) {
        this.table = table;
        reserved = Long.parseLong(table.properties().getOrDefault(RESERVED, "0"));
        last = Math.max(reserved, nowMs * 1_000);
    }

    long nextAbove(final long known) throws IOException {
        last = Math.max(last, known) + 1;
        if (last > reserved) {
            table.setProperty(RESERVED, String.valueOf(last + RANGE));
            reserved = last + RANGE;
        }
        return last;
    }
}
