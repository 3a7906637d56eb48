package io.stowage.engine.state;

import io.stowage.engine.table.LongIndex;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores each extent manager's incarnation, last report and open reservations. Reservations are grouped by space
 * version (its report counter), each of which occupies one of eight <i>slots</i>. Row layout, by byte offset:
 *
 * <pre>
 *    0 first space row + 1; in a free row, the next free row + 1     4 ID, or 0 in a free row
 *    8 space row count       12 1 if a report is required           13 1 if its report predates a restore
 *   14 from feature level 9 on: its {@link Protection}
 *   15 1 if it was registered before feature level 9, and so needs no idempotency keys
 *   16 incarnation           24 version of the last report          32 last seen, ms
 *   40 capability bits       48 reported bytes                      56 reserved bytes
 *   64 newest session        72 the slots, 48 bytes each:
 *       +0 space version: 0 if free, negative if from before a restart
 *       +8 first reservation's time, ms    +16 bytes for new segments    +24 bytes for incoming copies
 *      +32 segment count                   +36 unused                    +40 first reservation row + 1
 *  from feature level 2 on:
 *  456 first reposition row + 1                     460 first quota row + 1
 *  464 the {@link Missing} counts, 4 bytes each     488 copy permits needed for its rebuilds
 *  from level 3 on:
 *  496 last seen, ms without Stowage's pauses       504 number of the newest expired copy
 *  512 the {@link Mover} fields, 8 bytes each
 *  from level 4 on:
 *  576 the {@link Safety} fields, 8 bytes each; then the {@link Answer} fields of each stop check, 8 bytes each
 *  from level 6 on:
 *  896 the {@link Metadata} fields, 8 bytes each
 *  from level 7 on:
 *  944 the incarnation that the totals belong to    952 a bit for each slot that was open at its end
 *  from level 9 on:
 *  960 for each stop check, the extents below their write quorum + 1, or 0 if not counted; 8 bytes each
 * </pre>
 */
public final class ExtentManagerTable extends RowTable {
    /** The value of {@link #unwritable} for an extent manager that has not counted them. */
    public static final long NOT_COUNTED = -1;

    private static final int FIRST_SPACE_ROW = 0;
    private static final int ID = FIRST_SPACE_ROW + Integer.BYTES;
    private static final int SPACE_ROWS = ID + Integer.BYTES;
    private static final int OWES_REPORT = SPACE_ROWS + Integer.BYTES;
    private static final int OUTDATED = OWES_REPORT + Byte.BYTES;
    private static final int PROTECTION = OUTDATED + Byte.BYTES;
    private static final int MAY_OMIT_KEYS = PROTECTION + Byte.BYTES;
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
    private static final int METADATA = ANSWERS + StopCheckTable.CHECKS * ANSWER_STRIDE;
    private static final int COUNTED_INCARNATION = METADATA + Metadata.values().length * Long.BYTES;
    private static final int INHERITED_SLOTS = COUNTED_INCARNATION + Long.BYTES;
    private static final int UNWRITABLE = INHERITED_SLOTS + Long.BYTES;
    private static final int STRIDE = UNWRITABLE + StopCheckTable.CHECKS * Long.BYTES;
    private static final int[] ROW_LENGTHS = {
        FIRST_REPOSITION, ALIVE_AT, SAFETY, METADATA, METADATA, COUNTED_INCARNATION, UNWRITABLE, UNWRITABLE, STRIDE
    };

    private final LongIndex byId;

    /** Allocates the table for up to {@code capacity} extent managers. */
    public ExtentManagerTable(final TableMemory memory, final int capacity) {
        super(memory, "extentManagers", ROW_LENGTHS, capacity);
        byId = new LongIndex(memory, capacity);
    }

    /** Returns the row of the extent manager with this ID, or {@link #NONE}. */
    public int findById(final int id) {
        return byId.find(id);
    }

    public int create(final int id) {
        final int row = allocateRow();
        buffer.putInt(offset(row) + ID, id);
        byId.add(id, row);
        return row;
    }

    public void remove(final int row) {
        byId.remove(id(row), row);
        freeRow(row);
    }

    /** Returns whether the extent manager may reserve and release space over HTTPS without an idempotency key. */
    public boolean mayOmitKeys(final int row) {
        return buffer.getByte(offset(row) + MAY_OMIT_KEYS) != 0;
    }

    /** Exempts the extent managers that are registered now. */
    public void letAllOmitKeys() {
        for (int row = 0; row < highWater(); row++) {
            if (isUsed(row)) {
                buffer.putByte(offset(row) + MAY_OMIT_KEYS, (byte) 1);
            }
        }
    }

    public void rebuildIndex() {
        byId.clear();
        for (int row = 0; row < highWater(); row++) {
            if (isUsed(row)) {
                byId.add(id(row), row);
            }
        }
    }

    /** Returns whether the row holds an extent manager. */
    public boolean isUsed(final int row) {
        return incarnation(row) != 0 || owesReport(row);
    }

    public int id(final int row) {
        return buffer.getInt(offset(row) + ID);
    }

    /**
     * Returns the space table row that heads the extent manager's linked list of reported per-chunk totals, or
     * {@link #NONE}.
     */
    public int firstSpaceRow(final int row) {
        return buffer.getInt(offset(row) + FIRST_SPACE_ROW) - 1;
    }

    public void firstSpaceRow(final int row, final int spaceRow) {
        buffer.putInt(offset(row) + FIRST_SPACE_ROW, spaceRow + 1);
    }

    /**
     * Returns the reposition table row of the extent manager's newest running segment copy, which heads a linked list,
     * or {@link #NONE}.
     */
    public int firstReposition(final int row) {
        return buffer.getInt(offset(row) + FIRST_REPOSITION) - 1;
    }

    public void firstReposition(final int row, final int reposition) {
        buffer.putInt(offset(row) + FIRST_REPOSITION, reposition + 1);
    }

    /** The counts of missing segments that an extent manager reports in its heartbeats. */
    public enum Missing {
        /** Missing segments of extents with no redundancy left. */
        AT_RISK,
        /** Missing segments of extents that can lose one more. */
        ONE_LEFT,
        /** Missing segments of extents that can lose several more. */
        MORE_LEFT,
        /** Missing segments whose rebuild is waiting because chunks are at their limit of concurrent copies. */
        FOR_SLOT,
        /**
         * Missing segments whose rebuild was refused for a reason other than the limit on concurrent copies, such as
         * lack of space.
         */
        FOR_SPACE,
        /** Missing segments with too few sources left for a rebuild. From feature level 3 on. */
        UNRECOVERABLE
    }

    /** Returns one of the extent manager's counts of missing segments. */
    public int missing(final int row, final Missing what) {
        return buffer.getInt(offset(row) + MISSING + what.ordinal() * Integer.BYTES);
    }

    public void missing(final int row, final Missing what, final long segments) {
        buffer.putInt(
                offset(row) + MISSING + what.ordinal() * Integer.BYTES, (int) Math.min(segments, Integer.MAX_VALUE));
    }

    /**
     * Returns the total number of copy permits needed to rebuild the extent manager's missing segments, according to
     * its last heartbeat. Each copy needs one per source and one for its destination.
     */
    public long slotsNeeded(final int row) {
        return buffer.getLong(offset(row) + SLOTS_NEEDED);
    }

    public void slotsNeeded(final int row, final long slots) {
        buffer.putLong(offset(row) + SLOTS_NEEDED, slots);
    }

    /**
     * Returns the time from which the extent manager's session timeout runs, in log time without Stowage's own pauses:
     * its last accepted command, or the rise to feature level 3 if that was later.
     */
    public long aliveAtMs(final int row) {
        return buffer.getLong(offset(row) + ALIVE_AT);
    }

    public void aliveAtMs(final int row, final long activeMs) {
        buffer.putLong(offset(row) + ALIVE_AT, activeMs);
    }

    /**
     * Returns the identifying number of the extent manager's newest segment copy that the engine dropped because the
     * extent manager was unresponsive for too long, or 0 if none.
     */
    public long expiredReposition(final int row) {
        return buffer.getLong(offset(row) + EXPIRED_REPOSITION);
    }

    public void expiredReposition(final int row, final long number) {
        buffer.putLong(offset(row) + EXPIRED_REPOSITION, number);
    }

    /**
     * The fields that track the assignment of balance and drain moves to an extent manager, and its last refused drain
     * move.
     */
    public enum Mover {
        TAKES_MOVES,
        /** The number of the balance plan whose moves the extent manager is receiving, or last received. */
        PLAN,
        /**
         * The space table row, plus 1, at which the next heartbeat resumes assigning balance moves to the extent
         * manager.
         */
        NEXT_ROW,
        /**
         * Whether the extent manager's last balance move hit the limit on concurrent copies, so that it needs no more
         * work.
         */
        IS_WAITING,
        /** When a move off a REMOVING chunk was last refused, in milliseconds without Stowage's own pauses. */
        REFUSED_AT,
        /**
         * The ID of the draining chunk that was the source of the extent manager's last refused drain move, or 0 if
         * there was none.
         */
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

    /**
     * The fields that track an extent manager's reports of missing segments and of which failures and node stops its
     * data survives, from feature level 4 on.
     */
    public enum Safety {
        /** Whether the extent manager reports how many failures its extents survive. */
        REPORTS_SPREAD,
        /**
         * The {@link SafetyVersion} (a counter of cluster changes) on which the extent manager's spread report is
         * based, or 0 if it has no report.
         */
        REPORT_VERSION,
        /** The log time at which the extent manager's spread report arrived, in milliseconds. */
        REPORT_AT,
        /**
         * A bit for each stop check (whether some nodes can be stopped safely) that the extent manager's report
         * answers.
         */
        ANSWERED_CHECKS,
        /**
         * Whether the extent manager has sent a heartbeat since it started, and since an unresponsive chunk last
         * returned.
         */
        HAS_HEARTBEAT,
        /** Whether the extent manager's last heartbeat reported missing or stale segments. */
        IS_DEGRADED,
        /** Whether the extent manager's last heartbeat reported rebuilds that can make progress. */
        IS_REBUILDING,
        /**
         * Whether an extent of this extent manager might already have two segments on one node, even if MIN_SPREAD now
         * forbids that.
         */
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

    /**
     * The fields of an extent manager's answer to whether some nodes can be stopped safely, as in {@code ReportSpread}.
     */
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

    /** {@return how many extents would fall below their write quorum in a stop check, or {@link #NOT_COUNTED}} */
    public long unwritable(final int row, final int check) {
        return buffer.getLong(offset(row) + UNWRITABLE + check * Long.BYTES) - 1;
    }

    public void unwritable(final int row, final int check, final long extents) {
        buffer.putLong(offset(row) + UNWRITABLE + check * Long.BYTES, extents + 1);
    }

    /** The fields that track an extent manager's table and its comparison with the disks, from feature level 6 on. */
    public enum Metadata {
        TABLE_ID,
        /** The recorded table's version, or 0 if none is recorded. */
        TABLE_VERSION,
        /** Whether the record comes from a backup, so that the table may have been replaced since. */
        IS_RESTORED,
        /** Whether this incarnation is still listing the disks after its start. */
        IS_LISTING,
        /** Whether this incarnation reports unexplained segments for each chunk. */
        REPORTS_CHUNKS,
        /** The ID of the chunk that has unexplained segments only according to a heartbeat, or 0. */
        HEARTBEAT_CHUNK
    }

    public long metadata(final int row, final Metadata field) {
        return buffer.getLong(offset(row) + METADATA + field.ordinal() * Long.BYTES);
    }

    public void metadata(final int row, final Metadata field, final long value) {
        buffer.putLong(offset(row) + METADATA + field.ordinal() * Long.BYTES, value);
    }

    /**
     * Returns whether the totals come from an earlier process, whose table the running one may not have. Meaningful from
     * feature level 7 on.
     */
    public boolean awaitsFirstReport(final int row) {
        return buffer.getLong(offset(row) + COUNTED_INCARNATION) != incarnation(row);
    }

    /** Notes that the totals describe the table of the process with this incarnation. */
    public void totalsBelongTo(final int row, final long incarnation) {
        buffer.putLong(offset(row) + COUNTED_INCARNATION, incarnation);
        buffer.putLong(offset(row) + INHERITED_SLOTS, 0);
    }

    /** Notes that the process which the totals describe has ended, and which reservations it left. */
    public void awaitFirstReport(final int row) {
        long openSlots = 0;
        for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
            if (version(row, slot) != 0) {
                openSlots |= 1L << slot;
            }
        }
        buffer.putLong(offset(row) + COUNTED_INCARNATION, 0);
        buffer.putLong(offset(row) + INHERITED_SLOTS, openSlots);
    }

    /** Returns whether a slot's reservations were made by the process that the totals describe. */
    public boolean isInherited(final int row, final int slot) {
        return (buffer.getLong(offset(row) + INHERITED_SLOTS) & (1L << slot)) != 0;
    }

    /** Returns whether the extent manager has segments or reservations, or may have some that are not reported yet. */
    public boolean hasData(final int row) {
        return spaceRows(row) > 0 || pendingBytes(row) > 0 || lacksSpaceReport(row);
    }

    /**
     * Returns whether a space report from the extent manager is still awaited after a restart from an empty state or a
     * restore from a backup, so that its recorded usage may be incomplete.
     */
    public boolean lacksSpaceReport(final int row) {
        return owesReport(row) || isOutdated(row);
    }

    /** Returns the extent manager's capability bits. */
    public long capabilities(final int row) {
        return buffer.getLong(offset(row) + CAPABILITIES);
    }

    /** Returns the head of the extent manager's linked list in the quota table, or {@link #NONE}. */
    public int firstQuota(final int row) {
        return buffer.getInt(offset(row) + FIRST_QUOTA) - 1;
    }

    public void firstQuota(final int row, final int quota) {
        buffer.putInt(offset(row) + FIRST_QUOTA, quota + 1);
    }

    /** Returns the number of entries (one per chunk and space class) in the extent manager's reported space. */
    public int spaceRows(final int row) {
        return buffer.getInt(offset(row) + SPACE_ROWS);
    }

    public void spaceRows(final int row, final int count) {
        buffer.putInt(offset(row) + SPACE_ROWS, count);
    }

    /**
     * Returns the incarnation (restart counter) in the extent manager's last accepted command, or 0 if there has been
     * none since the cluster restarted from an empty state.
     */
    public long incarnation(final int row) {
        return buffer.getLong(offset(row) + INCARNATION);
    }

    public void incarnation(final int row, final long incarnation) {
        buffer.putLong(offset(row) + INCARNATION, incarnation);
    }

    /**
     * Returns the space version (the extent manager's report counter) of its last applied report, or 0 if there is
     * none.
     */
    public long lastVersion(final int row) {
        return buffer.getLong(offset(row) + LAST_VERSION);
    }

    public void lastVersion(final int row, final long version) {
        buffer.putLong(offset(row) + LAST_VERSION, version);
    }

    /** Returns the log time of the extent manager's last accepted command. */
    public long lastSeenMs(final int row) {
        return buffer.getLong(offset(row) + LAST_SEEN);
    }

    public void lastSeenMs(final int row, final long timestampMs) {
        buffer.putLong(offset(row) + LAST_SEEN, timestampMs);
    }

    /**
     * Returns whether all reservations must wait for this extent manager's space report, because the cluster restarted
     * from an empty state and its usage is unknown.
     */
    public boolean owesReport(final int row) {
        return buffer.getByte(offset(row) + OWES_REPORT) != 0;
    }

    public void owesReport(final int row, final boolean owes) {
        buffer.putByte(offset(row) + OWES_REPORT, (byte) (owes ? 1 : 0));
    }

    /**
     * Returns whether a new space report from the extent manager is awaited after a restore: its last one comes from
     * the backup, or it began its first one during the wait that follows the restore.
     */
    public boolean isOutdated(final int row) {
        return buffer.getByte(offset(row) + OUTDATED) != 0;
    }

    public void outdated(final int row, final boolean isOutdated) {
        buffer.putByte(offset(row) + OUTDATED, (byte) (isOutdated ? 1 : 0));
    }

    public Protection protection(final int row) {
        return Protection.of(buffer.getByte(offset(row) + PROTECTION));
    }

    public void protection(final int row, final Protection protection) {
        buffer.putByte(offset(row) + PROTECTION, (byte) protection.ordinal());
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

    /**
     * Returns the size, as if fully written, of the segments in the extent manager's last space report and later
     * corrections, including incoming copies.
     */
    public long reportedBytes(final int row) {
        return buffer.getLong(offset(row) + REPORTED_BYTES);
    }

    public void reportedBytes(final int row, final long bytes) {
        buffer.putLong(offset(row) + REPORTED_BYTES, bytes);
    }

    /**
     * Returns the bytes that the extent manager has reserved, for new segments or copies, and that its space reports do
     * not cover yet.
     */
    public long pendingBytes(final int row) {
        return buffer.getLong(offset(row) + PENDING_BYTES);
    }

    /**
     * Returns the index of the slot that groups the reservations made under a space version (the extent manager's
     * report counter), or {@link #NONE}. Version 0 finds a free slot.
     */
    public int versionSlot(final int row, final long version) {
        for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
            if (version(row, slot) == version) {
                return slot;
            }
        }
        return NONE;
    }

    /** Shifts the last-seen and reservation times after the log's clock was stepped by {@code byMs}. */
    public void shiftTimes(final long byMs) {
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
     * Returns the index of the slot that groups the reservations made under a space version (the extent manager's
     * report counter), assigning one if necessary. Returns {@link #NONE} if all slots are taken.
     *
     * @param version at least 1.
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
     * Marks a restarted extent manager's open reservations as orphaned, by negating their version numbers. The new
     * incarnation does not know them, so its next report must drop them whatever its version.
     */
    public void orphanVersions(final int row) {
        for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
            buffer.putLong(versionOffset(row, slot) + VERSION, -Math.abs(version(row, slot)));
        }
    }

    /**
     * Returns whether the extent manager still has reservations from before its latest restart. Its next space report
     * drops them.
     */
    public boolean hasOrphanedVersions(final int row) {
        for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
            if (version(row, slot) < 0) {
                return true;
            }
        }
        return false;
    }

    /**
     * Zeroes one of the extent manager's reservation groups, so that {@code slot} can be reused for another report
     * number. The caller must have removed its reservations.
     */
    public void closeVersion(final int row, final int slot) {
        buffer.setMemory(versionOffset(row, slot), VERSION_STRIDE, (byte) 0);
    }

    /**
     * Returns the space version (the extent manager's report counter) whose reservations a slot groups: 0 if the slot
     * is free, or negative if they predate a restart.
     */
    public long version(final int row, final int slot) {
        return buffer.getLong(versionOffset(row, slot) + VERSION);
    }

    /**
     * Returns the log time at which the extent manager's reservation group {@code slot} was opened. Reservations are
     * grouped by its report counter.
     */
    public long versionSinceMs(final int row, final int slot) {
        return buffer.getLong(versionOffset(row, slot) + SINCE);
    }

    /**
     * Returns the bytes reserved for new segments in the extent manager's reservation group {@code slot}. Reservations
     * are grouped by its report counter.
     */
    public long versionBytes(final int row, final int slot) {
        return buffer.getLong(versionOffset(row, slot) + BYTES);
    }

    /**
     * Returns the bytes reserved for rebuilds and moves in the extent manager's reservation group {@code slot}.
     * Reservations are grouped by its report counter.
     */
    public long versionRxBytes(final int row, final int slot) {
        return buffer.getLong(versionOffset(row, slot) + RX_BYTES);
    }

    /**
     * Returns the number of new and copied segments in the extent manager's reservation group {@code slot}.
     * Reservations are grouped by its report counter.
     */
    public int versionSegments(final int row, final int slot) {
        return buffer.getInt(versionOffset(row, slot) + SEGMENTS);
    }

    /**
     * Returns the reservation table row that heads the linked list of the extent manager's reservation group
     * {@code slot}, or {@link #NONE}.
     */
    public int firstReservation(final int row, final int slot) {
        return buffer.getInt(versionOffset(row, slot) + FIRST_RESERVATION) - 1;
    }

    public void firstReservation(final int row, final int slot, final int reservation) {
        buffer.putInt(versionOffset(row, slot) + FIRST_RESERVATION, reservation + 1);
    }

    /**
     * Adds the count and bytes of new segments to the extent manager's reservation group {@code slot}, and the bytes to
     * its reserved total.
     */
    public void addReserved(final int row, final int slot, final long bytes, final int segments) {
        final int offset = versionOffset(row, slot);
        buffer.putLong(offset + BYTES, buffer.getLong(offset + BYTES) + bytes);
        buffer.putInt(offset + SEGMENTS, buffer.getInt(offset + SEGMENTS) + segments);
        buffer.putLong(offset(row) + PENDING_BYTES, pendingBytes(row) + bytes);
    }

    /**
     * Adds the count and bytes of incoming copies to the extent manager's reservation group {@code slot}, and the bytes
     * to its reserved total.
     */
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
