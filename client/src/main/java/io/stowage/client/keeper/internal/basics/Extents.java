package io.stowage.client.keeper.internal.basics;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.Segment;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Operations on the API's records that only the keeper needs. As members, they would become part of the API. */
@SuppressWarnings("doclint:missing")
public final class Extents {
    /** The segment that a table rebuild did not find, and that awaits its repair. */
    public static final Segment VACANT = new Segment(0, true);

    private Extents() {}

    public static boolean isVacant(final Segment segment) {
        return segment.chunk() == VACANT.chunk();
    }

    /** Returns whether an extent has a segment on the chunk that is not stale. */
    public static boolean isCurrentOn(final Extent extent, final int chunk) {
        return extent.segments().contains(new Segment(chunk, false));
    }

    public static Extent withSegment(final Extent extent, final int index, final Segment segment) {
        final List<Segment> changed = new ArrayList<>(extent.segments());
        changed.set(index, segment);
        return new Extent(extent.id(), extent.kind(), extent.generation(), changed);
    }

    public static ExtentKind withSegments(final ExtentKind kind, final int count) {
        return new ExtentKind(
                kind.spaceClass(), kind.segmentBytes(), count, kind.dataShards(), kind.pool(), kind.priority());
    }

    /** Returns whether segments of both kinds are interchangeable: they differ at most in accounting and replica count. */
    public static boolean areEncodedAlike(final ExtentKind one, final ExtentKind other) {
        return one.segmentBytes() == other.segmentBytes()
                && one.dataShards() == other.dataShards()
                && (one.dataShards() == 0 || one.segments() == other.segments());
    }

    public static @Nullable ExtentKind kindIn(final ExtentPolicy policy, final Tier tier) {
        return tier == Tier.PERFORMANCE ? policy.performance() : policy.capacity();
    }
}
