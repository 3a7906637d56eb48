package io.stowage.engine.space;

import io.stowage.engine.Limits;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.NewDataLimit;
import io.stowage.engine.candidate.PlacedSegments;
import io.stowage.engine.placement.FunnelCount;
import io.stowage.engine.placement.Placement;
import io.stowage.engine.placement.PlacementRequest;
import io.stowage.engine.state.SpaceClass;

/**
 * What an item of a reservation was granted, on its way into the tables. One object for all items of all commands.
 *
 * <p>Segments pass three states, in the order in which they were chosen:
 *
 * <pre>
 *  granted    the reply names them; no table has changed
 *  counted    the index of candidates has them, so that the next extent is chosen beside them
 *  written    every table has them
 *
 *  segments   0 ....... written ....... counted ....... granted
 * </pre>
 *
 * A sender waits for the first state alone, and many segments are written at once, so that they wait for memory together. So the tables may lag
 * behind, but only within an item and its reply. This class alone decides when they catch up:
 *
 * <pre>
 *  before                          what was granted is
 *  the next extent                 counted; written too where a chunk nears a limit, or the rooms of all are followed
 *  a choice that reads the tables  written ({@link Placement#goesByCandidates} says which does not)
 *  a refusal for want of rows      written: it may have needed fewer than one a segment
 *  a look at the headroom          written, unless the index knows that there is enough
 *  the funnel of a refusal         written
 *  the next item, or command       written
 * </pre>
 *
 * The destination of a reposition is written at once.
 */
public final class Grant {
    private final Reservations reservations;
    private final CandidateIndex candidates;
    private final PlacedSegments segments = new PlacedSegments(Limits.MAX_SEGMENTS_PER_REQUEST);
    private int em;
    private int slot;
    private int granted;
    private int counted;
    private int written;

    public Grant(final Reservations reservations, final CandidateIndex candidates) {
        this.reservations = reservations;
        this.candidates = candidates;
    }

    /** Starts a command: its items are granted under a version of an extent manager. */
    void open(final int emRow, final int versionSlot) {
        em = emRow;
        slot = versionSlot;
    }

    /** Ends the command: all is written, and a version under which nothing is reserved is closed. */
    void close() {
        write();
        reservations.closeVersionIfEmpty(em, slot);
    }

    /** Starts an item. What the one before was granted is written, for this one goes by the tables. */
    void begin(final int pool, final int spaceClass, final long bytes) {
        write();
        segments.reset(pool, spaceClass, bytes);
        granted = counted = written = 0;
    }

    /** Where choices are put: those behind the {@link #size} are not granted yet. */
    PlacedSegments segments() {
        return segments;
    }

    /** Segments that were granted. */
    int size() {
        return granted;
    }

    /** Grants the next segments, which are of one extent and were chosen. */
    void add(final int count) {
        granted += count;
    }

    /** Whether the tables have rows for more segments. Those that are not written may need one each, or none. */
    boolean hasRowsFor(final int more) {
        if (!reservations.hasRoomFor(granted - written + more)) {
            write();
        }
        return reservations.hasRoomFor(more);
    }

    /** Starts an extent of so many segments: false where the tables have no rows for them. */
    boolean beginExtent(final int count) {
        count();
        return hasRowsFor(count);
    }

    /** The placement has begun an extent, and is about to choose. */
    void beforeChoice(final Placement placement) {
        if (!placement.goesByCandidates()) {
            write();
        }
    }

    /** What new data may take beside what was granted, bytes: exact where that is less than is wanted, else at least as much. */
    long headroom(final NewDataLimit limit, final int width, final long wantedBytes) {
        final int tier = SpaceClass.tier(segments.spaceClass());
        final long known = limit.known(segments.pool(), tier, width);
        if (known >= wantedBytes) {
            return known;
        }
        write();
        return limit.left(segments.pool(), tier, width);
    }

    /** Counts which chunks are left beside what was granted, for a refusal. */
    void countFunnel(final FunnelCount funnel, final PlacementRequest request) {
        write();
        funnel.count(request);
    }

    /** Has the next choice know of the extent that was granted last, which has no chunk twice. */
    private void count() {
        if (counted < granted) {
            final int from = counted;
            counted = granted;
            if (!candidates.countAhead(segments, from, granted)) {
                writeRows();
                candidates.count(segments, from, granted);
            }
        }
    }

    /** Brings every table up to date. */
    void write() {
        count();
        writeRows();
    }

    private void writeRows() {
        if (written < granted) {
            reservations.add(em, slot, segments, written, granted);
            written = granted;
        }
    }

    /** Grants the first segment as the destination of a reposition, and writes it at once: no choice follows that could wait for it. */
    void addRx() {
        reservations.addRx(em, slot, segments.chunk(0), segments.spaceClass(), segments.bytes());
        granted = counted = written = 1;
    }

    /** Tells how many segments the extents have that were granted. */
    void note(final ExtentWidths widths, final int width) {
        widths.granted(em, slot, segments.pool(), SpaceClass.tier(segments.spaceClass()), width);
    }

    /** Takes all back, so that the tables are as they were before the item. */
    void takeBack() {
        write();
        while (granted > 0) {
            final int row = reservations.find(em, slot, segments.chunk(--granted), segments.spaceClass());
            reservations.giveBack(em, slot, row, segments.bytes());
        }
        counted = written = 0;
    }
}
