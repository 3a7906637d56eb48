package io.stowage.engine.space;

import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.NewDataLimit;
import io.stowage.engine.candidate.PlacedSegments;
import io.stowage.engine.placement.FunnelCount;
import io.stowage.engine.placement.Placement;
import io.stowage.engine.placement.PlacementRequest;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.SpaceClass;

/**
 * Buffers the segments granted to one reservation item until they are written to the tables. One instance is reused.
 *
 * <p>Segments pass through three states, in the order in which they were chosen:
 *
 * <pre>
 *  granted    listed in the reply; no table has changed
 *  counted    added to the candidate index, so that the next choice accounts for them
 *  written    stored in all tables
 * </pre>
 *
 * The client waits only for the first state, and writing in batches lets cache misses overlap. The tables may therefore
 * lag, but only within an item and its reply. This class alone decides when they catch up:
 *
 * <pre>
 *  before                          granted segments are
 *  the next extent                 counted; also written if a chunk nears a limit or the free-space index is open
 *  a choice that reads the tables  written (see {@link Placement#usesIndexOnly})
 *  a refusal for a full table      written, since they may need less than one row each
 *  a rebuild headroom check        written, unless the index shows that there is enough
 *  a refusal's filter statistics   written
 *  the next item or command        written
 * </pre>
 *
 * The destination of a rebuild or move is written immediately.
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

    /**
     * Starts a reservation command. {@code versionSlot} is the index of the extent manager's space version (report
     * counter) under which its items are recorded.
     */
    void open(final int emRow, final int versionSlot) {
        em = emRow;
        slot = versionSlot;
    }

    /**
     * Ends the command: writes pending grants to the tables, and frees the entry for its space version if nothing is
     * reserved under it.
     */
    void close() {
        write();
        reservations.closeVersionIfEmpty(em, slot);
    }

    /** Starts an item. It first writes the previous item's grants, because the new item reads the tables. */
    void begin(final int pool, final int spaceClass, final long bytes) {
        write();
        segments.reset(pool, spaceClass, bytes);
        granted = counted = written = 0;
    }

    /** Returns the list that placement writes its choices to. Entries from {@link #size} on are not granted yet. */
    PlacedSegments segments() {
        return segments;
    }

    /**
     * Returns the number of segments granted to the current request item, whether or not they are in the tables yet.
     */
    int size() {
        return granted;
    }

    /**
     * Marks the next {@code count} chosen segments, which must belong to one extent, as granted. They are written to
     * the tables later.
     */
    void add(final int count) {
        granted += count;
    }

    /**
     * Returns whether the reservation table has {@code more} free rows beyond those that pending grants need. If in
     * doubt it first writes those grants, because they may share rows.
     */
    boolean hasRowsFor(final int more) {
        if (!reservations.hasRowsFor(granted - written + more)) {
            write();
        }
        return reservations.hasRowsFor(more);
    }

    /**
     * Adds the previous extent to the candidate index, and returns whether the reservation table has rows for the next
     * one, of {@code count} segments.
     */
    boolean beginExtent(final int count) {
        count();
        return hasRowsFor(count);
    }

    /** Writes pending grants if the placement's next choice will read the tables. */
    void beforeChoice(final Placement placement) {
        if (!placement.usesIndexOnly()) {
            write();
        }
    }

    /**
     * Returns the bytes that new extents of {@code width} segments can still use under {@code limit}, after the grants
     * so far. It is exact if below {@code wantedBytes}, and otherwise a lower bound. May write pending grants to the
     * tables.
     */
    long headroom(final NewDataLimit limit, final int width, final long wantedBytes) {
        final int tier = SpaceClass.tier(segments.spaceClass());
        final long known = limit.lowerBound(segments.pool(), tier, width);
        if (known >= wantedBytes) {
            return known;
        }
        write();
        return limit.left(segments.pool(), tier, width);
    }

    /**
     * Writes pending grants to the tables, then counts the chunks left after each placement filter, to explain a
     * refusal.
     */
    void countFunnel(final FunnelCount funnel, final PlacementRequest request) {
        write();
        funnel.count(request);
    }

    /**
     * Adds the last granted extent's space to its chunks' usage in the candidate index, if not yet done, so that the
     * next choice accounts for it. If that update must read the tables, first writes pending grants to them.
     */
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

    /** Writes all pending grants to the index and the tables. */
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

    /**
     * Reserves space for the first segment as the destination of a rebuild or move. It is written immediately, because
     * the item makes no further choice.
     */
    void addRx() {
        reservations.addRx(em, slot, segments.chunk(0), segments.spaceClass(), segments.bytes());
        granted = counted = written = 1;
    }

    /**
     * Records that extents of {@code width} segments are now in use in the item's pool and tier, which determines the
     * space kept for rebuilds.
     */
    void recordWidth(final ExtentWidths widths, final int width, final int dataSegments) {
        widths.granted(em, slot, segments.pool(), SpaceClass.tier(segments.spaceClass()), width, dataSegments);
    }

    /** Rolls back all of the item's grants, which restores the tables. */
    void rollBack() {
        write();
        while (granted > 0) {
            final int row = reservations.find(em, slot, segments.chunk(--granted), segments.spaceClass());
            reservations.release(em, slot, row, segments.bytes());
        }
        counted = written = 0;
    }
}
