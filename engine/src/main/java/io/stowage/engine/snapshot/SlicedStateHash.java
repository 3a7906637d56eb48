package io.stowage.engine.snapshot;

import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.function.LongSupplier;

/**
 * A hash of the engine's tables, which cluster members compare to detect divergence. From feature level 4 on it reads
 * the tables in slices, with log entries applied in between.
 *
 * <p>It therefore describes no single state. But the log alone decides after which entry each slice is read, so engines
 * that begin at the same entry get the same value, unless their tables differ. Below level 4 it is
 * {@code Engine.stateHash}, as in the logs of those levels. Its progress is not part of the state.
 */
public final class SlicedStateHash {
    /** The default slice size, which takes less than a millisecond to hash. */
    public static final int SLICE_BYTES = 1 << 20;

    /** Log time between slices, so that a queue of commands does not wait for all of them. */
    public static final long PAUSE_MS = 10;

    private final Tables tables;
    private final LongSupplier timestampMs;
    private final int sliceBytes;
    private boolean isRunning;
    private long hash;
    private int table;
    private int offset;
    private long slicedAtMs;

    public SlicedStateHash(final Tables tables, final LongSupplier timestampMs, final int sliceBytes) {
        this.tables = tables;
        this.timestampMs = timestampMs;
        this.sliceBytes = sliceBytes;
    }

    /**
     * Starts a new hash and reads the first slice of the tables; below feature level 4, all of them. Returns true if
     * that completes the hash.
     */
    public boolean begin() {
        if (tables.cluster.level() < FeatureLevel.V0_4) {
            isRunning = false;
            hash = tables.hash();
            return true;
        }
        hash = 0;
        table = 0;
        offset = 0;
        return slice();
    }

    /**
     * Hashes the next slice if a hash is in progress and {@link #PAUSE_MS} of log time has passed; call this after each
     * entry. Returns true only if this call completes the hash.
     */
    public boolean advance() {
        // Log time may go backwards.
        return isRunning && Math.abs(timestampMs.getAsLong() - slicedAtMs) >= PAUSE_MS && slice();
    }

    /** Returns whether a hash has begun and is not yet complete. */
    public boolean isRunning() {
        return isRunning;
    }

    /** Returns the hash, which is valid only once it is complete. */
    public long value() {
        return hash;
    }

    private boolean slice() {
        final int level = tables.cluster.level();
        int budget = sliceBytes;
        while (budget > 0 && table < tables.hashed.size()) {
            final RowTable rows = tables.hashed.get(table);
            // A table may have shrunk since the last slice.
            final int left = rows.existsAt(level) ? Math.max(0, rows.usedLength(level) - offset) : 0;
            final int length = Math.min(left, budget);
            if (length > 0) {
                hash = rows.hash(hash, level, offset, length);
            }
            budget -= length;
            offset += length;
            if (length == left) {
                table++;
                offset = 0;
            }
        }
        slicedAtMs = timestampMs.getAsLong();
        isRunning = table < tables.hashed.size();
        return !isRunning;
    }
}
