package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores the degraded network paths that each node reports (its <i>complaints</i>), and the resulting isolation state.
 * Rows match those of the node table, and are created on first write. Row layout, by byte offset:
 *
 * <pre>
 *   0 flags: 1 own link degraded, 2 isolated, 4 behind a degraded uplink
 *   4 number of reported peers            8 their node rows, 4 bytes each
 *  72 time of the report, ms without Stowage's pauses
 *  80 consecutive bad periods            82 consecutive good periods
 *  84 number of isolations               86 zeros
 *  88 probing chunk, row + 1             92 low half of its incarnation, from feature level 3 on
 * </pre>
 */
public final class NodeHealthTable extends RowTable {
    /** The maximum number of peers that a node probes and can report. */
    public static final int PEERS = 16;

    private static final int BITS = 0;
    private static final int COMPLAINTS = BITS + Integer.BYTES;
    private static final int REPORTED_PEERS = COMPLAINTS + Integer.BYTES;
    private static final int SINCE = REPORTED_PEERS + PEERS * Integer.BYTES;
    private static final int BAD = SINCE + Long.BYTES;
    private static final int GOOD = BAD + Short.BYTES;
    private static final int ISOLATIONS = GOOD + Short.BYTES;
    private static final int PROBER = BAD + Long.BYTES;
    private static final int PROBER_INCARNATION = PROBER + Integer.BYTES;
    private static final int STRIDE = PROBER_INCARNATION + Integer.BYTES;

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
            ensureRow(node);
            final int at = offset(node) + BITS;
            buffer.putInt(at, buffer.getInt(at) ^ bit);
        }
    }

    private void ensureRow(final int node) {
        while (node >= highWater()) {
            allocateRow();
        }
    }

    /** Returns the row of the chunk whose daemon probes the network on behalf of a node, or {@link #NONE}. */
    public int prober(final int node) {
        return node < highWater() ? buffer.getInt(offset(node) + PROBER) - 1 : NONE;
    }

    public void prober(final int node, final int chunk) {
        if (prober(node) != chunk) {
            ensureRow(node);
            buffer.putInt(offset(node) + PROBER, chunk + 1);
        }
    }

    /**
     * Stores the restart counter of the daemon that probes the network for the node, so that {@link #restarted} can
     * detect that it has been replaced.
     */
    public void proberIncarnation(final int node, final long incarnation) {
        buffer.putInt(offset(node) + PROBER_INCARNATION, (int) incarnation);
    }

    /**
     * Handles a chunk daemon's restart. If the chunk probes the network for its node and the new process
     * ({@code incarnation}) has not requested peers, clears that role and the node's reports of bad paths. The process
     * may be an older version that does not probe.
     */
    public void restarted(final int node, final int chunk, final long incarnation) {
        if (prober(node) == chunk && buffer.getInt(offset(node) + PROBER_INCARNATION) != (int) incarnation) {
            clearComplaints(node);
            prober(node, NONE);
        }
    }

    /** Returns whether the node reports that its own link is degraded. */
    public boolean reportsBadLink(final int node) {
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

    /** Clears the node's reports of degraded network paths, including that of its own link. */
    public void clearComplaints(final int node) {
        if (node < highWater()) {
            set(node, SELF, false);
            buffer.setMemory(offset(node) + COMPLAINTS, BAD - COMPLAINTS, (byte) 0);
        }
    }

    /**
     * Stores a node's report of a degraded network path to {@code peer}, or of its own link if both are the same. Peers
     * beyond {@link #PEERS} are ignored. {@code activeMs}, log time minus server pauses, dates the report for expiry.
     */
    public void addComplaint(final int node, final int peer, final long activeMs) {
        ensureRow(node);
        final int offset = offset(node);
        buffer.putLong(offset + SINCE, activeMs);
        final int count = complaints(node);
        if (peer == node) {
            set(node, SELF, true);
        } else if (count < PEERS) {
            buffer.putInt(offset + REPORTED_PEERS + count * Integer.BYTES, peer);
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
    public boolean reportsBadPathTo(final int node, final int peer) {
        for (int i = complaints(node) - 1; i >= 0; i--) {
            if (buffer.getInt(offset(node) + REPORTED_PEERS + i * Integer.BYTES) == peer) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the network path between two nodes is usable: neither reports it as degraded, and it crosses no
     * degraded rack uplink. Always true for the same node.
     */
    public boolean isPathGood(final NodeTable nodes, final int from, final int to) {
        return from == to
                || (!reportsBadPathTo(from, to)
                        && !reportsBadPathTo(to, from)
                        && (nodes.rack(from) == nodes.rack(to) || !(isBehindUplink(from) || isBehindUplink(to))));
    }

    /**
     * Returns the number of consecutive evaluation periods, up to the node's latest, in which too many of its probing
     * peers reported a degraded path to it, or it reported its own link as degraded.
     */
    public int badPeriods(final int node) {
        return unsignedShort(node, BAD);
    }

    /**
     * Returns the number of consecutive evaluation periods, up to the node's latest, in which almost no peer reported a
     * degraded path to it, and it did not report its own link as degraded.
     */
    public int goodPeriods(final int node) {
        return unsignedShort(node, GOOD);
    }

    public void periods(final int node, final int bad, final int good) {
        if (bad != badPeriods(node) || good != goodPeriods(node)) {
            ensureRow(node);
            buffer.putShort(offset(node) + BAD, (short) Math.min(bad, 0xFFFF));
            buffer.putShort(offset(node) + GOOD, (short) Math.min(good, 0xFFFF));
        }
    }

    /** Returns how many times the node has been isolated for a degraded network since it was registered. */
    public int isolations(final int node) {
        return unsignedShort(node, ISOLATIONS);
    }

    public void isolations(final int node, final int count) {
        buffer.putShort(offset(node) + ISOLATIONS, (short) Math.min(count, 0xFFFF));
    }

    private int unsignedShort(final int node, final int at) {
        return node < highWater() ? buffer.getShort(offset(node) + at) & 0xFFFF : 0;
    }

    /** Clears the row of a removed node. */
    public void clearRow(final int node) {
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
