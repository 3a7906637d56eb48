package io.stowage.engine.space;

import io.stowage.codecs.FreeForAllocationDecoder;
import io.stowage.codecs.FreeForRepositionDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.Protocol;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.ExtentManagers;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Handles the release of unused reservations. A command names the space version (the extent manager's report counter)
 * under which they were made, and releases all of its segments or none.
 */
public final class FreeCommands {
    private final ExtentManagers senders;
    private final ExtentManagerTable ems;
    private final ChunkTable chunks;
    private final Reservations reservations;
    private final DuplicateFilter duplicates;
    private final Replies replies;
    private final FreeForAllocationDecoder allocation = new FreeForAllocationDecoder();
    private final FreeForRepositionDecoder reposition = new FreeForRepositionDecoder();

    /** The current command's chunk IDs in order, with their chunk rows and reservation rows. */
    private final int[] chunkIds = new int[Protocol.MAX_GROUP_ENTRIES];

    private final int[] chunkRows = new int[Protocol.MAX_GROUP_ENTRIES];
    private final int[] reservationRows = new int[Protocol.MAX_GROUP_ENTRIES];

    /** The segments per chunk row seen so far in the current command. All zero between commands. */
    private final int[] namedSoFar;

    private int segmentCount;

    public FreeCommands(
            final Tables tables,
            final ExtentManagers senders,
            final Reservations reservations,
            final DuplicateFilter duplicates,
            final Replies replies) {
        ems = tables.ems;
        chunks = tables.chunks;
        this.senders = senders;
        this.reservations = reservations;
        this.duplicates = duplicates;
        this.replies = replies;
        namedSoFar = new int[chunks.capacity()];
    }

    /** Releases unused reservations for new segments: all that the command lists, or none if any is not reserved. */
    public void freeForAllocation(final CommandContext command) {
        allocation.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final long version = allocation.version();
        final long bytes = allocation.segmentBytes();
        final int tier = allocation.tierRaw();
        final int provision = allocation.provisionRaw();
        final int priority = allocation.priorityRaw();
        segmentCount = 0;
        for (final FreeForAllocationDecoder.ChunksDecoder each = allocation.chunks(); each.hasNext(); ) {
            chunkIds[segmentCount++] = (int) each.next().chunk();
        }
        free(command, version, bytes, tier, provision, priority, false);
    }

    /**
     * Releases unused space reserved on the destinations of rebuilds and moves: all that the command lists, or none if
     * any is not reserved.
     */
    public void freeForReposition(final CommandContext command) {
        reposition.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final long version = reposition.version();
        final long bytes = reposition.segmentBytes();
        final int tier = reposition.tierRaw();
        final int provision = reposition.provisionRaw();
        final int priority = reposition.priorityRaw();
        segmentCount = 0;
        for (final FreeForRepositionDecoder.ChunksDecoder each = reposition.chunks(); each.hasNext(); ) {
            chunkIds[segmentCount++] = (int) each.next().chunk();
        }
        free(command, version, bytes, tier, provision, priority, true);
    }

    private void free(
            final CommandContext command,
            final long version,
            final long bytes,
            final int tier,
            final int provision,
            final int priority,
            final boolean rx) {
        final int em = senders.identify(command);
        if (em == RowTable.NONE || !senders.acceptsVersion(command, em, version)) {
            return;
        }
        final long fingerprint = duplicates.fingerprint(command);
        if (duplicates.isDuplicate(em, fingerprint)) {
            replies.send(command, ResultCode.OK);
            return;
        }
        if ((tier | provision | priority) > 1) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_ENUM, 0, 0);
            return;
        }
        if (bytes < 1 || bytes > Limits.MAX_BYTES) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_SIZE, Limits.MAX_BYTES, bytes);
            return;
        }
        final int spaceClass = SpaceClass.of(tier, provision, priority);
        final int slot = ems.versionSlot(em, version);
        findRows(em, slot, spaceClass);
        if (!isReserved(command, bytes, rx)) {
            return;
        }
        // Reply first: the outcome is certain, so the sender need not wait for the table updates.
        replies.send(command, ResultCode.OK);
        for (int i = 0; i < segmentCount; i++) {
            if (rx) {
                reservations.releaseRx(em, slot, reservationRows[i], bytes);
                chunks.commandCancelled(chunkRows[i]);
            } else {
                reservations.release(em, slot, reservationRows[i], bytes);
            }
        }
        if (slot != RowTable.NONE) {
            reservations.closeVersionIfEmpty(em, slot);
        }
        duplicates.recordApplied(em, fingerprint);
        senders.markSeen(command, em);
    }

    /**
     * Fills {@code chunkRows} and {@code reservationRows} for the segments to be released, with {@code NONE} for those
     * not found. {@code slot} is the index of the extent manager's space version (report counter). Two separate passes
     * let cache misses overlap.
     */
    private void findRows(final int em, final int slot, final int spaceClass) {
        for (int i = 0; i < segmentCount; i++) {
            chunkRows[i] = chunks.findById(chunkIds[i]);
        }
        for (int i = 0; i < segmentCount; i++) {
            reservationRows[i] = chunkRows[i] == RowTable.NONE || slot == RowTable.NONE
                    ? RowTable.NONE
                    : reservations.find(em, slot, chunkRows[i], spaceClass);
        }
    }

    /**
     * Returns whether every segment to be released, each of size {@code bytes}, is reserved: as the destination of a
     * copy if {@code rx}, or else as a new segment. If not, it also sends a refusal.
     */
    private boolean isReserved(final CommandContext command, final long bytes, final boolean rx) {
        boolean reserved = true;
        int named = 0;
        for (; reserved && named < segmentCount; named++) {
            final int chunk = chunkRows[named];
            if (chunk == RowTable.NONE) {
                replies.send(command, ResultCode.UNKNOWN_CHUNK, Reason.NONE, 0, chunkIds[named]);
                reserved = false;
                break;
            }
            final int row = reservationRows[named];
            final int count = ++namedSoFar[chunk];
            reserved = row != RowTable.NONE && reservations.holds(row, rx, bytes, count);
            if (!reserved) {
                final long known = row == RowTable.NONE ? 0 : reservations.reservedBytes(row, rx);
                replies.send(command, ResultCode.CONFLICT, Reason.NOT_RESERVED, known, bytes * count);
            }
        }
        for (int i = 0; i < named; i++) {
            namedSoFar[chunkRows[i]] = 0;
        }
        return reserved;
    }
}
