package io.stowage.engine.spread;

import io.stowage.engine.state.SpreadTable;
import io.stowage.engine.state.SpreadTable.Count;
import io.stowage.engine.state.SpreadTable.Level;
import io.stowage.engine.state.Tables;
import java.util.Arrays;

/** The sums of the current spread reports for one tier of one pool. Reusable. */
public final class SpreadSums {
    /** The largest count that a reply carries. */
    private static final long MAX_COUNT = 0xFFFF_FFFEL;

    /** So that the sum of two fits into a long. */
    static final long MAX_SINK_BYTES = Long.MAX_VALUE / 2;

    private static final Level[] LEVELS = Level.values();
    private static final Count[] COUNTS = Count.values();

    private final SpreadTable spread;
    private final SpreadReports reports;
    private final long[] survival = new long[LEVELS.length * SpreadTable.LOSSES];
    private final long[] counts = new long[COUNTS.length];
    private long oldestAgeMs;
    private long sinkBytes;

    public SpreadSums(final Tables tables) {
        spread = tables.spread;
        reports = new SpreadReports(tables);
    }

    public void sum(final int pool, final int tier, final long nowMs) {
        Arrays.fill(survival, 0);
        Arrays.fill(counts, 0);
        oldestAgeMs = 0;
        sinkBytes = 0;
        for (int row = 0; row < spread.highWater(); row++) {
            if (reports.isCurrentRow(row, pool, tier, nowMs)) {
                oldestAgeMs = Math.max(oldestAgeMs, reports.ageMs(spread.em(row), nowMs));
                sinkBytes = Math.min(MAX_SINK_BYTES, sinkBytes + spread.sinkBytes(row));
                for (int i = 0; i < survival.length; i++) {
                    survival[i] += spread.survival(row, LEVELS[i / SpreadTable.LOSSES], i % SpreadTable.LOSSES);
                }
                for (final Count count : COUNTS) {
                    counts[count.ordinal()] += spread.get(row, count);
                }
            }
        }
    }

    /** Extents that survive the loss of so many domains of a level, and no more. */
    public long survival(final Level level, final int losses) {
        return Math.min(MAX_COUNT, survival[level.ordinal() * SpreadTable.LOSSES + losses]);
    }

    public long get(final Count count) {
        return Math.min(MAX_COUNT, counts[count.ordinal()]);
    }

    public long sinkBytes() {
        return sinkBytes;
    }

    public long oldestAgeMs() {
        return oldestAgeMs;
    }

    /**
     * Corrects how many domains may be lost one after the other: free space is of no use if the first loss destroys an extent.
     *
     * @param byFreeSpace how many the free space could rebuild.
     */
    public int losable(final Level level, final int byFreeSpace) {
        return survival(level, 0) > 0 ? 0 : byFreeSpace;
    }
}
