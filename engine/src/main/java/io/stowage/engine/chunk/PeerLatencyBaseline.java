package io.stowage.engine.chunk;

import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.DiskTable.Field;
import io.stowage.engine.state.Tables;
import java.util.Arrays;

/**
 * Computes the latency expected of a disk: the mean of the other disks of its model that are at least as busy. Queueing
 * delay thus does not count against a disk, and the busiest few have no baseline. The mean is geometric, so a second
 * slow disk barely masks the first. This class does not allocate.
 */
final class PeerLatencyBaseline {
    /** Latencies are raised to this floor, because lower ones reflect the CPU more than the disk. */
    private static final int FLOOR_MICROS = 250;

    private static final int MIN_PEERS = 3;

    /** The maximum number of disk models. Disks of any further model get no baseline. */
    private static final int MODELS = 128;

    /**
     * Workload is measured in requests per second, and this many transferred bytes count as one more request, since
     * they take about as long.
     */
    private static final long BYTES_PER_REQUEST = 128 << 10;

    /** The workload, in requests per second, up to which a disk counts as idle. */
    private static final long IDLE_WORK = 16;

    /** The number of workload buckets; there are two per doubling. */
    private static final int LOADS = 32;

    /** Logarithms are fixed-point numbers with this many fractional bits. */
    private static final int FRACTION_BITS = 4;

    private static final int ONE = 1 << FRACTION_BITS;

    private final ChunkTable chunks;
    private final DiskTable disks;
    private final int[] models = new int[MODELS];

    // Indexed by model and workload bucket. Once all disks are added, each cell also includes the busier buckets.
    private final int[] counts = new int[MODELS * LOADS];
    private final int[] logSums = new int[MODELS * LOADS];

    private int modelCount;

    PeerLatencyBaseline(final Tables tables) {
        chunks = tables.chunks;
        disks = tables.disks;
    }

    /** Returns the larger of the latency and {@link #FLOOR_MICROS}, but 0 for 0, which means "not measured". */
    static int withFloor(final int micros) {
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

    /**
     * Makes each workload bucket's totals include all busier buckets of the same disk model. Call it once, after adding
     * all disks.
     */
    void finishBuild() {
        for (int cell = modelCount * LOADS - 1; cell > 0; cell--) {
            if (cell % LOADS != 0) {
                counts[cell - 1] += counts[cell];
                logSums[cell - 1] += logSums[cell];
            }
        }
    }

    /**
     * Returns the geometric mean latency of the other disks of the same model that are at least as busy; 0 if there are
     * too few or this chunk has no measured latency. The chunk must have been added.
     */
    int peersMicros(final int chunk) {
        final int cell = cellOf(chunk);
        if (cell < 0 || counts[cell] <= MIN_PEERS) {
            return 0;
        }
        final int log = (logSums[cell] - logLatency(chunk)) / (counts[cell] - 1);
        return withFloor((int) ((long) (ONE + log % ONE) << (log / ONE) >> FRACTION_BITS));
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
        return log(withFloor(disks.get(chunk, Field.LATENCY_MICROS)));
    }

    /**
     * Returns the fixed-point base-2 logarithm, interpolated linearly between powers of two. The value must be at least
     * {@link #ONE}.
     */
    private static int log(final long value) {
        final int whole = Long.SIZE - 1 - Long.numberOfLeadingZeros(value);
        return whole * ONE + (int) (value >> (whole - FRACTION_BITS)) - ONE;
    }
}
