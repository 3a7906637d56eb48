package io.stowage.engine.chunk;

import static io.stowage.engine.state.DiskTable.IO_ERRORS;

import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.DiskTable.Field;

/**
 * Decides which of a disk's warnings mean that it is failing, from feature level 4 on. A missing measurement clears no
 * warning: I/O errors count until a read latency is measured again, and a SMART failure until SMART is read again.
 */
final class DiskFailures {
    static final int TEMPERATURE_WARNING = 2;
    static final int WORN_PERCENT = 100;

    private static final int RELIABILITY_WARNING = 4;

    /** Spare capacity counts as intact up to this share of used spare blocks. */
    private static final int FULL_SPARE_USED_PERCENT = 5;

    private final DiskTable disks;

    DiskFailures(final DiskTable disks) {
        this.disks = disks;
    }

    /**
     * Ends an evaluation period for the chunk's disk, and returns the bits of its I/O error and SMART warnings, or 0 if
     * it is not failing. Heat or wear alone does not count. Earlier warnings are carried over until a new measurement
     * refutes them.
     */
    int endPeriod(final int chunk) {
        final int warnings = disks.get(chunk, Field.WARNINGS);
        final int unrefuted = disks.get(chunk, Field.UNREFUTED_WARNINGS);
        final int io = (warnings | unrefuted) & IO_ERRORS;
        final int reported = warnings & ~(TEMPERATURE_WARNING | IO_ERRORS);
        final boolean hasSmart = disks.hasSmart(chunk);
        final int smart = !hasSmart ? unrefuted & ~IO_ERRORS : isOnlyWorn(chunk, reported) ? 0 : reported;
        // If a daemon reports no temperature, a clean SMART reading is indistinguishable from a missing one.
        final boolean isSmartKept = !hasSmart || disks.get(chunk, Field.KELVIN) != 0;
        final int keptIo = disks.get(chunk, Field.LATENCY_MICROS) == 0 ? io : warnings & IO_ERRORS;
        disks.set(chunk, Field.UNREFUTED_WARNINGS, keptIo | (isSmartKept ? smart : 0));
        if (io != 0) {
            disks.set(chunk, Field.ERROR_PERIODS, DiskWatch.PERIODS_PER_DAY);
            disks.set(chunk, Field.PERIODS_BEFORE_ERROR, 0);
        }
        return io | smart;
    }

    /**
     * Returns whether the only warning is degraded reliability, on a disk that has used up its rated endurance but has
     * no media errors and nearly all its spare blocks. Many NVMe models raise that warning for wear alone.
     */
    private boolean isOnlyWorn(final int chunk, final int warnings) {
        return warnings == RELIABILITY_WARNING
                && disks.get(chunk, Field.WEAR_PERCENT) >= WORN_PERCENT
                && disks.get(chunk, Field.SPARE_USED_PERCENT) <= FULL_SPARE_USED_PERCENT
                && disks.get(chunk, Field.MEDIA_ERRORS) == 0;
    }
}
