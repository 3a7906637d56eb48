package io.stowage.server.aeron;

import io.aeron.driver.MediaDriver;
import io.stowage.probe.MemoryPages;
import io.stowage.server.files.WholePages;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.CountersReader;

/**
 * Frees the shared memory of a new media driver's unused counters. Aeron writes to all of them at startup, which checks
 * that they fit, but costs 80 MiB with the default session limit.
 */
public final class UnusedCounters {
    /**
     * The counters that stay allocated, so that a full file system cannot affect those of the server itself and of its
     * first 150 sessions. Aeron hands out the lowest IDs first.
     */
    private static final int RESERVED_COUNTERS = 4_096;

    private UnusedCounters() {}

    /** Call this before the driver serves clients. If the file system cannot free pages, they stay allocated. */
    public static void free(final MediaDriver.Context driver) {
        free(driver.countersMetaDataBuffer(), RESERVED_COUNTERS * CountersReader.METADATA_LENGTH);
        free(driver.countersValuesBuffer(), RESERVED_COUNTERS * CountersReader.COUNTER_LENGTH);
    }

    private static void free(final DirectBuffer counters, final int from) {
        MemoryPages.punchHole(WholePages.within(counters.addressOffset() + from, counters.capacity() - from));
    }
}
