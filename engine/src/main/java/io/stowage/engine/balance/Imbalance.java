package io.stowage.engine.balance;

import io.stowage.codecs.BalanceRole;
import io.stowage.engine.candidate.FreeSlots;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.PlanTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.Tables;

/** How far the chunks of a tier of a pool are from their {@link BalanceTargets}, summed up. Sizes are bytes as stored. */
public final class Imbalance {
    /** Segments are whole, and none goes to where it would end fuller than it came from: nearer than this no chunk can be brought. */
    static final int GRAIN_EXTENTS = 2;

    private final ClusterTable cluster;
    private final SteeringTable steering;
    private final BalanceRules rules;
    private final ChunkTable chunks;
    private final ConfigTable config;
    private final PlanTable plan;

    private long surplus;
    private long usableSurplus;
    private long usableLack;
    private long toGo;
    private long underWay;
    private long largestLack;
    private long held;
    private long segments;
    private int takingPart;
    private int bound;
    private int leftOut;
    private long fullestPpm;
    private long emptiestPpm;
    private long fullestAfterPpm;
    private long emptiestAfterPpm;
    private long offPpm;
    private boolean isUneven;
    private boolean isEven;
    private boolean isAnyShort;
    private long lack;
    private boolean isAllMeasured;
    private long lowestLevelPpm;
    private long highestLevelPpm;
    private boolean areLevelsUneven;
    private boolean areLevelsEven;
    private boolean isInDoubt;
    private boolean maySearch;
    private boolean needsSearch;
    private boolean hasJustDrained;
    private boolean canEmptyFailing;

    public Imbalance(final Tables tables) {
        cluster = tables.cluster;
        steering = tables.steering;
        rules = new BalanceRules(tables);
        chunks = tables.chunks;
        config = tables.config;
        plan = tables.plan;
    }

    /** Sums up the targets that were found last. */
    public void of(final BalanceTargets targets) {
        surplus = usableSurplus = usableLack = toGo = underWay = largestLack = held = 0;
        segments = targets.inputs().segments();
        fullestPpm = fullestAfterPpm = offPpm = 0;
        emptiestPpm = emptiestAfterPpm = Integer.MAX_VALUE;
        takingPart = bound = leftOut = 0;
        lack = highestLevelPpm = 0;
        lowestLevelPpm = Integer.MAX_VALUE;
        maySearch = cluster.level() >= RulesLevel.V0_4;
        hasJustDrained = areLevelsUneven = isInDoubt = false;
        areLevelsEven = isAllMeasured = true;
        for (int position = targets.start(); position < targets.end(); position++) {
            add(targets, position);
        }
        emptiestPpm = Math.min(emptiestPpm, fullestPpm);
        emptiestAfterPpm = Math.min(emptiestAfterPpm, fullestAfterPpm);
        isUneven = false;
        isEven = true;
        isAnyShort = false;
        canEmptyFailing = false;
        for (int position = targets.start(); position < targets.end(); position++) {
            if (targets.takesPart(position)) {
                judge(targets, position);
            }
        }
        final long gapPpm = highestLevelPpm - lowestLevelPpm;
        final long startPpm = config.value(Setting.BALANCE_START_PPM);
        // The bounds may be too narrow: nobody knows how much data each width has, nor what placement did above high
        // water.
        final boolean mayGetEvener = bound > 0
                && (highestLevelPpm > config.value(Setting.HIGH_WATER_PPM)
                        ? gapPpm > startPpm
                        : (Long.bitCount(targets.widths()) > 1 || targets.isAnyBoundBroken()) && gapPpm > 2 * startPpm);
        needsSearch = maySearch
                && (targets.corrections().isSearching()
                        || (mayGetEvener && !targets.corrections().isSettled()));
    }

    private void add(final BalanceTargets targets, final int position) {
        final PlanInputs inputs = targets.inputs();
        final long load = targets.load(position);
        final long capacity = targets.capacity(position);
        held += load;
        final long loadPpm = ChunkLoads.ppm(load, capacity);
        if (targets.role(position) == BalanceRole.LEAVES && cluster.level() >= RulesLevel.V0_4) {
            maySearch &= load == 0;
            hasJustDrained |= steering.get(SteeringTable.Field.TICK_AT)
                            - plan.get(targets.chunk(position), targets.tier(), PlanTable.OfTier.DRAINED_AT)
                    < rules.tailMs();
        } else if (targets.isLevelled(position)) {
            maySearch &= inputs.isEligible(position);
            lowestLevelPpm = Math.min(lowestLevelPpm, loadPpm);
            highestLevelPpm = Math.max(highestLevelPpm, loadPpm);
        }
        if (!targets.takesPart(position)) {
            toGo += load - targets.target(position);
            leftOut += targets.role(position) == BalanceRole.LEFT_OUT && capacity > 0 ? 1 : 0;
            return;
        }
        final long over = load - targets.target(position);
        takingPart++;
        bound += targets.role(position) == BalanceRole.BOUND ? 1 : 0;
        surplus += Math.max(0, over);
        isAllMeasured &= inputs.unmeasured(position) == 0;
        lack += Math.max(0, -over);
        largestLack = Math.max(largestLack, -over);
        underWay += inputs.underWay(position);
        if (inputs.isEligible(position)) {
            usableSurplus += Math.max(0, over);
            usableLack += Math.max(0, -over);
        }
        fullestPpm = Math.max(fullestPpm, loadPpm);
        emptiestPpm = Math.min(emptiestPpm, loadPpm);
        final long targetPpm = ChunkLoads.ppm(targets.target(position), capacity);
        fullestAfterPpm = Math.max(fullestAfterPpm, targetPpm);
        emptiestAfterPpm = Math.min(emptiestAfterPpm, targetPpm);
    }

    /** What a chunk lacks counts only as far as others have too much: the rest comes with a drain or a rebuild. */
    private void judge(final BalanceTargets targets, final int position) {
        final long over = targets.load(position) - targets.target(position);
        // Where chunks keep their directions, a surplus may be left that none will take.
        final long off = over > 0
                ? (targets.corrections().keepsDirections() && isAllMeasured ? Math.min(over, lack) : over)
                : Math.min(-over, surplus);
        final long capacity = targets.capacity(position);
        offPpm = Math.max(offPpm, ChunkLoads.ppm(off, capacity));
        if (targets.isSource(position) && hasSegmentToGive(targets, position)) {
            isEven = false;
            isUneven = true;
            canEmptyFailing |= targets.givesAnywhere(position);
        } else if (off > GRAIN_EXTENTS * config.value(Setting.EXTENT_BYTES)
                && off > ConfigTable.share(targets.target(position), config.value(Setting.BALANCE_END_PPM))) {
            // A tight drain fills whatever has space, and what it left above high water should not stay there.
            final boolean isOverfilled = hasJustDrained
                    && over > 0
                    && targets.load(position) > ConfigTable.share(capacity, config.value(Setting.HIGH_WATER_PPM));
            final long startBytes = ConfigTable.share(capacity, config.value(Setting.BALANCE_START_PPM));
            final boolean isFar = off >= startBytes || isOverfilled;
            final boolean mayVary = targets.hasThinData() && off < 2 * startBytes;
            if (targets.corrections().isSettled() && targets.isLevelled(position) && (!isFar || mayVary)) {
                isInDoubt |= isFar;
                return;
            }
            isEven = false;
            isAnyShort |= over < 0;
            isUneven |= isFar;
            areLevelsEven &= !targets.isLevelled(position);
            areLevelsUneven |= isFar && targets.isLevelled(position);
        }
    }

    /** On a failing disk the last segment matters as much as the first. */
    private boolean hasSegmentToGive(final BalanceTargets targets, final int position) {
        final long target = targets.target(position);
        return chunks.segments(targets.chunk(position), targets.tier()) > 0
                && (target == 0 || targets.load(position) - target >= config.value(Setting.EXTENT_BYTES));
    }

    /** Whether a chunk is so far off that balance starts. */
    boolean isUneven() {
        return isUneven;
    }

    /** As {@link #isUneven}, of the sound chunks alone. */
    boolean areLevelsUneven() {
        return areLevelsUneven;
    }

    /** Whether thin data that was even is so far off that balance starts if it stays so. */
    boolean isInDoubt() {
        return isInDoubt;
    }

    /** As {@link #isEven}, of the sound chunks alone. */
    boolean areLevelsEven() {
        return areLevelsEven;
    }

    /** Whether refusals tell what the extents allow: no chunk is away, and no drain runs. */
    boolean maySearch() {
        return maySearch;
    }

    /** Whether a {@link BalanceSearch} runs, or has to before the pool counts as even. */
    boolean needsSearch() {
        return needsSearch;
    }

    /** Whether no thin segment counts twice. */
    boolean isAllMeasured() {
        return isAllMeasured;
    }

    /** Fill of the emptiest sound chunk. */
    long lowestLevelPpm() {
        return lowestLevelPpm;
    }

    /** Whether all are so near that balance ends. */
    boolean isEven() {
        return isEven;
    }

    /** The load below which a chunk with this target gains another segment. As a rule that is the target, which the last segment then passes. */
    long gainsBelow(final long target) {
        final long endPpm = config.value(Setting.BALANCE_END_PPM);
        if (bound > 0 && surplus <= ConfigTable.share(held, endPpm)) {
            // A bound domain lacks the last few extents, and the chunks with a surplus may have none of these. Others
            // take that surplus, and pass on what they can.
            return target + ConfigTable.share(target, endPpm);
        }
        // What many chunks took beyond their targets would be missing at the one that is filled last, and would have to
        // move again.
        return isAnyShort && toGo == 0 ? Math.max(0, target - segmentBytes() + 1) : target;
    }

    /** Whether a segment could move now, by the states of the chunks. */
    boolean canMove() {
        return canEmptyFailing || Math.min(usableSurplus, usableLack) >= config.value(Setting.EXTENT_BYTES);
    }

    /** What the chunks that stay hold beyond their targets: the least that balance must move. */
    public long surplus() {
        return surplus;
    }

    /** What is on its way off them. */
    public long underWay() {
        return underWay;
    }

    /** What the busiest chunk has to read and write, for drains and rebuilds too. Any sibling can be read, so reads spread over all. */
    public long busiest() {
        return Math.max(largestLack, 2 * (surplus + toGo) / Math.max(1, takingPart));
    }

    /** Copies that this chunk makes one after the other, with all its slots for moves in use; 0 where it has none. */
    public long rounds() {
        final int share = FreeSlots.moveShare(config);
        return share == 0 ? 0 : Math.ceilDiv(Math.ceilDiv(busiest(), segmentBytes()), share);
    }

    private long segmentBytes() {
        return segments == 0 ? config.value(Setting.EXTENT_BYTES) : Math.max(1, held / segments);
    }

    public int boundChunks() {
        return bound;
    }

    public int leftOutChunks() {
        return leftOut;
    }

    public long fullestPpm() {
        return fullestPpm;
    }

    public long emptiestPpm() {
        return emptiestPpm;
    }

    public long fullestAfterPpm() {
        return fullestAfterPpm;
    }

    public long emptiestAfterPpm() {
        return emptiestAfterPpm;
    }

    /** The most that a chunk is off, as a share of its capacity. */
    public long offPpm() {
        return offPpm;
    }
}
