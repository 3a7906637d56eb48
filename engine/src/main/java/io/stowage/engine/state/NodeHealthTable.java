package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores the degraded network paths that each node reports (its <i>complaints</i>), and the resulting isolation state.
 * Rows match those of the node table, and are created on first write.
 *
 * <pre>
 *   0 bits: own link degraded 1, isolated 2, behind a degraded uplink 4      4 number of complaints
 *   8 + n * 4: row of a reported peer            72 time of the report, ms without Stowage's pauses
 *  80 bad periods u16 | good periods u16 | isolations u16 | zeros
 *  88 probing chunk, row + 1 | from feature level 3 on: low half of the incarnation that requested peers
 * </pre>
 */
public final class NodeHealthTable extends RowTable {
    /** The maximum number of peers that a node probes and can report. */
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

    /** Row length by feature level. The table was added at level 2. */
    private static final int[] ROW_LENGTHS = {0, STRIDE};

    /** Allocates the table for up to {@code capacity} nodes. */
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

    /** Returns the row of the chunk that probes and reports paths for a node, or {@link #NONE}. */
    public int speaker(final int node) {
        return node < highWater() ? buffer.getInt(offset(node) + SPEAKER) - 1 : NONE;
    }

    public void speaker(final int node, final int chunk) {
        if (speaker(node) != chunk) {
            makeRow(node);
            buffer.putInt(offset(node) + SPEAKER, chunk + 1);
        }
    }

    /** Records the incarnation under which the node's probing chunk requested its peers. */
    public void asked(final int node, final long incarnation) {
        buffer.putInt(offset(node) + ASKED, (int) incarnation);
    }

    /**
     * Clears a restarted chunk's role as its node's prober, unless the new incarnation has requested peers. It may be
     * an older version that neither sends nor answers probes.
     */
    public void restarted(final int node, final int chunk, final long incarnation) {
        if (speaker(node) == chunk && buffer.getInt(offset(node) + ASKED) != (int) incarnation) {
            clearComplaints(node);
            speaker(node, NONE);
        }
    }

    /** Returns whether the node reports that its own link is degraded. */
    public boolean complainsOfItself(final int node) {
        return has(node, SELF);
    }

    public boolean isIsolated(final int node) {
        return has(node, ISOLATED);
    }

    public void isolated(final int node, final boolean is) {
        set(node, ISOLATED, is);
    }

    /** Returns whether the uplink of the node's rack is considered degraded. Paths within the rack are unaffected. */
    public boolean isBehindUplink(final int node) {
        return has(node, UPLINK);
    }

    public void behindUplink(final int node, final boolean is) {
        set(node, UPLINK, is);
    }

    /** Clears the degraded paths that the node has reported. */
    public void clearComplaints(final int node) {
        if (node < highWater()) {
            set(node, SELF, false);
            buffer.setMemory(offset(node) + COMPLAINTS, BAD - COMPLAINTS, (byte) 0);
        }
    }

    /**
     * Records that a node reports a degraded path to a peer, or its own link if both are the same. Reports beyond
     * {@link #PEERS} are ignored.
     */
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

    /** Returns whether the first node reports a degraded path to the second. */
    public boolean complainsOf(final int node, final int of) {
        for (int i = complaints(node) - 1; i >= 0; i--) {
            if (buffer.getInt(offset(node) + ACCUSED + i * Integer.BYTES) == of) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether neither node reports the path as degraded, and it crosses no degraded uplink. */
    public boolean isPathGood(final NodeTable nodes, final int from, final int to) {
        return from == to
                || (!complainsOf(from, to)
                        && !complainsOf(to, from)
                        && (nodes.rack(from) == nodes.rack(to) || !(isBehindUplink(from) || isBehindUplink(to))));
    }

    /** Returns the number of consecutive periods in which the node's network was rated bad. */
    public int badPeriods(final int node) {
        return figure(node, BAD);
    }

    /** Returns the number of consecutive periods in which almost no prober reported the node. */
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

    /** Returns how often the node has been isolated. */
    public int isolations(final int node) {
        return figure(node, ISOLATIONS);
    }

    public void isolations(final int node, final int count) {
        buffer.putShort(offset(node) + ISOLATIONS, (short) Math.min(count, 0xFFFF));
    }

    private int figure(final int node, final int at) {
        return node < highWater() ? buffer.getShort(offset(node) + at) & 0xFFFF : 0;
    }

    /** Clears the row of a removed node. */
    public void forget(final int node) {
        if (node < highWater()) {
            buffer.setMemory(offset(node), STRIDE, (byte) 0);
        }
    }

    /** Drops trailing rows of removed nodes, so that at most {@code nodes} remain. */
    public void trimTo(final int nodes) {
        while (highWater() > nodes) {
            dropLast();
        }
    }
}
