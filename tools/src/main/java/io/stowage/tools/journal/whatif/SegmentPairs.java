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
     * A map key made of a chunk, normally of the recorded history, and a space class.
     *
     * @param chunk the chunk ID, or {@link Counterparts#NOWHERE} for segments that exist only in the what-if replay.
     * @param spaceClass a bit field: tier in bit 2, thick or thin in bit 1, priority in bit 0.
     */
    record Cell(int chunk, int spaceClass) implements Comparable<Cell> {
        @Override
        public int compareTo(final Cell other) {
            final int byChunk = Integer.compare(chunk, other.chunk);
            return byChunk != 0 ? byChunk : Integer.compare(spaceClass, other.spaceClass);
        }
    }

    /**
     * The new segments, and the destinations of segment copies ({@code rx}), that were reserved under one version
     * number and that no space report includes yet.
     */
    private record Pending(TreeMap<Cell, Counterparts> segments, TreeMap<Cell, Counterparts> rx) {
        private Pending() {
            this(new TreeMap<>(), new TreeMap<>());
        }

        private TreeMap<Cell, Counterparts> of(final boolean isRx) {
            return isRx ? rx : segments;
        }
    }

    /**
     * A granted rebuild or move that will take a segment off a chunk.
     *
     * @param destination the destination chunk in the recorded history.
     * @param isInBoth whether the what-if replay granted it too.
     */
    private record Departure(int destination, boolean isInBoth) {}

    /**
     * Pairs a newly reserved segment's recorded chunk ({@code cell}) with its {@code location} in the what-if replay,
     * so that later reports and releases can be translated. Either side may have refused it.
     *
     * @param version the version number with which the reservation was tagged.
     * @param isRx whether it is the destination of a rebuild or move.
     */
    void granted(final long version, final boolean isRx, final Cell cell, final SegmentLocation location) {
        bag(pending.computeIfAbsent(version, key -> new Pending()).of(isRx), cell)
                .add(location, 1);
        if (!isRx) {
            // The segment may be written and measured before it is reported.
            share(cell, location, 1);
        }
    }

    /**
     * Records a pending rebuild or move from one chunk to another, so that a later removal from the source is treated
     * as that move and not as a deletion.
     *
     * @param isInBoth whether the what-if replay granted it, as well as the recorded history.
     */
    void addDeparture(final Cell from, final int destination, final boolean isInBoth) {
        departures.computeIfAbsent(from, key -> new ArrayDeque<>()).add(new Departure(destination, isInBoth));
    }

    /**
     * Forgets the pending moves to {@code destination} from the first source chunk that has any in this space class.
     * Called when a move is cancelled.
     */
    void cancelDeparture(final int destination, final int spaceClass) {
        for (final Map.Entry<Cell, Deque<Departure>> each : departures.entrySet()) {
            if (each.getKey().spaceClass() == spaceClass
                    && each.getValue().removeIf(departure -> departure.destination() == destination)) {
                return;
            }
        }
    }

    /**
     * Releases one reserved but unreported segment on the recorded chunk {@code cell}, and returns its chunk in the
     * what-if replay: the same chunk if it is untracked, or {@link Counterparts#NOWHERE} if the replay refused it.
     *
     * @param version the version number with which the reservation was tagged.
     * @param isRx whether it is the destination of a rebuild or move.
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
     * Marks all segments reserved under version numbers below {@code version} as included in a space report. Segments
     * that only the what-if replay granted are dropped unless {@code keepsExtra} is set.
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

    /**
     * Returns the what-if locations of the reported segments, keyed by their chunk and space class in the recorded
     * history.
     */
    Map<Cell, Counterparts> segments() {
        return segments;
    }

    /**
     * Returns the what-if destinations of the reported segment copies in progress, keyed by their destination and space
     * class in the recorded history.
     */
    Map<Cell, Counterparts> rx() {
        return rx;
    }

    /**
     * Converts {@code count} segments of {@code bytes} each, which were being copied to the recorded chunk
     * {@code cell}, into stored ones. Notifies the listener of each one's location in the what-if replay.
     */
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
     * Converts {@code count} segments of {@code bytes} each from thick to thin provisioning on the same chunk. Notifies
     * the listener of each one's location in the what-if replay.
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
     * Adds {@code count} reported segments, of {@code bytes} in total, whose reservations were not part of the replay.
     * They are assumed to be on {@code cell}'s chunk in both the recorded history and the what-if replay.
     *
     * @param isRx whether they are still being copied there.
     */
    void addUntracked(final boolean isRx, final Cell cell, final long count, final long bytes) {
        if (count > 0) {
            final long size = Math.max(1, bytes / count);
            add(isRx, cell, new SegmentLocation(cell.chunk(), size), count);
        }
    }

    /**
     * Removes {@code count} segments of {@code bytes} each, whose copy to the recorded chunk {@code cell} was
     * abandoned. Notifies the listener of each one's location in the what-if replay.
     */
    void abandonRepositions(final Cell cell, final long count, final long bytes, final Counterparts.Listener listener) {
        for (long i = 0; i < count; i++) {
            final SegmentLocation location = at(true, cell).fullest(bytes);
            add(true, cell, location, -1);
            listener.onChange(location, -1);
        }
    }

    /**
     * Removes segments from a chunk of the recorded history, and notifies the listener of what the what-if replay
     * loses. For a deletion, that is the paired segment. For a move, it is preferably a segment on the same chunk,
     * which was the reason for the move, or nothing if the replay refused the move.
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
     * Removes a segment that the what-if replay has on {@code cell}'s chunk, re-pairing segments if necessary. If it
     * has none there, removes any segment paired with {@code cell}. Returns the location removed.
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
     * Handles a recorded move that the what-if replay refused: the replay's segment stays where it is, and is paired
     * with the recorded move's destination.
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

    /**
     * Visits the recorded and what-if locations of all segments, whether reported or only reserved. Copies in progress
     * are omitted.
     */
    void visit(final Visitor visitor) {
        segments.forEach(
                (cell, bag) -> bag.locations().forEach((location, count) -> visitor.onPair(cell, location, count)));
        pending.values()
                .forEach(open -> open.segments()
                        .forEach((cell, bag) ->
                                bag.locations().forEach((location, count) -> visitor.onPair(cell, location, count))));
    }

    /** Forgets all of this extent manager's segments, reservations and pending moves. */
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

    /**
     * Returns the what-if locations of a recorded chunk's reported segments, or of its incoming copies if {@code isRx}.
     * Throws if there is no entry.
     */
    private Counterparts at(final boolean isRx, final Cell cell) {
        return Objects.requireNonNull(reported(isRx).get(cell), "nothing is reported there");
    }

    private static Counterparts bag(final Map<Cell, Counterparts> where, final Cell cell) {
        return where.computeIfAbsent(cell, key -> new Counterparts());
    }

    static long segments(final @Nullable Counterparts bag) {
        return bag == null ? 0 : bag.segments();
    }
}
