package io.stowage.engine.spread;

import io.stowage.codecs.SurvivalRule;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpreadTable;
import io.stowage.engine.state.SpreadTable.Count;
import io.stowage.engine.state.SpreadTable.Level;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.Arrays;

/**
 * Sums the extent managers' current spread reports (counts of the failures that extents survive) for one tier of one
 * pool. An instance is reusable.
 */
public final class SpreadSums {
    /** The largest count that a reply carries. */
    private static final long MAX_COUNT = 0xFFFF_FFFEL;

    /**
     * The cap on the reported bytes to be moved down to the CAPACITY tier, chosen so that the sum of two values fits in
     * a long.
     */
    static final long MAX_SINK_BYTES = Long.MAX_VALUE / 2;

    private static final Level[] LEVELS = Level.values();
    private static final Count[] COUNTS = Count.values();

    private final Tables tables;
    private final ConfigTable config;
    private final SpreadTable spread;
    private final SpreadReports reports;
    private final long[] survival = new long[LEVELS.length * SpreadTable.LOSSES];
    private final long[] counts = new long[COUNTS.length];
    private long oldestAgeMs;
    private long sinkBytes;
    private int rule;
    private long ruleUnmet;
    private long ruleUnknown;
    private int unlocatedNodes;

    public SpreadSums(final Tables tables) {
        this.tables = tables;
        config = tables.config;
        spread = tables.spread;
        reports = new SpreadReports(tables);
    }

    public void sum(final int pool, final int tier, final long nowMs) {
        Arrays.fill(survival, 0);
        Arrays.fill(counts, 0);
        oldestAgeMs = 0;
        sinkBytes = 0;
        rule = (int) config.value(Setting.SURVIVE_LOSS_OF, pool);
        ruleUnmet = 0;
        ruleUnknown = 0;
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
                if (rule != SurvivalRule.NONE.value()) {
                    addRuleCounts(row);
                }
            }
        }
        unlocatedNodes = tables.nodes.hasAssumptions() ? countUnlocatedNodes(pool, tier) : 0;
        if (unlocatedNodes > 0) {
            withdrawClaims(Level.RACK);
            withdrawClaims(Level.ZONE);
        }
    }

    private int countUnlocatedNodes(final int pool, final int tier) {
        final ChunkTable chunks = tables.chunks;
        int count = 0;
        for (int node = 0; node < tables.nodes.highWater(); node++) {
            int chunk = tables.nodes.isUnlocated(node) ? tables.nodes.firstChunk(node) : RowTable.NONE;
            while (chunk != RowTable.NONE && (chunks.pool(chunk) != pool || !holdsData(chunk, tier))) {
                chunk = chunks.nextOnNode(chunk);
            }
            count += chunk == RowTable.NONE ? 0 : 1;
        }
        return count;
    }

    private boolean holdsData(final int chunk, final int tier) {
        return tables.chunks.segments(chunk, tier) > 0 || tables.chunkSpace.allocated(chunk, tier) > 0;
    }

    /** The reports assume a rack for each unlocated node, so no extent is known to survive a loss at this level. */
    private void withdrawClaims(final Level level) {
        final int none = level.ordinal() * SpreadTable.LOSSES;
        for (int losses = 1; losses < SpreadTable.LOSSES; losses++) {
            survival[none] += survival[none + losses];
            survival[none + losses] = 0;
        }
        if (rule == level.ordinal()) {
            ruleUnknown = Math.max(0, survival[none] - ruleUnmet);
        }
    }

    /** {@return the number of nodes that hold some of the data, and could be in another zone or rack} */
    public int unlocatedNodes() {
        return unlocatedNodes;
    }

    /**
     * Without a count for the present rule, the survival counts give bounds. An extent that does not meet the rule
     * survives no loss of such a domain. An extent that meets it can be in that count only if it is degraded.
     */
    private void addRuleCounts(final int row) {
        if (spread.rule(row) == rule) {
            ruleUnmet += spread.ruleUnmet(row);
            return;
        }
        // The rules have the numbers of their levels.
        final long atMost = spread.survival(row, LEVELS[rule], 0);
        final long unknown = Math.min(atMost, spread.get(row, Count.DEGRADED));
        ruleUnmet += atMost - unknown;
        ruleUnknown += unknown;
    }

    /** {@return the pool's survival rule} */
    public SurvivalRule rule() {
        return SurvivalRule.get((short) rule);
    }

    /** {@return the number of extents that are known not to meet the pool's survival rule} */
    public long ruleUnmet() {
        return Math.min(MAX_COUNT, ruleUnmet);
    }

    /** {@return the number of further extents that may not meet it} */
    public long ruleUnknown() {
        return Math.min(MAX_COUNT, ruleUnknown);
    }

    /**
     * Returns the number of extents that survive the loss of {@code losses} failure domains of a level, but not of one
     * more. The last bucket, {@code SpreadTable.LOSSES - 1}, also includes those that survive more.
     */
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
     * Returns how many failure domains of a level could be lost, with a rebuild after each: 0 if the reports show an
     * extent that would not survive a single loss, or else {@code byFreeSpace}.
     *
     * @param byFreeSpace the number of lost domains whose data would fit in the free space.
     */
    public int losable(final Level level, final int byFreeSpace) {
        return survival(level, 0) > 0 ? 0 : byFreeSpace;
    }
}
