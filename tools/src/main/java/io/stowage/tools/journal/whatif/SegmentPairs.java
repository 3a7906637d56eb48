package io.stowage.tools.journal.whatif;

import io.stowage.tools.journal.whatif.Counterparts.SegmentLocation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Pairs one extent manager's segments in the recorded run with their counterparts in the what-if run. Like the engine,
 * it tracks only counts by chunk and space class, not extents, so segments with the same chunk, class and size are
 * interchangeable.
 */
final class SegmentPairs {
    private final TreeMap<Cell, Counterparts> segments = new TreeMap<>();
    private final TreeMap<Cell, Counterparts> rx = new TreeMap<>();
    private final TreeMap<Long, Pending> pending = new TreeMap<>();
    private final Map<Cell, Deque<Departure>> departures = new TreeMap<>();
    private final ThinShares shares;

    SegmentPairs(final ThinShares shares) {
        this.shares = shares;
    }

    /**
     * A chunk and space class, normally of the recorded run.
     *
     * @param chunk the chunk ID, or {@link Counterparts#NOWHERE} for segments that exist only in the what-if run.
     * @param spaceClass {@code tier << 2 | provision << 1 | priority}.
     */
    record Cell(int chunk, int spaceClass) implements Comparable<Cell> {
        @Override
        public int compareTo(final Cell other) {
            final int byChunk = Integer.compare(chunk, other.chunk);
            return byChunk != 0 ? byChunk : Integer.compare(spaceClass, other.spaceClass);
        }
    }

    /** The segments and reposition destinations granted under one space version that no report covers yet. */
    private record Pending(TreeMap<Cell, Counterparts> segments, TreeMap<Cell, Counterparts> rx) {
        private Pending() {
            this(new TreeMap<>(), new TreeMap<>());
        }

        private TreeMap<Cell, Counterparts> of(final boolean isRx) {
            return isRx ? rx : segments;
        }
    }

    /**
     * A granted reposition that will move a segment off a chunk.
     *
     * @param destination the destination chunk in the recorded run.
     * @param isInBoth whether the what-if run granted the reposition too.
     */
    private record Departure(int destination, boolean isInBoth) {}

    /** Records a segment that one or both runs granted. */
    void granted(final long version, final boolean isRx, final Cell cell, final SegmentLocation location) {
        bag(pending.computeIfAbsent(version, key -> new Pending()).of(isRx), cell)
                .add(location, 1);
        if (!isRx) {
            // The segment may be written and measured before it is reported.
            share(cell, location, 1);
        }
    }

    /** Records that a reposition in the recorded run will move a segment off a chunk. */
    void addDeparture(final Cell from, final int destination, final boolean isInBoth) {
        departures.computeIfAbsent(from, key -> new ArrayDeque<>()).add(new Departure(destination, isInBoth));
    }

    /** Discards the pending departures from one chunk to {@code destination}, after a reposition was cancelled. */
    void cancelDeparture(final int destination, final int spaceClass) {
        for (final Map.Entry<Cell, Deque<Departure>> each : departures.entrySet()) {
            if (each.getKey().spaceClass() == spaceClass
                    && each.getValue().removeIf(departure -> departure.destination() == destination)) {
                return;
            }
        }
    }

    /**
     * Releases a segment that no report covers yet, and returns its chunk in the what-if run. An untracked segment is
     * assumed to be on the same chunk.
     */
    int freed(final long version, final boolean isRx, final Cell cell, final long bytes) {
        final Pending open = pending.get(version);
        final Counterparts bag = open == null ? null : open.of(isRx).get(cell);
        if (bag == null || bag.isEmpty()) {
            return cell.chunk();
        }
        final SegmentLocation location = bag.fullest(bytes);
        bag.add(location, -1);
        if (!isRx) {
            share(cell, location, -1);
        }
        return location.chunk();
    }

    /**
     * Marks the grants of all space versions below {@code version} as reported. Segments that only the what-if run
     * granted are dropped unless {@code keepsExtra} is set.
     */
    void cover(final long version, final boolean keepsExtra) {
        final Map<Long, Pending> covered = pending.headMap(version, false);
        for (final Pending each : covered.values()) {
            removeThinShares(each.segments());
            merge(each.segments(), false, keepsExtra);
            merge(each.rx(), true, false);
        }
        covered.clear();
    }

    private void merge(final Map<Cell, Counterparts> granted, final boolean isRx, final boolean keepsExtra) {
        granted.forEach((cell, bag) -> {
            if (cell.chunk() != Counterparts.NOWHERE || keepsExtra) {
                bag.locations().forEach((location, count) -> add(isRx, cell, location, count));
            }
        });
    }

    /** Returns the counterparts of the reported segments, keyed by recorded chunk and class. */
    Map<Cell, Counterparts> segments() {
        return segments;
    }

    /** Returns the counterparts of the reported running repositions, keyed by recorded destination and class. */
    Map<Cell, Counterparts> rx() {
        return rx;
    }

    /** Completes repositions, by converting incoming (rx) segments at their destination into regular ones. */
    void completeRepositions(
            final Cell cell, final long count, final long bytes, final Counterparts.Listener listener) {
        for (long i = 0; i < count; i++) {
            final SegmentLocation location = at(true, cell).fullest(bytes);
            add(true, cell, location, -1);
            add(false, cell, location, 1);
            listener.onChange(location, 1);
        }
    }

    /**
     * Converts thick segments to thin in place, and notifies the listener of each one's location in the what-if run.
     */
    void madeThin(
            final Cell thick,
            final Cell thin,
            final long count,
            final long bytes,
            final Counterparts.Listener listener) {
        for (long i = 0; i < count; i++) {
            final SegmentLocation location = at(false, thick).fullest(bytes);
            add(false, thick, location, -1);
            add(false, thin, location, 1);
            listener.onChange(location, 1);
        }
    }

    /**
     * Adds reported segments whose grants were not part of the replay. They are assumed to be on the same chunk in both
     * runs.
     */
    void addUntracked(final boolean isRx, final Cell cell, final long count, final long bytes) {
        if (count > 0) {
            final long size = Math.max(1, bytes / count);
            add(isRx, cell, new SegmentLocation(cell.chunk(), size), count);
        }
    }

    /** Removes the incoming (rx) segments of repositions that were abandoned. */
    void abandonRepositions(final Cell cell, final long count, final long bytes, final Counterparts.Listener listener) {
        for (long i = 0; i < count; i++) {
            final SegmentLocation location = at(true, cell).fullest(bytes);
            add(true, cell, location, -1);
            listener.onChange(location, -1);
        }
    }

    /**
     * Removes segments from a chunk of the recorded run. After a reposition, the what-if run loses a segment on that
     * same chunk, because the chunk was the reason for the move. Otherwise it loses the counterpart, wherever that is.
     */
    void remove(final Cell cell, final long count, final long bytes, final Counterparts.Listener listener) {
        for (long i = 0; i < count; i++) {
            final Deque<Departure> waiting = departures.get(cell);
            final Departure departure = waiting == null ? null : waiting.poll();
            if (departure == null) {
                listener.onChange(take(cell, at(false, cell).fullest(bytes)), -1);
            } else if (departure.isInBoth()) {
                listener.onChange(takeFromSameChunk(cell, bytes), -1);
            } else {
                keep(cell, departure, bytes);
            }
        }
    }

    private SegmentLocation take(final Cell cell, final SegmentLocation location) {
        add(false, cell, location, -1);
        return location;
    }

    /**
     * Removes a what-if segment from the cell's own chunk, swapping counterparts with another cell if necessary. If
     * that chunk has none, removes any counterpart of the cell. Returns the location removed.
     */
    private SegmentLocation takeFromSameChunk(final Cell cell, final long bytes) {
        final SegmentLocation here = at(false, cell).on(cell.chunk());
        if (here != null) {
            return take(cell, here);
        }
        for (final Map.Entry<Cell, Counterparts> each : segments.entrySet()) {
            final SegmentLocation there = each.getKey().spaceClass() == cell.spaceClass()
                    ? each.getValue().on(cell.chunk())
                    : null;
            if (there != null && each.getKey().chunk() != Counterparts.NOWHERE) {
                final Cell partner = each.getKey();
                final SegmentLocation mine = take(cell, at(false, cell).fullest(bytes));
                add(false, partner, there, -1);
                add(false, partner, mine, 1);
                return there;
            }
        }
        return take(cell, at(false, cell).fullest(bytes));
    }

    /**
     * Handles a reposition that the what-if run refused: its segment stays where it is, and becomes the counterpart of
     * the recorded run's new copy.
     */
    private void keep(final Cell cell, final Departure departure, final long bytes) {
        final SegmentLocation stays = take(cell, at(false, cell).fullest(bytes));
        final Cell arrived = new Cell(departure.destination(), cell.spaceClass());
        for (final boolean isRx : new boolean[] {true, false}) {
            final Counterparts bag = reported(isRx).get(arrived);
            final SegmentLocation nowhere = bag == null ? null : bag.on(Counterparts.NOWHERE);
            if (nowhere != null) {
                add(isRx, arrived, nowhere, -1);
                add(isRx, arrived, stays, 1);
                return;
            }
        }
        add(false, new Cell(Counterparts.NOWHERE, cell.spaceClass()), stays, 1);
    }

    /** Receives each pair of recorded and what-if locations, with its number of segments. */
    interface Visitor {
        void onPair(Cell cell, SegmentLocation location, long segments);
    }

    /** Visits all pairs of segments, whether reported or only granted. Running repositions are omitted. */
    void visit(final Visitor visitor) {
        segments.forEach(
                (cell, bag) -> bag.locations().forEach((location, count) -> visitor.onPair(cell, location, count)));
        pending.values()
                .forEach(open -> open.segments()
                        .forEach((cell, bag) ->
                                bag.locations().forEach((location, count) -> visitor.onPair(cell, location, count))));
    }

    /** Removes all of this extent manager's segments from both runs. */
    void clear() {
        removeThinShares(segments);
        pending.values().forEach(open -> removeThinShares(open.segments()));
        segments.clear();
        rx.clear();
        pending.clear();
        departures.clear();
    }

    private void add(final boolean isRx, final Cell cell, final SegmentLocation location, final long count) {
        bag(reported(isRx), cell).add(location, count);
        if (!isRx) {
            share(cell, location, count);
        }
    }

    private void share(final Cell cell, final SegmentLocation location, final long count) {
        shares.changed(cell, location.chunk(), count * location.bytes());
    }

    private void removeThinShares(final Map<Cell, Counterparts> gone) {
        gone.forEach((cell, bag) -> bag.locations().forEach((location, count) -> share(cell, location, -count)));
    }

    private Map<Cell, Counterparts> reported(final boolean isRx) {
        return isRx ? rx : segments;
    }

    /** Returns the counterparts of a cell's reported segments, which must exist. */
    private Counterparts at(final boolean isRx, final Cell cell) {
        return Objects.requireNonNull(reported(isRx).get(cell), "nothing is reported there");
    }

    private static Counterparts bag(final Map<Cell, Counterparts> where, final Cell cell) {
        return where.computeIfAbsent(cell, key -> new Counterparts());
    }

    /** Returns the number of segments in a set of counterparts, or 0 for null. */
    static long segments(final @Nullable Counterparts bag) {
        return bag == null ? 0 : bag.segments();
    }
}
