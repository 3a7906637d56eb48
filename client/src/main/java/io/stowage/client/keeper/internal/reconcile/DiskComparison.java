package io.stowage.client.keeper.internal.reconcile;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.keeper.internal.listing.DiskSegment;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.table.ExtentAccounting;
import io.stowage.client.keeper.internal.table.ExtentsByChunk;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.table.TableChange;
import io.stowage.client.keeper.internal.trust.Fencing;
import io.stowage.codecs.ApplicationCall;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares one disk with the extent table, in steps of bounded work. It reads the expected segments from the table,
 * lists the disk, records the differences in {@link Listings}, queues orphaned segments for deletion, and marks missing
 * or outdated ones as stale if the extent stays readable without them.
 *
 * <p>Table and disk change meanwhile. A segment therefore counts as missing only if the table had it as non-stale in
 * the same tier both before and after the listing, and it is compared with the generation from before the listing.
 */
@SuppressWarnings("doclint:missing")
public final class DiskComparison {
    /** The cost of one durable save, in table lookups. */
    private static final int SAVE_WORK = 16;

    /** The cost of judging a segment that the table does not refer to. */
    private static final int JUDGE_WORK = 3;

    private static final int MAX_DELETION_LOOKUPS = 64;

    private enum Phase {
        FENCE,
        AWAIT_FENCE,
        READ_TABLE,
        AWAIT_LISTING,
        CHECK_LISTING,
        MARK_MISSING,
        DONE,
        FAILED
    }

    /** A stale mark that is to be made, and the number of expected segments that it accounts for. */
    private record Mark(long extent, Supplier<@Nullable TableChange> start, int missing) {}

    private final Chunk chunk;
    private final TableAccess table;
    private final DiskAccess disks;
    private final Fencing fencing;
    private final Listings listings;
    private final SegmentReview review;
    private final CallDispatcher calls;
    private final long began;
    private final ExtentsByChunk.Walk walk;

    /** The pages of expected segments, keyed by their first extent id. */
    private final NavigableMap<Long, ExpectedSegments> expected = new TreeMap<>();

    /** The listed segments without an extent, for which the table has yet to answer whether that was deleted. */
    private final Queue<DiskSegment> awaitingLookup = new ArrayDeque<>();

    /** The mark that waits for another change of its extent, or for a free slot. The comparison pauses meanwhile. */
    private @Nullable Mark nextMark;

    private int pendingMarks;
    private Phase phase;
    private @Nullable Iterator<DiskSegment> listing;
    private int marked;

    /** The expected segments that were not found so far, and that the table may still list as current. */
    private long unconfirmed;

    private long requestedAtNs;
    private boolean isComplete = true;

    public DiskComparison(
            final Chunk chunk,
            final ExtentAccounting accounting,
            final TableAccess table,
            final DiskAccess disks,
            final Fencing fencing,
            final Listings listings,
            final SegmentReview review,
            final CallDispatcher calls) {
        this.chunk = chunk;
        this.table = table;
        this.disks = disks;
        this.fencing = fencing;
        this.listings = listings;
        this.review = review;
        this.calls = calls;
        began = listings.sequence();
        phase = fencing.isUsed() ? Phase.FENCE : Phase.READ_TABLE;
        walk = accounting.extentsOn(chunk.id());
    }

    boolean isDone() {
        return phase == Phase.DONE;
    }

    /** Returns whether listing the disk has failed. */
    boolean hasFailed() {
        return phase == Phase.FAILED;
    }

    /**
     * Returns whether an expected segment was missing or outdated in the disk's listing, and the extent table may still
     * have it as non-stale. Always false until the whole listing has been checked.
     */
    boolean contradictsTable() {
        return unconfirmed > 0 && (phase == Phase.MARK_MISSING || phase == Phase.DONE);
    }

    /** Returns the {@link Listings#sequence} at which this comparison began. */
    long began() {
        return began;
    }

    /** Returns for how long the disk's listing has been outstanding; 0 if it is not. */
    long waitedNs(final long nowNs) {
        return phase == Phase.AWAIT_LISTING || phase == Phase.AWAIT_FENCE ? nowNs - requestedAtNs : 0;
    }

    /**
     * Returns false if a table lookup, or saving a segment as stale, has failed so far in this comparison of a disk
     * with the extent table. True does not mean that the comparison has finished.
     */
    boolean isComplete() {
        return isComplete;
    }

    /**
     * Performs the next step of comparing the disk with the extent table. Returns its approximate cost, in table
     * lookups; 0 while waiting for the disk's listing or the table, and after the comparison has ended.
     */
    int step(final long nowNs) {
        if (nextMark != null) {
            return mark(nextMark) ? SAVE_WORK : 0;
        }
        return switch (phase) {
            case FENCE -> fencing.isReady() ? fence(nowNs) : 0;
            case READ_TABLE -> readTable(nowNs);
            case CHECK_LISTING -> checkListing(nowNs);
            case MARK_MISSING -> markMissing(nowNs);
            case AWAIT_FENCE, AWAIT_LISTING, DONE, FAILED -> 0;
        };
    }

    /** Shuts out earlier keepers first, because their calls could otherwise outdate the listing. */
    private int fence(final long nowNs) {
        final long epoch = fencing.epoch();
        phase = Phase.AWAIT_FENCE;
        requestedAtNs = nowNs;
        calls.start(
                ApplicationCall.LIST,
                chunk.id(),
                "fence chunk " + chunk.id(),
                () -> disks.fence(chunk, epoch).thenApply(Fencing::requireValid),
                answer -> {
                    fencing.onAnswer(answer);
                    phase = answer > epoch ? Phase.FENCE : Phase.READ_TABLE;
                },
                () -> phase = Phase.FAILED);
        return 1;
    }

    private @Nullable Extent lookUpOrSkip(final long id) {
        try {
            return table.extent(id);
        } catch (final TableUnavailableException ignored) {
            skip(id);
            return null;
        }
    }

    /** Skips only this extent, so that it does not hide other missing segments. The listing does not vouch for it. */
    private void skip(final long id) {
        isComplete = false;
        listings.markUnconfirmed(id, chunk.id());
    }

    private int readTable(final long nowNs) {
        final long[] ids = walk.next();
        final ExpectedSegments page = new ExpectedSegments(chunk.id(), ids);
        boolean isAnyExpected = false;
        for (int i = 0; i < ids.length; i++) {
            final Extent extent = lookUpOrSkip(ids[i]);
            if (extent != null && Extents.isCurrentOn(extent, chunk.id())) {
                page.expect(i, extent);
                isAnyExpected = true;
                unconfirmed += extent.generation() > 0 ? 1 : 0;
            }
        }
        if (isAnyExpected) {
            expected.put(ids[0], page);
        }
        if (!walk.hasNext()) {
            phase = Phase.AWAIT_LISTING;
            requestedAtNs = nowNs;
            calls.start(
                    ApplicationCall.LIST,
                    chunk.id(),
                    "list the segments of chunk " + chunk.id(),
                    () -> disks.list(chunk),
                    segments -> {
                        listing = segments;
                        phase = Phase.CHECK_LISTING;
                    },
                    () -> phase = Phase.FAILED);
        }
        return 1 + ids.length;
    }

    private int checkListing(final long nowNs) {
        if (!awaitingLookup.isEmpty()
                && table.isDeletionAnswered(awaitingLookup.element().extent())) {
            return check(awaitingLookup.remove(), nowNs);
        }
        if (listing != null && listing.hasNext()) {
            return awaitingLookup.size() < MAX_DELETION_LOOKUPS ? check(listing.next(), nowNs) : 0;
        }
        if (!awaitingLookup.isEmpty()) {
            return 0;
        }
        listing = null;
        phase = Phase.MARK_MISSING;
        return 1;
    }

    private int check(final DiskSegment segment, final long nowNs) {
        try {
            return compare(segment, nowNs);
        } catch (final TableUnavailableException ignored) {
            skip(segment.extent());
            // It may be a stray, which a copy must not overwrite unnoticed.
            listings.onFound(chunk.id(), segment, null, began, false, nowNs);
            return SAVE_WORK;
        }
    }

    private int compare(final DiskSegment segment, final long nowNs) {
        final boolean hasOwnId = segment.chunk() == chunk.id();
        final DiskSegment before = hasOwnId ? markFound(segment) : null;
        final Extent extent = table.extent(segment.extent());
        if (hasOwnId && extent != null && segment.isCurrentIn(extent)) {
            return before == null ? 1 : checkCurrent(segment, before, extent, nowNs);
        }
        if (extent == null && !table.isDeletionAnswered(segment.extent())) {
            awaitingLookup.add(segment);
            return JUDGE_WORK;
        }
        return review.onStray(chunk.id(), segment, extent, began, nowNs) ? JUDGE_WORK : 1;
    }

    /** Checks a segment that the table had as current both before and after the listing. */
    private int checkCurrent(
            final DiskSegment segment, final DiskSegment before, final Extent extent, final long nowNs) {
        final boolean isWrongShard = segment.generation() >= before.generation()
                && segment.isOtherShard(before)
                && segment.isOtherShard(extent);
        if (!isWrongShard) {
            review.onCurrent(segment, before, extent, began, nowNs);
            return 1;
        }
        listings.onStray(chunk.id(), segment, began);
        mark(new Mark(extent.id(), () -> review.onWrongShard(segment, began, nowNs), 0));
        return SAVE_WORK;
    }

    /** Ticks off an expected segment unless the listed one is outdated. Returns the expected one, or null. */
    private @Nullable DiskSegment markFound(final DiskSegment segment) {
        final Map.Entry<Long, ExpectedSegments> entry = expected.floorEntry(segment.extent());
        if (entry == null) {
            return null;
        }
        final ExpectedSegments page = entry.getValue();
        final int at = page.indexOf(segment.extent());
        final DiskSegment before = at < 0 ? null : page.get(at);
        if (before == null || (segment.tier() != null && segment.tier() != before.tier())) {
            return null;
        }
        if (segment.generation() >= before.generation()) {
            page.tickOff(at);
            unconfirmed -= before.generation() > 0 ? 1 : 0;
        }
        return before;
    }

    private int markMissing(final long nowNs) {
        final Map.Entry<Long, ExpectedSegments> entry = expected.firstEntry();
        if (entry == null) {
            if (pendingMarks > 0) {
                return 0;
            }
            phase = Phase.DONE;
            return 1;
        }
        final ExpectedSegments page = entry.getValue();
        while (marked < page.size()) {
            final DiskSegment before = page.get(marked++);
            if (before != null && before.generation() > 0) {
                mark(new Mark(before.extent(), () -> review.onMissing(chunk.id(), before, began, nowNs), 1));
                return SAVE_WORK;
            }
        }
        expected.pollFirstEntry();
        marked = 0;
        return SAVE_WORK;
    }

    /** Starts a mark. Returns false if it must wait. */
    private boolean mark(final Mark mark) {
        if (table.isPending(mark.extent) || !table.acceptsOwnChange(0)) {
            nextMark = mark;
            return false;
        }
        nextMark = null;
        try {
            await(mark.start.get(), mark.missing);
        } catch (final TableUnavailableException ignored) {
            skip(mark.extent);
        }
        return true;
    }

    /** Keeps this comparison from ending before a stale mark, which accounts for {@code missing} expected segments. */
    private void await(final @Nullable TableChange mark, final int missing) {
        if (mark == null) {
            return;
        }
        pendingMarks++;
        mark.whenAnswered(() -> {
            pendingMarks--;
            if (mark.isStored()) {
                unconfirmed -= missing;
            } else {
                isComplete = false;
            }
        });
    }
}
