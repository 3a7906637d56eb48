package io.stowage.server.lifecycle;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;

/**
 * Bounds the garbage in the serial collector's old generation. That collector would wait until the heap has its maximum
 * size, by default a quarter of the machine's memory, and then pause for longer than the election timeout.
 */
public final class HeapWatch {
    private static final long MIN_BYTES = 512L << 20;
    private static final int GROWTH_FACTOR = 4;

    private HeapWatch() {}

    /** Runs a full collection if the old generation has outgrown both its initial size and its live data. */
    public static void check() {
        if (Runtime.getRuntime().totalMemory() > MIN_BYTES
                && ManagementFactory.getMemoryPoolMXBeans().stream().anyMatch(HeapWatch::hasGrown)) {
            System.gc();
        }
    }

    private static boolean hasGrown(final MemoryPoolMXBean pool) {
        return pool.getName().equals("Tenured Gen")
                && pool.getUsage().getUsed()
                        > Math.max(MIN_BYTES, pool.getUsage().getInit())
                && pool.getUsage().getUsed()
                        > GROWTH_FACTOR * pool.getCollectionUsage().getUsed();
    }
}
