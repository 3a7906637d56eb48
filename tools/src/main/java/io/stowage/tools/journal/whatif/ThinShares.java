package io.stowage.tools.journal.whatif;

import io.stowage.tools.journal.whatif.SegmentPairs.Cell;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Estimates the bytes written to thin segments that each chunk would measure in the what-if replay. A recorded
 * measurement is spread evenly over the chunk's thin segments, and each is assumed to be equally full at its what-if
 * location. Bytes beyond the segments' nominal size belong to untracked segments, and stay on the same chunk.
 */
final class ThinShares {
    private static final int THIN = 2;

    /** The nominal bytes of thin segments, keyed by what-if chunk and space class, then by recorded chunk. */
    private final Map<Cell, TreeMap<Integer, Long>> flows = new HashMap<>();

    private final Map<Cell, Long> totals = new HashMap<>();
    private final Map<Cell, Long> used = new HashMap<>();

    /**
     * Adds the signed {@code bytes} to the nominal size of the thin segments that the recorded history has on
     * {@code cell}'s chunk and the what-if replay has on {@code otherChunk}. These sums are used to redistribute
     * measured usage. Thick segments are ignored.
     */
    void changed(final Cell cell, final int otherChunk, final long bytes) {
        if ((cell.spaceClass() & THIN) != 0) {
            final TreeMap<Integer, Long> into =
                    flows.computeIfAbsent(new Cell(otherChunk, cell.spaceClass()), key -> new TreeMap<>());
            add(into, cell.chunk(), bytes);
            add(totals, cell, bytes);
        }
    }

    private static <K> void add(final Map<K, Long> sums, final K key, final long change) {
        final long sum = sums.getOrDefault(key, 0L) + change;
        if (sum == 0) {
            sums.remove(key);
        } else {
            sums.put(key, sum);
        }
    }

    /**
     * Stores the thin-provisioned usage that a chunk measured in the recorded history, and estimates the bytes that it
     * would have measured in the replay with changed settings.
     */
    long measured(final int chunk, final int tier, final int priority, final long bytes) {
        final int spaceClass = tier << 2 | THIN | priority;
        final Cell here = new Cell(chunk, spaceClass);
        used.put(here, bytes);
        double sum = Math.max(0, bytes - totals.getOrDefault(here, 0L));
        for (final Map.Entry<Integer, Long> flow :
                flows.getOrDefault(here, new TreeMap<>()).entrySet()) {
            sum += flow.getValue() * writtenShare(new Cell(flow.getKey(), spaceClass));
        }
        return Math.round(sum);
    }

    /**
     * Returns the written fraction of the thin segments of one recorded chunk and space class; 0 before the first
     * measurement. Segments that only the what-if replay has get the mean of all chunks.
     */
    private double writtenShare(final Cell cell) {
        if (cell.chunk() != Counterparts.NOWHERE) {
            return share(used.getOrDefault(cell, 0L), totals.getOrDefault(cell, 0L));
        }
        long written = 0;
        long size = 0;
        for (final Map.Entry<Cell, Long> each : totals.entrySet()) {
            if (each.getKey().spaceClass() == cell.spaceClass() && each.getKey().chunk() != Counterparts.NOWHERE) {
                written += Math.min(used.getOrDefault(each.getKey(), 0L), each.getValue());
                size += each.getValue();
            }
        }
        return share(written, size);
    }

    private static double share(final long written, final long size) {
        return size <= 0 ? 0 : Math.min(1, (double) written / size);
    }
}
