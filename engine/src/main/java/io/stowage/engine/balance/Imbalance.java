package io.stowage.engine.balance;

import io.stowage.codecs.BalanceRole;
import io.stowage.engine.candidate.FreeSlots;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.PlanTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.Tables;

/**
 * Summarizes how far the chunks of a pool's tier will be from their {@link BalanceTargets} once running moves finish.
 * Sizes are bytes, excluding the unwritten parts of thin segments.
 */
public final class Imbalance {
    /**
     * The tolerance around a target, in extents. Balance cannot get closer, because segments are indivisible and no
     * move may leave its destination fuller than its source.
     */
    static final int TOLERANCE_EXTENTS = 2;

    private final ClusterTable cluster;
    private final SteeringTable steering;
    private final BalanceRules rules;
    private final ChunkTable chunks;
    private final ConfigTable config;
    private final PlanTable plan;

    private long surplus;
    private long usableSurplus;
    private long usableDeficit;
    private long evacuationBytes;
    private long inFlightBytes;
    private long largestDeficit;
    private long held;
    private int pool;
    private long segments;
    private int takingPart;
    private int bound;
    private int leftOut;
    private long fullestPpm;
    private long emptiestPpm;
    private long fullestAfterPpm;
    private long emptiestAfterPpm;
    private long deviationPpm;
    private boolean isUneven;
    private boolean isEven;
    private boolean isAnyShort;
    private long deficit;
    private boolean isAllMeasured;
    private long lowestLevelPpm;
    private long highestLevelPpm;
    private boolean areHealthyUneven;
    private boolean areHealthyEven;
    private boolean isTentativelyUneven;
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

    /** Recomputes how far the chunks' loads are from {@code targets}, which must already be computed. */
    public void measure(final BalanceTargets targets) {
        surplus = usableSurplus = usableDeficit = evacuationBytes = inFlightBytes = largestDeficit = held = 0;
        pool = targets.pool();
        segments = targets.inputs().segments();
        fullestPpm = fullestAfterPpm = deviationPpm = 0;
        emptiestPpm = emptiestAfterPpm = Integer.MAX_VALUE;
        takingPart = bound = leftOut = 0;
        deficit = highestLevelPpm = 0;
        lowestLevelPpm = Integer.MAX_VALUE;
        maySearch = cluster.level() >= FeatureLevel.V0_4;
        hasJustDrained = areHealthyUneven = isTentativelyUneven = false;
        areHealthyEven = isAllMeasured = true;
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
                classify(targets, position);
            }
        }
        final long gapPpm = highestLevelPpm - lowestLevelPpm;
        final long startPpm = config.value(Setting.BALANCE_START_PPM);
        // The bounds may be too tight: the amount of data per width is unknown, as is the spread of data placed above
        // the high-water mark.
        final boolean mayImprove = bound > 0
                && (highestLevelPpm > config.value(Setting.HIGH_WATER_PPM, pool)
                        ? gapPpm > startPpm
                        : (Long.bitCount(targets.widths()) > 1 || targets.isAnyBoundBroken()) && gapPpm > 2 * startPpm);
        needsSearch = maySearch
                && (targets.corrections().isSearching()
                        || (mayImprove && !targets.corrections().isSettled()));
    }

    private void add(final BalanceTargets targets, final int position) {
        final PlanInputs inputs = targets.inputs();
        final long load = targets.load(position);
        final long capacity = targets.capacity(position);
        held += load;
        final long loadPpm = ChunkLoads.ppm(load, capacity);
        if (targets.role(position) == BalanceRole.LEAVES && cluster.level() >= FeatureLevel.V0_4) {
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
            evacuationBytes += load - targets.target(position);
            leftOut += targets.role(position) == BalanceRole.LEFT_OUT && capacity > 0 ? 1 : 0;
            return;
        }
        final long over = load - targets.target(position);
        takingPart++;
        bound += targets.role(position) == BalanceRole.BOUND ? 1 : 0;
        surplus += Math.max(0, over);
        isAllMeasured &= inputs.unmeasured(position) == 0;
        deficit += Math.max(0, -over);
        largestDeficit = Math.max(largestDeficit, -over);
        inFlightBytes += inputs.inFlightBytes(position);
        if (inputs.isEligible(position)) {
            usableSurplus += Math.max(0, over);
            usableDeficit += Math.max(0, -over);
        }
        fullestPpm = Math.max(fullestPpm, loadPpm);
        emptiestPpm = Math.min(emptiestPpm, loadPpm);
        final long targetPpm = ChunkLoads.ppm(targets.target(position), capacity);
        fullestAfterPpm = Math.max(fullestAfterPpm, targetPpm);
        emptiestAfterPpm = Math.min(emptiestAfterPpm, targetPpm);
    }

    /**
     * Updates the flags that start and end rebalancing with one chunk's deviation from its target load. A shortfall is
     * capped at the total that other chunks hold above their targets, because only drains and rebuilds can supply the
     * rest.
     */
    private void classify(final BalanceTargets targets, final int position) {
        final TargetCorrections corrections = targets.corrections();
        final long over = targets.load(position) - targets.target(position);
        // While chunks are fixed as sources or destinations, a surplus may remain that no chunk will take.
        final long deviation = over > 0
                ? (corrections.keepsDirections() && isAllMeasured ? Math.min(over, deficit) : over)
                : Math.min(-over, surplus);
        final long capacity = targets.capacity(position);
        deviationPpm = Math.max(deviationPpm, ChunkLoads.ppm(deviation, capacity));
        if (targets.isFailingSource(position) && hasSegmentToMove(targets, position)) {
            isEven = false;
            isUneven = true;
            canEmptyFailing |= targets.mayExceedTargets(position);
        } else if (deviation > TOLERANCE_EXTENTS * config.value(Setting.EXTENT_BYTES)
                && deviation > ConfigTable.share(targets.target(position), config.value(Setting.BALANCE_END_PPM))) {
            // A drain that is short of space fills any chunk. Data that it left above the high-water mark should move
            // again.
            final boolean isOverfilled = hasJustDrained
                    && over > 0
                    && targets.load(position) > ConfigTable.share(capacity, config.value(Setting.HIGH_WATER_PPM, pool));
            final long startBytes = ConfigTable.share(capacity, config.value(Setting.BALANCE_START_PPM));
            final boolean isFar = deviation >= startBytes || isOverfilled;
            final boolean mayVary = targets.hasThinData() && deviation < 2 * startBytes;
            if (corrections.isSettled() && targets.isLevelled(position) && (!isFar || mayVary)) {
                // The accepted load was a single sample, so a chunk that is near its computed target has not drifted.
                final long gap = Math.abs(targets.load(position) - corrections.uncorrected(position));
                isTentativelyUneven |= isFar && (gap >= startBytes || cluster.level() < FeatureLevel.V0_6);
                return;
            }
            isEven = false;
            isAnyShort |= over < 0;
            isUneven |= isFar;
            areHealthyEven &= !targets.isLevelled(position);
            areHealthyUneven |= isFar && targets.isLevelled(position);
        }
    }

    /**
     * Returns whether a failing chunk has segments, and is either to be emptied or at least one extent above its target
     * load. The usual tolerance does not apply, because every segment is at risk.
     */
    private boolean hasSegmentToMove(final BalanceTargets targets, final int position) {
        final long target = targets.target(position);
        return chunks.segments(targets.chunk(position), targets.tier()) > 0
                && (target == 0 || targets.load(position) - target >= config.value(Setting.EXTENT_BYTES));
    }

    /**
     * Returns whether rebalancing should start, because a chunk is far from its target load or a failing chunk has a
     * segment to evacuate.
     */
    boolean isUneven() {
        return isUneven;
    }

    /** Returns whether any chunk with a healthy disk is far enough from its target load for rebalancing to start. */
    boolean areHealthyUneven() {
        return areHealthyUneven;
    }

    /**
     * Returns whether a chunk in a pool with thin data has drifted moderately from the load that was accepted as
     * balanced. This may be fluctuation, so it restarts rebalancing only if it persists.
     */
    boolean isTentativelyUneven() {
        return isTentativelyUneven;
    }

    /** Returns whether all chunks with healthy disks are close enough to their target loads for rebalancing to end. */
    boolean areHealthyEven() {
        return areHealthyEven;
    }

    /**
     * Returns whether {@link BalanceSearch}, the fallback for unreachable targets, may run. Refused moves reflect
     * lasting constraints only if no chunk is unavailable and no drain is running.
     */
    boolean maySearch() {
        return maySearch;
    }

    /**
     * Returns whether {@link BalanceSearch}, which moves data to any emptier chunk, is allowed and either running or
     * worth trying. It is worth trying if estimated failure domain limits, which may be too tight, leave the chunks
     * unevenly filled.
     */
    boolean needsSearch() {
        return needsSearch;
    }

    /**
     * Returns whether the usage measurements of the chunks being rebalanced are known to include all their thin
     * segments. Until then, a new segment may count twice: as an estimate and in the measurement.
     */
    boolean isAllMeasured() {
        return isAllMeasured;
    }

    /**
     * Returns the lowest fill ratio, once running moves finish, among the chunks that have healthy disks and take part
     * in rebalancing, or {@link Integer#MAX_VALUE} if there are none.
     */
    long lowestLevelPpm() {
        return lowestLevelPpm;
    }

    /** Returns whether all chunks are close enough to their targets for balance to end. */
    boolean isEven() {
        return isEven;
    }

    /**
     * Returns the load in bytes below which a chunk with this target load may receive another segment. Normally this is
     * {@code target}. It is about one segment less if overshooting would leave another chunk short, and slightly more
     * if the last surplus may have to pass through other chunks.
     */
    long receiveLimit(final long target) {
        final long endPpm = config.value(Setting.BALANCE_END_PPM);
        if (bound > 0 && surplus <= ConfigTable.share(held, endPpm)) {
            // A bounded domain still needs a few extents, which the chunks with a surplus may not hold. Let other
            // chunks take that surplus and pass on what they can.
            return target + ConfigTable.share(target, endPpm);
        }
        // If many chunks overshot their targets, the last one to be filled would fall short, and data would have to
        // move again.
        return isAnyShort && evacuationBytes == 0 ? Math.max(0, target - segmentBytes() + 1) : target;
    }

    /**
     * Returns whether rebalancing has something to move: a failing chunk can be evacuated, or the available chunks have
     * both a total surplus and a total deficit of at least one extent.
     */
    boolean canMove() {
        return canEmptyFailing || Math.min(usableSurplus, usableDeficit) >= config.value(Setting.EXTENT_BYTES);
    }

    /**
     * Returns the total bytes by which the chunks being rebalanced will exceed their target loads once running moves
     * finish. This is the minimum that remains to be moved.
     */
    public long surplus() {
        return surplus;
    }

    /** Returns the bytes of moves off the chunks being rebalanced that are granted but not yet reported as finished. */
    public long inFlightBytes() {
        return inFlightBytes;
    }

    /**
     * Estimates the bytes that the busiest chunk must still read and write until rebalancing, drains and rebuilds
     * finish. Reads spread over all chunks, because any segment of an extent can be the source.
     */
    public long busiestChunkBytes() {
        return Math.max(largestDeficit, 2 * (surplus + evacuationBytes) / Math.max(1, takingPart));
    }

    /**
     * Estimates how many successive batches of concurrent copies the busiest chunk needs until rebalancing, drains and
     * rebuilds finish. Returns 0 if the limit on concurrent moves is 0.
     */
    public long rounds() {
        final int share = FreeSlots.moveLimit(config, pool);
        return share == 0 ? 0 : Math.ceilDiv(Math.ceilDiv(busiestChunkBytes(), segmentBytes()), share);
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

    /**
     * Returns the largest distance of any chunk being rebalanced from its target load once running moves finish, in
     * parts per million of its capacity. A shortfall counts only as far as other chunks have a surplus.
     */
    public long deviationPpm() {
        return deviationPpm;
    }
}
