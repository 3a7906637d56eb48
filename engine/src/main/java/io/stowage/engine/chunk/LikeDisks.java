package io.stowage.engine.chunk;

import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.DiskTable.Field;
import io.stowage.engine.state.Tables;
import java.util.Arrays;

/**
 * How fast a disk should be: as the others of its model that do at least as much work. So a disk is not blamed for its queue, and the busiest few are not judged at all.
 * Their mean is geometric, so that a second slow disk hardly hides the first. Allocates nothing.
 */
final class LikeDisks {
    /** Below this, a reading says more of the processor than of the disk. */
    private static final int FLOOR_MICROS = 250;

    private static final int LEAST_PEERS = 3;

    /** Disks of further models are not compared. */
    private static final int MODELS = 128;

    /** Work counts requests a second, and so many bytes as one more: about what a disk transfers in the time of a request. */
    private static final long BYTES_PER_REQUEST = 128 << 10;

    /** Up to so much work, a disk counts as idle. */
    private static final long IDLE_WORK = 16;

    /** Steps of work, two for each doubling. */
    private static final int LOADS = 32;

    /** Logarithms are whole numbers of sixteenths. */
    private static final int FRACTION_BITS = 4;

    private static final int ONE = 1 << FRACTION_BITS;

    private final ChunkTable chunks;
    private final DiskTable disks;
    private final int[] models = new int[MODELS];

    // By model and step of work; once closed, of that step and all above it.
    private final int[] counts = new int[MODELS * LOADS];
    private final int[] logSums = new int[MODELS * LOADS];

    private int modelCount;

    LikeDisks(final Tables tables) {
        chunks = tables.chunks;
        disks = tables.disks;
    }

    /** A latency as it is compared; 0 stays "not measured". */
    static int counted(final int micros) {
        return micros == 0 ? 0 : Math.max(micros, FLOOR_MICROS);
    }

    void clear() {
        Arrays.fill(counts, 0, modelCount * LOADS, 0);
        Arrays.fill(logSums, 0, modelCount * LOADS, 0);
        modelCount = 0;
    }

    void add(final int chunk) {
        final int cell = cellOf(chunk);
        if (cell >= 0) {
            counts[cell]++;
            logSums[cell] += logLatency(chunk);
        }
    }

    /** All were added. */
    void close() {
        for (int cell = modelCount * LOADS - 1; cell > 0; cell--) {
            if (cell % LOADS != 0) {
                counts[cell - 1] += counts[cell];
                logSums[cell - 1] += logSums[cell];
            }
        }
    }

    /** The latency of the like of a chunk that was added, microseconds; 0: they are too few. */
    int peersMicros(final int chunk) {
        final int cell = cellOf(chunk);
        if (cell < 0 || counts[cell] <= LEAST_PEERS) {
            return 0;
        }
        final int log = (logSums[cell] - logLatency(chunk)) / (counts[cell] - 1);
        return counted((int) ((long) (ONE + log % ONE) << (log / ONE) >> FRACTION_BITS));
    }

    private int cellOf(final int chunk) {
        if (disks.get(chunk, Field.LATENCY_MICROS) == 0) {
            return -1;
        }
        final int model = disks.get(chunk, Field.MODEL);
        int at = 0;
        while (at < modelCount && models[at] != model) {
            at++;
        }
        if (at == MODELS) {
            return -1;
        }
        if (at == modelCount) {
            models[modelCount++] = model;
        }
        return at * LOADS + loadOf(chunk);
    }

    private int loadOf(final int chunk) {
        final long work = Integer.toUnsignedLong(chunks.readIops(chunk))
                + Integer.toUnsignedLong(chunks.writeIops(chunk))
                + Long.divideUnsigned(chunks.readBytesPerSecond(chunk), BYTES_PER_REQUEST)
                + Long.divideUnsigned(chunks.writeBytesPerSecond(chunk), BYTES_PER_REQUEST);
        return Math.min(LOADS - 1, (log(Math.max(work, IDLE_WORK)) - log(IDLE_WORK)) / (ONE / 2));
    }

    private int logLatency(final int chunk) {
        return log(counted(disks.get(chunk, Field.LATENCY_MICROS)));
    }

    /** To the base 2, straight between the powers of two, of a value of at least {@link #ONE}. */
    private static int log(final long value) {
        final int whole = Long.SIZE - 1 - Long.numberOfLeadingZeros(value);
        return whole * ONE + (int) (value >> (whole - FRACTION_BITS)) - ONE;
    }
}
