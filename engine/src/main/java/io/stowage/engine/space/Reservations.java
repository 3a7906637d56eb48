package io.stowage.engine.space;

import io.stowage.engine.candidate.PlacedSegments;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.ReservationTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;
import io.stowage.engine.table.Invariant;
import io.stowage.engine.table.RowTable;

/**
 * Adds, releases and drops reservations. It keeps the reservation rows, the extent managers' totals and the chunks'
 * reserved-byte counters consistent.
 */
public final class Reservations {
    /** The batch size: large enough for cache misses to overlap, and small enough that the rows stay in cache. */
    private static final int BATCH_ROWS = 96;

    private final ExtentManagerTable ems;
    private final ReservationTable rows;
    private final SpaceAccounting accounting;
    private final int[] found = new int[BATCH_ROWS];

    /** Never read. Writing it keeps the prefetching reads from being optimised away. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    public Reservations(final Tables tables, final SpaceAccounting accounting) {
        ems = tables.ems;
        rows = tables.reservations;
        this.accounting = accounting;
    }

    boolean hasRowsFor(final int more) {
        return rows.count() + more <= rows.limit();
    }

    /**
     * Reserves space for the segments at indexes {@code from} to {@code to}, exclusive, under the extent manager's
     * space version (report counter) at index {@code slot}. Several may be on one chunk. Each batch reads all its rows
     * before changing any, so that cache misses overlap.
     */
    void add(final int em, final int slot, final PlacedSegments segments, final int from, final int to) {
        final int spaceClass = segments.spaceClass();
        final long bytes = segments.bytes();
        for (int start = from; start < to; start += found.length) {
            final int end = Math.min(start + found.length, to);
            for (int i = start; i < end; i++) {
                found[i - start] = rows.find(em, slot, segments.chunk(i), spaceClass);
            }
            // The shorter this loop, the more of its cache misses overlap.
            long read = 0;
            for (int i = start; i < end; i++) {
                read ^= accounting.touch(segments.chunk(i), spaceClass) ^ rows.touch(found[i - start]);
            }
            touched = read;
            for (int i = start; i < end; i++) {
                final int row = found[i - start];
                rows.add(row == RowTable.NONE ? findOrCreate(em, slot, segments.chunk(i), spaceClass) : row, bytes, 1);
            }
            accounting.reserve(segments, start, end);
        }
        ems.addReserved(em, slot, (to - from) * bytes, to - from);
    }

    /**
     * Reserves space on the destination of a rebuild or move, under the extent manager's space version (report counter)
     * at index {@code slot}.
     */
    void addRx(final int em, final int slot, final int chunk, final int spaceClass, final long bytes) {
        rows.addRx(findOrCreate(em, slot, chunk, spaceClass), bytes, 1);
        ems.addReservedRx(em, slot, bytes, 1);
        accounting.addToClass(chunk, spaceClass, Term.THICK_RX, Term.THIN_RX, bytes);
    }

    private int findOrCreate(final int em, final int slot, final int chunk, final int spaceClass) {
        final int row = rows.find(em, slot, chunk, spaceClass);
        return row == RowTable.NONE ? create(em, slot, chunk, spaceClass) : row;
    }

    private int create(final int em, final int slot, final int chunk, final int spaceClass) {
        final int row = rows.create(em, slot, chunk, spaceClass, ems.firstReservation(em, slot));
        ems.firstReservation(em, slot, row);
        return row;
    }

    /**
     * Returns the matching reservation row, or {@link RowTable#NONE}. {@code slot} is the index of the extent manager's
     * space version (report counter). The row stays valid until its last segment is released or a report covers it.
     */
    int find(final int em, final int slot, final int chunk, final int spaceClass) {
        return rows.find(em, slot, chunk, spaceClass);
    }

    /**
     * Returns whether {@code count} segments of size {@code bytes} can be subtracted from a reservation row, leaving
     * its bytes and segments both positive or both zero. {@code rx} selects the reservations for incoming copies
     * instead of those for new segments.
     */
    boolean holds(final int row, final boolean rx, final long bytes, final int count) {
        final long reserved = reservedBytes(row, rx);
        final int segments = rx ? rows.rxSegments(row) : rows.segments(row);
        return segments > count ? reserved > bytes * count : reserved == bytes * count && segments == count;
    }

    long reservedBytes(final int row, final boolean rx) {
        return rx ? rows.rxBytes(row) : rows.bytes(row);
    }

    /**
     * Releases one segment of a reservation row. It was never written, so its bytes become free at once. {@code slot}
     * is the index of the extent manager's space version (report counter).
     */
    void release(final int em, final int slot, final int row, final long bytes) {
        rows.add(row, -bytes, -1);
        ems.addReserved(em, slot, -bytes, -1);
        accounting.addToClass(rows.chunk(row), rows.spaceClass(row), Term.THICK_PENDING, Term.THIN_PENDING, -bytes);
        removeIfEmpty(em, slot, row);
    }

    /**
     * Releases from a reservation row the destination space of a rebuild or move that never started. {@code slot} is
     * the index of the extent manager's space version (report counter).
     */
    void releaseRx(final int em, final int slot, final int row, final long bytes) {
        rows.addRx(row, -bytes, -1);
        ems.addReservedRx(em, slot, -bytes, -1);
        accounting.addToClass(rows.chunk(row), rows.spaceClass(row), Term.THICK_RX, Term.THIN_RX, -bytes);
        removeIfEmpty(em, slot, row);
    }

    private void removeIfEmpty(final int em, final int slot, final int row) {
        if (rows.isEmpty(row)) {
            ems.firstReservation(em, slot, rows.remove(row, ems.firstReservation(em, slot)));
        }
    }

    void closeVersionIfEmpty(final int em, final int slot) {
        if (ems.firstReservation(em, slot) == RowTable.NONE) {
            ems.closeVersion(em, slot);
        }
    }

    /** Receives each reservation that is dropped because a report covers it. */
    interface DropListener {
        void onDropped(int em, int chunk, int spaceClass, long bytes, long rxBytes);
    }

    /**
     * Drops the extent manager's reservations made under a space version (report counter) below {@code version},
     * because a report now covers them. Subtracts each from its chunk's reserved bytes, and passes it to
     * {@code dropped}.
     */
    void dropBelow(final int em, final long version, final DropListener dropped) {
        for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
            final long open = ems.version(em, slot);
            if (open != 0 && open < version) {
                drop(em, slot, dropped);
            }
        }
    }

    private void drop(final int em, final int slot, final DropListener dropped) {
        int row = ems.firstReservation(em, slot);
        while (row != RowTable.NONE) {
            final int chunk = rows.chunk(row);
            final int spaceClass = rows.spaceClass(row);
            final long bytes = rows.bytes(row);
            final long rxBytes = rows.rxBytes(row);
            accounting.addToClass(chunk, spaceClass, Term.THICK_PENDING, Term.THIN_PENDING, -bytes);
            accounting.addToClass(chunk, spaceClass, Term.THICK_RX, Term.THIN_RX, -rxBytes);
            dropped.onDropped(em, chunk, spaceClass, bytes, rxBytes);
            row = rows.remove(row, row);
        }
        ems.addReserved(em, slot, -ems.versionBytes(em, slot), 0);
        ems.addReservedRx(em, slot, -ems.versionRxBytes(em, slot), 0);
        ems.closeVersion(em, slot);
    }

    /** Recomputes each extent manager's reserved bytes from the reservation rows, and checks the stored totals. */
    public void verify() {
        int found = 0;
        for (int em = 0; em < ems.highWater(); em++) {
            long pending = 0;
            for (int slot = 0; ems.isUsed(em) && slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
                long bytes = 0;
                long rxBytes = 0;
                for (int row = ems.firstReservation(em, slot); row != RowTable.NONE; row = rows.next(row)) {
                    bytes += rows.bytes(row);
                    rxBytes += rows.rxBytes(row);
                    found++;
                    Invariant.check(!rows.isEmpty(row), "no reservation row is empty");
                }
                Invariant.checkEquals(bytes, ems.versionBytes(em, slot), "bytes reserved under a version", em);
                Invariant.checkEquals(rxBytes, ems.versionRxBytes(em, slot), "rx reserved under a version", em);
                pending += bytes + rxBytes;
            }
            Invariant.checkEquals(pending, ems.isUsed(em) ? ems.pendingBytes(em) : 0, "pending bytes", em);
        }
        Invariant.checkEquals(found, rows.count(), "reservation rows are all in a list", 0);
    }
}
