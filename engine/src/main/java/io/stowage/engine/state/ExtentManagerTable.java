package io.stowage.engine.state;

import io.stowage.engine.Limits;
import io.stowage.engine.table.LongIndex;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Extent managers: incarnation, last report and the space versions with open reservations.
 *
 * <pre>
 *    0 first space row + 1 (in a free row: the next free one + 1)         4 id: 0 in a free row
 *    8 space rows       12 owes a report u8 | its report is from before a restore u8
 *   16 incarnation      24 last version                32 last seen, ms  40 capabilities
 *   48 reported bytes   56 pending bytes               64 newest session
 *   72 + slot * 48: version (0: free; negative: of an incarnation before), since ms, bytes, rx bytes, segments | rows, first reservation + 1
 *  from level 2 of the rules on: 456 first reposition + 1                       460 first quota + 1
 *  464 segments that it misses: at risk | one left | more left | waiting for a slot | for space | unrecoverable (level 3)       488 slots needed
 *  from level 3 on: 496 last seen, ms without Stowage's pauses                  504 number of its newest reposition that expired
 *  512 its {@link Mover} fields, 8 bytes each
 *  from level 4 on:
 *  576 its {@link Safety} fields, 8 bytes each; then for each stop check its {@link Answer} fields, 8 bytes each
 * </pre>
 */
public final class ExtentManagerTable extends RowTable {
    private static final int FIRST_SPACE_ROW = 0;
    private static final int ID = FIRST_SPACE_ROW + Integer.BYTES;
    private static final int SPACE_ROWS = ID + Integer.BYTES;
    private static final int OWES_REPORT = SPACE_ROWS + Integer.BYTES;
    private static final int OUTDATED = OWES_REPORT + Byte.BYTES;
    private static final int INCARNATION = OWES_REPORT + Integer.BYTES;
    private static final int LAST_VERSION = INCARNATION + Long.BYTES;
    private static final int LAST_SEEN = LAST_VERSION + Long.BYTES;
    private static final int CAPABILITIES = LAST_SEEN + Long.BYTES;
    private static final int REPORTED_BYTES = CAPABILITIES + Long.BYTES;
    private static final int PENDING_BYTES = REPORTED_BYTES + Long.BYTES;
    private static final int SESSION = PENDING_BYTES + Long.BYTES;
    private static final int VERSIONS = SESSION + Long.BYTES;
    private static final int VERSION = 0;
    private static final int SINCE = VERSION + Long.BYTES;
    private static final int BYTES = SINCE + Long.BYTES;
    private static final int RX_BYTES = BYTES + Long.BYTES;
    private static final int SEGMENTS = RX_BYTES + Long.BYTES;
    private static final int ROWS = SEGMENTS + Integer.BYTES;
    private static final int FIRST_RESERVATION = ROWS + Integer.BYTES;
    private static final int VERSION_STRIDE = 48;
    private static final int FIRST_REPOSITION = VERSIONS + Limits.VERSIONS_IN_FLIGHT * VERSION_STRIDE;
    private static final int FIRST_QUOTA = FIRST_REPOSITION + Integer.BYTES;
    private static final int MISSING = FIRST_QUOTA + Integer.BYTES;
    private static final int SLOTS_NEEDED = MISSING + 3 * Long.BYTES;
    private static final int ALIVE_AT = SLOTS_NEEDED + Long.BYTES;
    private static final int EXPIRED_REPOSITION = ALIVE_AT + Long.BYTES;
    private static final int MOVER = EXPIRED_REPOSITION + Long.BYTES;
    private static final int SAFETY = MOVER + Mover.values().length * Long.BYTES;
    private static final int ANSWERS = SAFETY + Safety.values().length * Long.BYTES;
    private static final int ANSWER_STRIDE = Answer.values().length * Long.BYTES;
    private static final int[] ROW_LENGTHS = {
        FIRST_REPOSITION, ALIVE_AT, SAFETY, ANSWERS + StopCheckTable.CHECKS * ANSWER_STRIDE
    };

    private final LongIndex byId;

    /**
     * Takes the memory.
     *
     * @param capacity extent managers at most.
     */
    public ExtentManagerTable(final TableMemory memory, final int capacity) {
        super(memory, "extentManagers", ROW_LENGTHS, capacity);
        byId = new LongIndex(memory, capacity);
    }

    /** Finds an extent manager: its row, or {@link #NONE}. */
    public int findById(final int id) {
        return byId.find(id);
    }

    public int create(final int id) {
        final int row = take();
        buffer.putInt(offset(row) + ID, id);
        byId.add(id, row);
        return row;
    }

    public void remove(final int row) {
        byId.remove(id(row), row);
        give(row);
    }

    /** Rebuilds what is derived from the rows. */
    public void rebuildIndex() {
        byId.clear();
        for (int row = 0; row < highWater(); row++) {
            if (isUsed(row)) {
                byId.add(id(row), row);
            }
        }
    }

    /** Whether a row holds an extent manager: false for a free row. */
    public boolean isUsed(final int row) {
        return incarnation(row) != 0 || owesReport(row);
    }

    /** Id of an extent manager. */
    public int id(final int row) {
        return buffer.getInt(offset(row) + ID);
    }

    /** First of its space rows, which are linked: row in the space row table, or {@link #NONE}. */
    public int firstSpaceRow(final int row) {
        return buffer.getInt(offset(row) + FIRST_SPACE_ROW) - 1;
    }

    /**
     * Changes the head of the list of space rows.
     *
     * @param spaceRow row in the space row table, or {@link #NONE}.
     */
    public void firstSpaceRow(final int row, final int spaceRow) {
        buffer.putInt(offset(row) + FIRST_SPACE_ROW, spaceRow + 1);
    }

    /**
     * First of its repositions that hold slots, the newest one; they are linked.
     *
     * @return row in the reposition table, or {@link #NONE}.
     */
    public int firstReposition(final int row) {
        return buffer.getInt(offset(row) + FIRST_REPOSITION) - 1;
    }

    /**
     * Changes the head of the list of repositions.
     *
     * @param reposition row in the reposition table, or {@link #NONE}.
     */
    public void firstReposition(final int row, final int reposition) {
        buffer.putInt(offset(row) + FIRST_REPOSITION, reposition + 1);
    }

    /** Figures of what an extent manager misses, as it told. */
    public enum Missing {
        /** Of extents that may lose no other segment. */
        AT_RISK,
        /** Of extents that may lose one more. */
        ONE_LEFT,
        /** Of extents that may lose several more. */
        MORE_LEFT,
        /** Of all these waiting for a slot. */
        FOR_SLOT,
        /** Of all these refused for another reason. */
        FOR_SPACE,
        /** With too few sources left to be rebuilt. */
        UNRECOVERABLE
    }

    /** Segments that an extent manager misses. */
    public int missing(final int row, final Missing what) {
        return buffer.getInt(offset(row) + MISSING + what.ordinal() * Integer.BYTES);
    }

    public void missing(final int row, final Missing what, final long segments) {
        buffer.putInt(
                offset(row) + MISSING + what.ordinal() * Integer.BYTES, (int) Math.min(segments, Integer.MAX_VALUE));
    }

    /** Slots that these take together. */
    public long slotsNeeded(final int row) {
        return buffer.getLong(offset(row) + SLOTS_NEEDED);
    }

    public void slotsNeeded(final int row, final long slots) {
        buffer.putLong(offset(row) + SLOTS_NEEDED, slots);
    }

    /** Time of its last command, by the clock without Stowage's own pauses. */
    public long aliveAtMs(final int row) {
        return buffer.getLong(offset(row) + ALIVE_AT);
    }

    public void aliveAtMs(final int row, final long activeMs) {
        buffer.putLong(offset(row) + ALIVE_AT, activeMs);
    }

    /** Number of the newest reposition whose slots were taken back because it was silent; 0: none. */
    public long expiredReposition(final int row) {
        return buffer.getLong(offset(row) + EXPIRED_REPOSITION);
    }

    public void expiredReposition(final int row, final long number) {
        buffer.putLong(offset(row) + EXPIRED_REPOSITION, number);
    }

    /** An extent manager's part in moves. */
    public enum Mover {
        TAKES_MOVES,
        /** The plan of which it is getting its share, or has got it. */
        PLAN,
        /** Its space row with which the next heartbeat goes on, + 1. */
        NEXT_ROW,
        /** Its last move for balance found no slot, so it has enough to do. */
        IS_WAITING,
        /** When a move off a REMOVING chunk was last refused, by the clock without pauses, milliseconds. */
        REFUSED_AT,
        /** Id of that chunk; 0: there was no refusal. */
        REFUSED_CHUNK,
        REFUSED_RESULT,
        REFUSED_REASON
    }

    public long mover(final int row, final Mover field) {
        return buffer.getLong(offset(row) + MOVER + field.ordinal() * Long.BYTES);
    }

    public void mover(final int row, final Mover field, final long value) {
        buffer.putLong(offset(row) + MOVER + field.ordinal() * Long.BYTES, value);
    }

    /** What is known about the safety of an extent manager's data, from feature level 4 on. */
    public enum Safety {
        /** It sends spread reports. */
        REPORTS_SPREAD,
        /** The {@link SafetyVersion} that its spread report rests on; 0: this incarnation has sent none. */
        REPORT_VERSION,
        /** When that arrived, milliseconds of the log's clock. */
        REPORT_AT,
        /** A bit for each stop check that the report answers. */
        ANSWERED_CHECKS,
        /** It has sent a heartbeat since it started, and since an unresponsive chunk last came back. */
        HAS_HEARTBEAT,
        /** Its last heartbeat counted missing or stale segments. */
        IS_DEGRADED,
        /** By its last heartbeat, rebuilds can make progress. */
        IS_REBUILDING,
        /** Segments of one of its extents may share a node, whatever MIN_SPREAD is now. */
        MAY_SHARE_NODES
    }

    public long safety(final int row, final Safety field) {
        return buffer.getLong(offset(row) + SAFETY + field.ordinal() * Long.BYTES);
    }

    public boolean is(final int row, final Safety field) {
        return safety(row, field) != 0;
    }

    public void safety(final int row, final Safety field, final long value) {
        buffer.putLong(offset(row) + SAFETY + field.ordinal() * Long.BYTES, value);
    }

    public void safety(final int row, final Safety field, final boolean value) {
        safety(row, field, value ? 1 : 0);
    }

    /** Its answer to a stop check, as in {@code ReportSpread}. */
    public enum Answer {
        EXAMPLE,
        UNREADABLE,
        UNVERIFIED,
        LAST_COPY
    }

    public long answer(final int row, final int check, final Answer field) {
        return buffer.getLong(offset(row) + ANSWERS + check * ANSWER_STRIDE + field.ordinal() * Long.BYTES);
    }

    public void answer(final int row, final int check, final Answer field, final long value) {
        buffer.putLong(offset(row) + ANSWERS + check * ANSWER_STRIDE + field.ordinal() * Long.BYTES, value);
    }

    /** Whether it has segments or reservations, or may have some that the state does not show. */
    public boolean hasData(final int row) {
        return spaceRows(row) > 0 || pendingBytes(row) > 0 || lacksSpaceReport(row);
    }

    /** Whether what the state shows of its segments may be incomplete. */
    public boolean lacksSpaceReport(final int row) {
        return owesReport(row) || isOutdated(row);
    }

    /** What its software can do: bits. */
    public long capabilities(final int row) {
        return buffer.getLong(offset(row) + CAPABILITIES);
    }

    /** First of its quotas, which are linked: row in the quota table, or {@link #NONE}. */
    public int firstQuota(final int row) {
        return buffer.getInt(offset(row) + FIRST_QUOTA) - 1;
    }

    /**
     * Changes the head of the list of quotas.
     *
     * @param quota row in the quota table, or {@link #NONE}.
     */
    public void firstQuota(final int row, final int quota) {
        buffer.putInt(offset(row) + FIRST_QUOTA, quota + 1);
    }

    /** Rows of its last report. */
    public int spaceRows(final int row) {
        return buffer.getInt(offset(row) + SPACE_ROWS);
    }

    /** Changes the number of rows in force. */
    public void spaceRows(final int row, final int count) {
        buffer.putInt(offset(row) + SPACE_ROWS, count);
    }

    /** Known incarnation: incarnation; 0: it has not connected since the state was started afresh. */
    public long incarnation(final int row) {
        return buffer.getLong(offset(row) + INCARNATION);
    }

    public void incarnation(final int row, final long incarnation) {
        buffer.putLong(offset(row) + INCARNATION, incarnation);
    }

    /** Space version of the last report: version; 0: none yet. */
    public long lastVersion(final int row) {
        return buffer.getLong(offset(row) + LAST_VERSION);
    }

    /** Notes a report that took effect. */
    public void lastVersion(final int row, final long version) {
        buffer.putLong(offset(row) + LAST_VERSION, version);
    }

    /** Time of the last command, milliseconds. */
    public long lastSeenMs(final int row) {
        return buffer.getLong(offset(row) + LAST_SEEN);
    }

    /** Notes a command. */
    public void lastSeenMs(final int row, final long timestampMs) {
        buffer.putLong(offset(row) + LAST_SEEN, timestampMs);
    }

    /**
     * Whether nothing is placed before the extent manager has reported: since the state was started afresh nobody knows what it holds.
     *
     * @return false once it has, or where there was no such start.
     */
    public boolean owesReport(final int row) {
        return buffer.getByte(offset(row) + OWES_REPORT) != 0;
    }

    public void owesReport(final int row, final boolean owes) {
        buffer.putByte(offset(row) + OWES_REPORT, (byte) (owes ? 1 : 0));
    }

    /** Whether its newest report is the one in the copy that the state was restored from.  */
    public boolean isOutdated(final int row) {
        return buffer.getByte(offset(row) + OUTDATED) != 0;
    }

    public void outdated(final int row, final boolean isOutdated) {
        buffer.putByte(offset(row) + OUTDATED, (byte) (isOutdated ? 1 : 0));
    }

    public long session(final int row) {
        return buffer.getLong(offset(row) + SESSION);
    }

    public void session(final int row, final long sessionId) {
        buffer.putLong(offset(row) + SESSION, sessionId);
    }

    public void capabilities(final int row, final long bits) {
        buffer.putLong(offset(row) + CAPABILITIES, bits);
    }

    /** Nominal bytes of the last report, bytes. */
    public long reportedBytes(final int row) {
        return buffer.getLong(offset(row) + REPORTED_BYTES);
    }

    /** Changes the nominal bytes of the last report. */
    public void reportedBytes(final int row, final long bytes) {
        buffer.putLong(offset(row) + REPORTED_BYTES, bytes);
    }

    /** Bytes reserved and not yet covered by a report, rx included, bytes. */
    public long pendingBytes(final int row) {
        return buffer.getLong(offset(row) + PENDING_BYTES);
    }

    /**
     * Finds the slot of a version.
     *
     * @param version at least 1.
     * @return slot, or {@link #NONE}.
     */
    public int versionSlot(final int row, final long version) {
        for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
            if (version(row, slot) == version) {
                return slot;
            }
        }
        return NONE;
    }

    /**
     * Moves all times along with the log's clock.
     *
     * @param byMs what that was set forward, or back.
     */
    public void moveTimes(final long byMs) {
        for (int row = 0; row < highWater(); row++) {
            if (isUsed(row)) {
                lastSeenMs(row, lastSeenMs(row) + byMs);
                for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
                    if (version(row, slot) != 0) {
                        buffer.putLong(versionOffset(row, slot) + SINCE, versionSinceMs(row, slot) + byMs);
                    }
                }
            }
        }
    }

    /**
     * Finds the slot of a version, or gives it one.
     *
     * @param version at least 1.
     * @return slot, or {@link #NONE} if too many versions are in flight.
     */
    public int openVersion(final int row, final long version, final long timestampMs) {
        final int found = versionSlot(row, version);
        if (found != NONE) {
            return found;
        }
        final int slot = versionSlot(row, 0);
        if (slot != NONE) {
            buffer.putLong(versionOffset(row, slot) + VERSION, version);
            buffer.putLong(versionOffset(row, slot) + SINCE, timestampMs);
        }
        return slot;
    }

    /**
     * A new incarnation knows nothing of what the one before had reserved: its next report settles that, whatever version it has. So these versions count as
     * lower than any that there can be.
     */
    public void leaveVersions(final int row) {
        for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
            buffer.putLong(versionOffset(row, slot) + VERSION, -Math.abs(version(row, slot)));
        }
    }

    /** Whether something is reserved that an incarnation before had asked for: true until a report settles it. */
    public boolean hasLeftVersions(final int row) {
        for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
            if (version(row, slot) < 0) {
                return true;
            }
        }
        return false;
    }

    /** Frees the slot of a version without reservations. */
    public void closeVersion(final int row, final int slot) {
        buffer.setMemory(versionOffset(row, slot), VERSION_STRIDE, (byte) 0);
    }

    /**
     * Version in a slot.
     *
     * @param slot from 0.
     * @return version; 0: free; negative: an incarnation before the present one reserved under it.
     */
    public long version(final int row, final int slot) {
        return buffer.getLong(versionOffset(row, slot) + VERSION);
    }

    /** When a version got its first reservation, milliseconds. */
    public long versionSinceMs(final int row, final int slot) {
        return buffer.getLong(versionOffset(row, slot) + SINCE);
    }

    /** Bytes reserved for allocation under a version, bytes. */
    public long versionBytes(final int row, final int slot) {
        return buffer.getLong(versionOffset(row, slot) + BYTES);
    }

    /** Bytes reserved for reposition under a version, bytes. */
    public long versionRxBytes(final int row, final int slot) {
        return buffer.getLong(versionOffset(row, slot) + RX_BYTES);
    }

    /** Segments reserved under a version. */
    public int versionSegments(final int row, final int slot) {
        return buffer.getInt(versionOffset(row, slot) + SEGMENTS);
    }

    /** First reservation of a version: row in the reservation table, or {@link #NONE}. */
    public int firstReservation(final int row, final int slot) {
        return buffer.getInt(versionOffset(row, slot) + FIRST_RESERVATION) - 1;
    }

    /**
     * Changes the head of a version's list.
     *
     * @param reservation row in the reservation table, or {@link #NONE}.
     */
    public void firstReservation(final int row, final int slot, final int reservation) {
        buffer.putInt(versionOffset(row, slot) + FIRST_RESERVATION, reservation + 1);
    }

    /** Changes what is reserved under a version. */
    public void addReserved(final int row, final int slot, final long bytes, final int segments) {
        final int offset = versionOffset(row, slot);
        buffer.putLong(offset + BYTES, buffer.getLong(offset + BYTES) + bytes);
        buffer.putInt(offset + SEGMENTS, buffer.getInt(offset + SEGMENTS) + segments);
        buffer.putLong(offset(row) + PENDING_BYTES, pendingBytes(row) + bytes);
    }

    /** Changes what is reserved for reposition under a version. */
    public void addReservedRx(final int row, final int slot, final long bytes, final int segments) {
        final int offset = versionOffset(row, slot);
        buffer.putLong(offset + RX_BYTES, buffer.getLong(offset + RX_BYTES) + bytes);
        buffer.putInt(offset + SEGMENTS, buffer.getInt(offset + SEGMENTS) + segments);
        buffer.putLong(offset(row) + PENDING_BYTES, pendingBytes(row) + bytes);
    }

    private int versionOffset(final int row, final int slot) {
        return offset(row) + VERSIONS + slot * VERSION_STRIDE;
    }
}
