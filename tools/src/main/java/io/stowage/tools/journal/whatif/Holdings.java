package io.stowage.tools.journal.whatif;

import io.stowage.tools.journal.whatif.Bag.Spot;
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
final class Holdings {
    private final TreeMap<Cell, Bag> segments = new TreeMap<>();
    private final TreeMap<Cell, Bag> rx = new TreeMap<>();
    private final TreeMap<Long, Pending> pending = new TreeMap<>();
    private final Map<Cell, Deque<Departure>> departures = new TreeMap<>();
    private final ThinShares shares;

    Holdings(final ThinShares shares) {
        this.shares = shares;
    }

    /**
     * A chunk and space class, normally of the recorded run.
     *
     * @param chunk the chunk ID, or {@link Bag#NOWHERE} for segments that exist only in the what-if run.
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
    private record Pending(TreeMap<Cell, Bag> segments, TreeMap<Cell, Bag> rx) {
        private Pending() {
            this(new TreeMap<>(), new TreeMap<>());
        }

        private TreeMap<Cell, Bag> of(final boolean isRx) {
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
    void granted(final long version, final boolean isRx, final Cell cell, final Spot spot) {
        bag(pending.computeIfAbsent(version, key -> new Pending()).of(isRx), cell)
                .add(spot, 1);
        if (!isRx) {
            // The segment may be written and measured before it is reported.
            share(cell, spot, 1);
        }
    }

    /** Records that a reposition in the recorded run will move a segment off a chunk. */
    void departs(final Cell from, final int destination, final boolean isInBoth) {
        departures.computeIfAbsent(from, key -> new ArrayDeque<>()).add(new Departure(destination, isInBoth));
    }

    /** Discards the pending departures from one chunk to {@code destination}, after a reposition was cancelled. */
    void stays(final int destination, final int spaceClass) {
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
        final Bag bag = open == null ? null : open.of(isRx).get(cell);
        if (bag == null || bag.isEmpty()) {
            return cell.chunk();
        }
        final Spot spot = bag.fullest(bytes);
        bag.add(spot, -1);
        if (!isRx) {
            share(cell, spot, -1);
        }
        return spot.chunk();
    }

    /**
     * Marks the grants of all space versions below {@code version} as reported. Segments that only the what-if run
     * granted are dropped unless {@code keepsExtra} is set.
     */
    void cover(final long version, final boolean keepsExtra) {
        final Map<Long, Pending> covered = pending.headMap(version, false);
        for (final Pending each : covered.values()) {
            forget(each.segments());
            merge(each.segments(), false, keepsExtra);
            merge(each.rx(), true, false);
        }
        covered.clear();
    }

    private void merge(final Map<Cell, Bag> granted, final boolean isRx, final boolean keepsExtra) {
        granted.forEach((cell, bag) -> {
            if (cell.chunk() != Bag.NOWHERE || keepsExtra) {
                bag.spots().forEach((spot, count) -> add(isRx, cell, spot, count));
            }
        });
    }

    /** Returns the counterparts of the reported segments, keyed by recorded chunk and class. */
    Map<Cell, Bag> segments() {
        return segments;
    }

    /** Returns the counterparts of the reported running repositions, keyed by recorded destination and class. */
    Map<Cell, Bag> rx() {
        return rx;
    }

    /** Completes repositions, by converting incoming (rx) segments at their destination into regular ones. */
    void arrived(final Cell cell, final long count, final long bytes, final Bag.Listener told) {
        for (long i = 0; i < count; i++) {
            final Spot spot = at(true, cell).fullest(bytes);
            add(true, cell, spot, -1);
            add(false, cell, spot, 1);
            told.onChange(spot, 1);
        }
    }

    /**
     * Converts thick segments to thin in place, and notifies the listener of each one's location in the what-if run.
     */
    void madeThin(final Cell thick, final Cell thin, final long count, final long bytes, final Bag.Listener told) {
        for (long i = 0; i < count; i++) {
            final Spot spot = at(false, thick).fullest(bytes);
            add(false, thick, spot, -1);
            add(false, thin, spot, 1);
            told.onChange(spot, 1);
        }
    }

    /**
     * Adds reported segments whose grants were not part of the replay. They are assumed to be on the same chunk in both
     * runs.
     */
    void found(final boolean isRx, final Cell cell, final long count, final long bytes) {
        if (count > 0) {
            final long size = Math.max(1, bytes / count);
            add(isRx, cell, new Spot(cell.chunk(), size), count);
        }
    }

    /** Removes the incoming (rx) segments of repositions that were abandoned. */
    void rxGone(final Cell cell, final long count, final long bytes, final Bag.Listener told) {
        for (long i = 0; i < count; i++) {
            final Spot spot = at(true, cell).fullest(bytes);
            add(true, cell, spot, -1);
            told.onChange(spot, -1);
        }
    }

    /**
     * Removes segments from a chunk of the recorded run. After a reposition, the what-if run loses a segment on that
     * same chunk, because the chunk was the reason for the move. Otherwise it loses the counterpart, wherever that is.
     */
    void gone(final Cell cell, final long count, final long bytes, final Bag.Listener told) {
        for (long i = 0; i < count; i++) {
            final Deque<Departure> waiting = departures.get(cell);
            final Departure departure = waiting == null ? null : waiting.poll();
            if (departure == null) {
                told.onChange(take(cell, at(false, cell).fullest(bytes)), -1);
            } else if (departure.isInBoth()) {
                told.onChange(takeOn(cell, bytes), -1);
            } else {
                keep(cell, departure, bytes);
            }
        }
    }

    private Spot take(final Cell cell, final Spot spot) {
        add(false, cell, spot, -1);
        return spot;
    }

    /**
     * Removes a what-if segment from the cell's own chunk, swapping counterparts with another cell if necessary. If
     * that chunk has none, removes any counterpart of the cell. Returns the location removed.
     */
    private Spot takeOn(final Cell cell, final long bytes) {
        final Spot here = at(false, cell).on(cell.chunk());
        if (here != null) {
            return take(cell, here);
        }
        for (final Map.Entry<Cell, Bag> each : segments.entrySet()) {
            final Spot there = each.getKey().spaceClass() == cell.spaceClass()
                    ? each.getValue().on(cell.chunk())
                    : null;
            if (there != null && each.getKey().chunk() != Bag.NOWHERE) {
                final Cell partner = each.getKey();
                final Spot mine = take(cell, at(false, cell).fullest(bytes));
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
        final Spot stays = take(cell, at(false, cell).fullest(bytes));
        final Cell arrived = new Cell(departure.destination(), cell.spaceClass());
        for (final boolean isRx : new boolean[] {true, false}) {
            final Bag bag = reported(isRx).get(arrived);
            final Spot nowhere = bag == null ? null : bag.on(Bag.NOWHERE);
            if (nowhere != null) {
                add(isRx, arrived, nowhere, -1);
                add(isRx, arrived, stays, 1);
                return;
            }
        }
        add(false, new Cell(Bag.NOWHERE, cell.spaceClass()), stays, 1);
    }

    /** Receives each pair of recorded and what-if locations, with its number of segments. */
    interface Visitor {
        void onPair(Cell cell, Spot spot, long segments);
    }

    /** Visits all pairs of segments, whether reported or only granted. Running repositions are omitted. */
    void visit(final Visitor visitor) {
        segments.forEach((cell, bag) -> bag.spots().forEach((spot, count) -> visitor.onPair(cell, spot, count)));
        pending.values()
                .forEach(open -> open.segments()
                        .forEach((cell, bag) ->
                                bag.spots().forEach((spot, count) -> visitor.onPair(cell, spot, count))));
    }

    /** Removes all of this extent manager's segments from both runs. */
    void clear() {
        forget(segments);
        pending.values().forEach(open -> forget(open.segments()));
        segments.clear();
        rx.clear();
        pending.clear();
        departures.clear();
    }

    private void add(final boolean isRx, final Cell cell, final Spot spot, final long count) {
        bag(reported(isRx), cell).add(spot, count);
        if (!isRx) {
            share(cell, spot, count);
        }
    }

    private void share(final Cell cell, final Spot spot, final long count) {
        shares.changed(cell, spot.chunk(), count * spot.bytes());
    }

    private void forget(final Map<Cell, Bag> gone) {
        gone.forEach((cell, bag) -> bag.spots().forEach((spot, count) -> share(cell, spot, -count)));
    }

    private Map<Cell, Bag> reported(final boolean isRx) {
        return isRx ? rx : segments;
    }

    /** Returns the counterparts of a cell's reported segments, which must exist. */
    private Bag at(final boolean isRx, final Cell cell) {
        return Objects.requireNonNull(reported(isRx).get(cell), "nothing is reported there");
    }

    private static Bag bag(final Map<Cell, Bag> where, final Cell cell) {
        return where.computeIfAbsent(cell, key -> new Bag());
    }

    /** Returns the number of segments in a set of counterparts, or 0 for null. */
    static long segments(final @Nullable Bag bag) {
        return bag == null ? 0 : bag.segments();
    }
}
