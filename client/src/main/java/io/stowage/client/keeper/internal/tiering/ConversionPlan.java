package io.stowage.client.keeper.internal.tiering;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.repair.RepairPlan;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Tier;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A planned change of an extent's tier, space class or replica count, with its reason. It is valid only for the layout that it was
 * made for.
 *
 * @param from the extent's present kind.
 * @param segments its present segments.
 * @param pool the pool of their chunks, in which the extent stays.
 * @param isStrict whether new segments need strict spread. A rebuild or drain never does: it would wait for the very
 *     domain that has failed or is being removed.
 */
record ConversionPlan(
        Cause cause,
        Step step,
        ExtentKind from,
        List<Segment> segments,
        ExtentKind target,
        int pool,
        boolean isStrict) {
    /** The reason for changing an extent's tier or space class, most urgent first. */
    enum Cause {
        /** A missing segment has no destination in the extent's tier. */
        REBUILD,
        /** A segment on a draining chunk has no destination in the extent's tier. */
        DRAIN,
        /** The extent's policy does not allow its present tier or space class. */
        POLICY,
        /** The extent is idle or hot, or its tier is full. */
        USAGE
    }

    /**
     * The key of a queue of extents that wait to change their tier or space class. Each combination of cause and step
     * has its own queue, so that one without concurrency permits or space blocks no other.
     */
    record Lane(Cause cause, Step step) {
        static final List<Lane> ALL = Arrays.stream(Cause.values())
                .flatMap(cause -> Arrays.stream(Step.values()).map(step -> new Lane(cause, step)))
                .toList();

        /**
         * The queue of moves down to the CAPACITY tier that are caused by idleness or a full PERFORMANCE tier. The
         * least recently used extent goes first.
         */
        static final Lane IDLE_SINKS = new Lane(Cause.USAGE, Step.SINK);
    }

    enum Step {
        SINK(CommandKind.SINK, Purpose.SINK),
        ELEVATE(CommandKind.ELEVATE, Purpose.ELEVATE),
        /** Moves the extent up to the PERFORMANCE tier and pins it there, as PRIORITIZED data. */
        PIN(null, Purpose.ELEVATE),
        /** Pins or unpins the extent by changing the priority of its space class; no segment moves. */
        RECLASSIFY(null, Purpose.RECLASSIFY),
        /** Makes the segments thin-provisioned without moving them. */
        THIN(null, null),
        /** Adds a stale replica, which a repair then fills. */
        ADD_REPLICA(null, Purpose.NEW),
        DROP_REPLICA(null, null);

        /** The concurrency quota that this step counts against; null if there is none. */
        final @Nullable CommandKind quota;

        /** The purpose of this step's space reservation; null if it reserves nothing. */
        final @Nullable Purpose purpose;

        Step(final @Nullable CommandKind quota, final @Nullable Purpose purpose) {
            this.quota = quota;
            this.purpose = purpose;
        }
    }

    /**
     * Returns the change of tier or space class that an extent needs, or null if it needs none.
     *
     * @param isDue whether the extent is idle enough to move down, or hot enough to move up; it matters only if the
     *     policy allows both tiers and {@code blocked} is null.
     * @param blocked the extent's repair that has no destination in its current tier, or null.
     */
    static @Nullable ConversionPlan of(
            final Extent extent,
            final ExtentPolicy policy,
            final int pool,
            final boolean isDue,
            final @Nullable RepairPlan blocked) {
        final ExtentKind kind = extent.kind();
        final boolean isFast = kind.tier() == Tier.PERFORMANCE;
        final ExtentKind sameTierKind = Extents.kindIn(policy, kind.tier());
        final ExtentKind otherTierKind = isFast ? policy.capacity() : policy.performance();
        if (otherTierKind != null
                && (sameTierKind == null || (blocked == null ? isDue : keepsRedundancy(blocked, otherTierKind)))) {
            final Cause cause = blocked != null
                    ? (blocked.isMove() ? Cause.DRAIN : Cause.REBUILD)
                    : (sameTierKind == null ? Cause.POLICY : Cause.USAGE);
            final Step step = isFast ? Step.SINK : policy.isPinned() ? Step.PIN : Step.ELEVATE;
            return new ConversionPlan(
                    cause,
                    step,
                    kind,
                    extent.segments(),
                    otherTierKind,
                    pool,
                    blocked == null && policy.hasStrictSpread());
        }
        if (sameTierKind == null) {
            return null;
        }
        final Priority priority = SpaceClass.priority(sameTierKind.spaceClass());
        final boolean isThin = SpaceClass.provision(kind.spaceClass()) == Provision.THIN;
        final int spaceClass = SpaceClass.of(
                kind.tier(), isThin ? Provision.THIN : SpaceClass.provision(sameTierKind.spaceClass()), priority);
        if (spaceClass == kind.spaceClass()) {
            return null;
        }
        return new ConversionPlan(
                Cause.POLICY,
                priority == SpaceClass.priority(kind.spaceClass()) ? Step.THIN : Step.RECLASSIFY,
                kind,
                extent.segments(),
                new ExtentKind(
                        spaceClass,
                        kind.segmentBytes(),
                        kind.segments(),
                        kind.dataShards(),
                        kind.pool(),
                        sameTierKind.priority()),
                pool,
                false);
    }

    /**
     * Returns whether an extent may move to the other tier, with the kind {@code other}, because the repair
     * {@code blocked} has no destination in its own tier. Always true if that repair only moves an intact segment. For
     * a rebuild, {@code other} must tolerate at least as many segment losses as the degraded extent still does.
     */
    private static boolean keepsRedundancy(final RepairPlan blocked, final ExtentKind other) {
        return blocked.isMove() || other.segments() - other.needed() >= blocked.redundancyLeft();
    }

    /** Returns the step towards the policy's replica count, or null if that is met or either kind is an erasure code. */
    static @Nullable ConversionPlan resize(final Extent extent, final ExtentPolicy policy, final int pool) {
        final ExtentKind kind = extent.kind();
        final ExtentKind wanted = Extents.kindIn(policy, kind.tier());
        if (wanted == null || wanted.dataShards() + kind.dataShards() > 0 || wanted.segments() == kind.segments()) {
            return null;
        }
        final int change = Integer.signum(wanted.segments() - kind.segments());
        return new ConversionPlan(
                Cause.POLICY,
                change > 0 ? Step.ADD_REPLICA : Step.DROP_REPLICA,
                kind,
                extent.segments(),
                Extents.withSegments(kind, kind.segments() + change),
                pool,
                change > 0 && policy.hasStrictSpread());
    }

    boolean isResize() {
        return step == Step.ADD_REPLICA || step == Step.DROP_REPLICA;
    }

    boolean isRepair() {
        return cause == Cause.REBUILD || cause == Cause.DRAIN;
    }

    Lane lane() {
        return new Lane(cause, step);
    }

    boolean isInPlace() {
        return from.tier() == target.tier();
    }

    boolean writesSegments() {
        return !isInPlace() || step == Step.ADD_REPLICA;
    }

    boolean pins() {
        return step != Step.THIN && !isResize() && ExtentPolicy.of(target).isPinned();
    }

    boolean matches(final @Nullable Extent extent) {
        return extent != null && extent.kind().equals(from) && extent.segments().equals(segments);
    }

    List<Integer> chunks() {
        return segments.stream().map(Segment::chunk).toList();
    }
}
