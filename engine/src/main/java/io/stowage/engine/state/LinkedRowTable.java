package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/** A table whose rows form doubly linked lists. The owner of each list stores its head. */
public abstract class LinkedRowTable extends RowTable {
    /** The bytes of one pair of links in a row: the next row + 1, then the previous row + 1. */
    public static final int LINKS_LENGTH = 2 * Integer.BYTES;

    private final Links links;

    public LinkedRowTable(
            final TableMemory memory, final String name, final int stride, final int capacity, final int linksAt) {
        this(memory, name, new int[] {stride}, capacity, linksAt);
    }

    public LinkedRowTable(
            final TableMemory memory,
            final String name,
            final int[] rowLengths,
            final int capacity,
            final int linksAt) {
        super(memory, name, rowLengths, capacity);
        links = new Links(linksAt);
    }

    public final int next(final int row) {
        return links.next(row);
    }

    /**
     * Makes {@code row} the head of a list. The caller must store the new head.
     *
     * @param first the list's current head, or {@link #NONE} if it is empty.
     */
    public final void link(final int row, final int first) {
        links.link(row, first);
    }

    /**
     * Removes a row from its list without freeing it. Returns true if it was the head, which the caller must then
     * update.
     */
    public final boolean unlink(final int row) {
        return links.unlink(row);
    }

    /** Points the neighbours of a moved row to its new index, and returns whether it is the head. */
    public final boolean relink(final int row) {
        return links.relink(row);
    }

    /** One pair of link fields. A row with several pairs can be in several lists. */
    protected final class Links {
        private final int nextAt;
        private final int previousAt;

        /** Uses the link fields at byte offset {@code at} of each row. */
        Links(final int at) {
            nextAt = at;
            previousAt = at + Integer.BYTES;
        }

        int next(final int row) {
            return buffer.getInt(offset(row) + nextAt) - 1;
        }

        int previous(final int row) {
            return buffer.getInt(offset(row) + previousAt) - 1;
        }

        void link(final int row, final int first) {
            buffer.putInt(offset(row) + nextAt, first + 1);
            buffer.putInt(offset(row) + previousAt, 0);
            if (first != NONE) {
                buffer.putInt(offset(first) + previousAt, row + 1);
            }
        }

        boolean unlink(final int row) {
            return connect(row, next(row), previous(row));
        }

        boolean relink(final int row) {
            return connect(row, row, row);
        }

        /**
         * Points the row's predecessor to {@code newNext} and its successor to {@code newPrevious}. Returns whether the row has
         * no predecessor.
         */
        private boolean connect(final int row, final int newNext, final int newPrevious) {
            final int next = next(row);
            final int previous = previous(row);
            if (next != NONE) {
                buffer.putInt(offset(next) + previousAt, newPrevious + 1);
            }
            if (previous != NONE) {
                buffer.putInt(offset(previous) + nextAt, newNext + 1);
            }
            return previous == NONE;
        }
    }
}
