package io.stowage.server.health;

import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.client.blocking.internal.SurvivalRuleRow;
import io.stowage.codecs.SurvivalRule;
import java.util.Arrays;
import java.util.Comparator;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The failures that the data in one tier of a pool survives. A claim of safety needs a current report from every extent
 * manager with data there, while one report is enough to show a risk.
 *
 * @param name the pool's name.
 * @param row the totals of the current reports.
 * @param rule the pool's survival rule, and how many extents in those reports do not meet it.
 * @param whyUnknown which reports are missing; meaningful only if the row is not known.
 * @param racks the number of racks in the cluster.
 * @param zones the number of zones in the cluster.
 * @param isRebuildDisabled whether the settings let no rebuild start. Extent managers count theirs as queued anyway.
 */
public record PoolSafety(
        String name,
        SpreadRow row,
        SurvivalRuleRow rule,
        String whyUnknown,
        int racks,
        int zones,
        boolean isRebuildDisabled) {
    /**
     * Sorts by unreadable extents, then by the failures survived, from the chunk level up. Unknown ranks below
     * everything but a proven single point of failure.
     */
    public static final Comparator<PoolSafety> WORST_FIRST = Comparator.comparingLong(
                    (PoolSafety pool) -> -pool.row.unreadable())
            .thenComparing(PoolSafety::ranks, Arrays::compare);

    /** Returns the number of extents in this pool tier, omitting those of extent managers without a current report. */
    public long extents() {
        return row.chunks().extents();
    }

    /** Returns whether the tier is known to hold no extents. */
    public boolean isEmpty() {
        return row.known() && extents() == 0;
    }

    /**
     * Returns how many domains of a level may fail at once with all data still readable, capped at 3. Empty if unknown
     * or if there are no extents.
     */
    public OptionalInt survives(final DomainLevel level) {
        return row.known() ? level.of(row).losses() : OptionalInt.empty();
    }

    /**
     * Returns the number of readable extents that would become unreadable if a single failure domain of the given
     * level, such as a rack, failed. It need not be the same domain for each extent.
     */
    public long dependOnOne(final DomainLevel level) {
        return Math.max(0, level.of(row).none() - row.unreadable());
    }

    /** Returns the readable extents that have lost all redundancy. Those that never had any are not degraded. */
    public long onLastCopy() {
        return Math.max(0, Math.min(dependOnOne(DomainLevel.CHUNK), row.degraded() - row.unreadable()));
    }

    /** Returns whether some data is on a node without a location, so that nothing is known about racks and zones. */
    public boolean hasUnlocatedData() {
        return row.racks().extents() < extents();
    }

    /** Returns whether some extent would not survive the failure of a single chunk. */
    public boolean isUnprotected() {
        return row.chunks().none() > 0;
    }

    public boolean hasRule() {
        return rule.rule() != SurvivalRule.NONE;
    }

    /** Returns whether all extents that do not meet the survival rule are counted. */
    public boolean isRuleCountComplete() {
        return row.known() && rule.unknown() == 0;
    }

    /** Returns the number of extents that a move would spread better over failure domains. */
    public long poorlySpread() {
        return row.movesWaiting() + row.movesRefused();
    }

    /**
     * Returns a copy of a pool's free space figures in which the number of failure domains that could be rebuilt is 0
     * at each level where one failure destroys an extent, since free space cannot help then. The engine makes the same
     * correction when it has the reports.
     */
    public HeadroomRow limit(final HeadroomRow headroom) {
        return new HeadroomRow(
                headroom.capacityBytes(),
                headroom.allocatedBytes(),
                headroom.roomBytes(),
                headroom.keptBytes(),
                headroom.newBytes(),
                headroom.pool(),
                headroom.chunks(),
                headroom.nodes(),
                headroom.bricks(),
                headroom.racks(),
                headroom.zones(),
                limit(DomainLevel.CHUNK, headroom.losableChunks()),
                limit(DomainLevel.NODE, headroom.losableNodes()),
                limit(DomainLevel.BRICK, headroom.losableBricks()),
                limit(DomainLevel.RACK, headroom.losableRacks()),
                limit(DomainLevel.ZONE, headroom.losableZones()),
                headroom.tier(),
                headroom.kept(),
                headroom.configured(),
                headroom.name());
    }

    private int limit(final DomainLevel level, final int losable) {
        return level.of(row).none() > 0 || level.of(row).extents() < extents() ? 0 : losable;
    }

    /**
     * Returns whether a failure domain level is worth showing: chunks and nodes always, bricks if their figures differ
     * from the nodes', and racks and zones if there are several.
     */
    boolean isDistinct(final DomainLevel level) {
        return switch (level) {
            case CHUNK, NODE -> true;
            case BRICK -> !row.bricks().equals(row.nodes());
            case RACK -> racks > 1;
            case ZONE -> zones > 1;
        };
    }

    private int[] ranks() {
        return Stream.of(DomainLevel.values())
                .mapToInt(
                        level -> level.of(row).none() > 0 ? -1 : survives(level).orElse(0))
                .toArray();
    }
}
