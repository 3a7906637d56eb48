package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * What nodes say of the paths to each other, and what comes of it; a row has the number of its node's row, and is there once that has said something.
 *
 * <pre>
 *   0 bits: complains of itself 1, isolated 2, behind a bad uplink 4      4 nodes that it complains of
 *   8 + n * 4: row of such a node                72 since when, ms of the clock without pauses
 *  80 bad periods u16 | good periods u16 | isolations u16 | zeros
 *  88 chunk that speaks for it, row + 1 | from level 3 of the rules on: low half of the incarnation that asked to
 * </pre>
 */
public final class NodeHealthTable extends RowTable {
    /** Nodes that each one probes, and complaints that it can make. */
    public static final int PEERS = 16;

    private static final int BITS = 0;
    private static final int COMPLAINTS = BITS + Integer.BYTES;
    private static final int ACCUSED = COMPLAINTS + Integer.BYTES;
    private static final int SINCE = ACCUSED + PEERS * Integer.BYTES;
    private static final int BAD = SINCE + Long.BYTES;
    private static final int GOOD = BAD + Short.BYTES;
    private static final int ISOLATIONS = GOOD + Short.BYTES;
    private static final int SPEAKER = BAD + Long.BYTES;
    private static final int ASKED = SPEAKER + Integer.BYTES;
    private static final int STRIDE = ASKED + Integer.BYTES;

    private static final int SELF = 1;
    private static final int ISOLATED = 2;
    private static final int UPLINK = 4;

    /** The table came with the second level of the rules. */
    private static final int[] ROW_LENGTHS = {0, STRIDE};

    /**
     * Takes the memory.
     *
     * @param capacity nodes at most.
     */
    public NodeHealthTable(final TableMemory memory, final int capacity) {
        super(memory, "nodeHealth", ROW_LENGTHS, capacity);
    }

    private boolean has(final int node, final int bit) {
        return node < highWater() && (buffer.getInt(offset(node) + BITS) & bit) != 0;
    }

    private void set(final int node, final int bit, final boolean on) {
        if (has(node, bit) != on) {
            makeRow(node);
            final int at = offset(node) + BITS;
            buffer.putInt(at, buffer.getInt(at) ^ bit);
        }
    }

    private void makeRow(final int node) {
        while (node >= highWater()) {
            take();
        }
    }

    /** The chunk that tells of the paths that its node probes, or {@link #NONE} where it probes none. */
    public int speaker(final int node) {
        return node < highWater() ? buffer.getInt(offset(node) + SPEAKER) - 1 : NONE;
    }

    public void speaker(final int node, final int chunk) {
        if (speaker(node) != chunk) {
            makeRow(node);
            buffer.putInt(offset(node) + SPEAKER, chunk + 1);
        }
    }

    /** The speaker of a node asked for its peers. */
    public void asked(final int node, final long incarnation) {
        buffer.putInt(offset(node) + ASKED, (int) incarnation);
    }

    /** A chunk started anew. If that program has not asked for peers, it neither probes nor answers: it may be an older version. */
    public void restarted(final int node, final int chunk, final long incarnation) {
        if (speaker(node) == chunk && buffer.getInt(offset(node) + ASKED) != (int) incarnation) {
            clearComplaints(node);
            speaker(node, NONE);
        }
    }

    /** Whether a node says that its own link is poor. */
    public boolean complainsOfItself(final int node) {
        return has(node, SELF);
    }

    public boolean isIsolated(final int node) {
        return has(node, ISOLATED);
    }

    public void isolated(final int node, final boolean is) {
        set(node, ISOLATED, is);
    }

    /** Whether the rack of a node is fine inside, and cannot be reached from outside. */
    public boolean isBehindUplink(final int node) {
        return has(node, UPLINK);
    }

    public void behindUplink(final int node, final boolean is) {
        set(node, UPLINK, is);
    }

    /** Forgets what a node complained of. */
    public void clearComplaints(final int node) {
        if (node < highWater()) {
            set(node, SELF, false);
            buffer.setMemory(offset(node) + COMPLAINTS, BAD - COMPLAINTS, (byte) 0);
        }
    }

    /** A node complains of another one, or of itself; what is too much is left out. */
    public void complain(final int node, final int of, final long activeMs) {
        makeRow(node);
        final int offset = offset(node);
        buffer.putLong(offset + SINCE, activeMs);
        final int count = complaints(node);
        if (of == node) {
            set(node, SELF, true);
        } else if (count < PEERS) {
            buffer.putInt(offset + ACCUSED + count * Integer.BYTES, of);
            buffer.putInt(offset + COMPLAINTS, count + 1);
        }
    }

    public int complaints(final int node) {
        return node < highWater() ? buffer.getInt(offset(node) + COMPLAINTS) : 0;
    }

    public long complainedAtMs(final int node) {
        return buffer.getLong(offset(node) + SINCE);
    }

    /** Whether a node complains of another one. */
    public boolean complainsOf(final int node, final int of) {
        for (int i = complaints(node) - 1; i >= 0; i--) {
            if (buffer.getInt(offset(node) + ACCUSED + i * Integer.BYTES) == of) {
                return true;
            }
        }
        return false;
    }

    /** Whether nothing is known against the path between two nodes. */
    public boolean isPathGood(final NodeTable nodes, final int from, final int to) {
        return from == to
                || (!complainsOf(from, to)
                        && !complainsOf(to, from)
                        && (nodes.rack(from) == nodes.rack(to) || !(isBehindUplink(from) || isBehindUplink(to))));
    }

    /** Periods in a row in which a node was bad. */
    public int badPeriods(final int node) {
        return figure(node, BAD);
    }

    /** Periods in a row in which hardly anybody complained of a node. */
    public int goodPeriods(final int node) {
        return figure(node, GOOD);
    }

    public void periods(final int node, final int bad, final int good) {
        if (bad != badPeriods(node) || good != goodPeriods(node)) {
            makeRow(node);
            buffer.putShort(offset(node) + BAD, (short) Math.min(bad, 0xFFFF));
            buffer.putShort(offset(node) + GOOD, (short) Math.min(good, 0xFFFF));
        }
    }

    /** How often a node was isolated. */
    public int isolations(final int node) {
        return figure(node, ISOLATIONS);
    }

    public void isolations(final int node, final int count) {
        buffer.putShort(offset(node) + ISOLATIONS, (short) Math.min(count, 0xFFFF));
    }

    private int figure(final int node, final int at) {
        return node < highWater() ? buffer.getShort(offset(node) + at) & 0xFFFF : 0;
    }

    /** A node goes. */
    public void forget(final int node) {
        if (node < highWater()) {
            buffer.setMemory(offset(node), STRIDE, (byte) 0);
        }
    }

    /** Drops the rows of nodes that are gone, at the end. */
    public void trimTo(final int nodes) {
        while (highWater() > nodes) {
            dropLast();
        }
    }
}
