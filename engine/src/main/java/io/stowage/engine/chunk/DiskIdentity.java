package io.stowage.engine.chunk;

import io.stowage.codecs.Role;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.space.SpaceAccounting;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.Claim;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Who a registering disk is. One object for all registrations: {@link #identify} comes first, and the other methods speak of that disk.
 *
 * <p>A chunk is known by the id that its disk carries. Who tells none is known by address and port. So a disk that is found at another address is the same chunk, and
 * another disk at the same address is another one:
 *
 * <pre>
 *  the id that it tells    where it registers          what it is
 *  none                    free, or a chunk is there   a new chunk, or that one
 *  none, but would keep it one that has its id on disk a new chunk; the other one's disk is nobody knows where
 *  of a chunk              there, or free              that chunk, from now on there
 *  of a chunk              another one is there        that chunk; the other one's disk is nobody knows where
 *  of one that speaks      elsewhere                   refused: two disks carry one identity
 *  of a removed one        anywhere                    refused, unless it was registered there again and never heard from
 *  never given here        free, or a chunk is there   a chunk of that id: this state is older than it
 * </pre>
 *
 * A daemon that keeps the id on its disk {@linkplain Claim claims} the chunk. Up to level 2 of the rules address and port count alone, and an id is heeded after a start afresh only.
 */
final class DiskIdentity {
    /** What a disk turns out to be. */
    enum Verdict {
        /** No chunk of this state. */
        NEW,
        /** The {@link DiskIdentity#chunk}, at this address or from another. */
        KNOWN,
        /** A chunk that was removed. */
        REMOVED,
        /** A clone that started in the same millisecond: their keepalives could not be told apart. It has to take another incarnation. */
        SAME_INCARNATION,
        /** A second disk with the id of a chunk that speaks elsewhere. */
        SECOND_DISK
    }

    private static final int NO_ID = 0;

    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final SpaceAccounting accounting;
    private boolean keepsId;
    private int known;

    DiskIdentity(final Tables tables, final SpaceAccounting accounting) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        this.accounting = accounting;
    }

    /**
     * Judges a registration, and changes no table.
     *
     * @param there     row of the chunk at its address, or {@link RowTable#NONE}.
     * @param wouldKeep whether the sender says that it keeps the id on its disk.
     */
    Verdict identify(final CommandContext command, final int there, final boolean wouldKeep) {
        final boolean idsCount = cluster.level() >= RulesLevel.V0_3;
        keepsId = idsCount && wouldKeep && command.header().role() == Role.CHUNK;
        final int had = idsCount ? (int) command.header().sender() : NO_ID;
        final int of = had == NO_ID ? RowTable.NONE : chunks.findById(had);
        known = of == RowTable.NONE && isTheOneThere(command, had, there) ? there : of;
        if (known == RowTable.NONE) {
            return had != NO_ID && cluster.isRemovedChunkId(had) ? Verdict.REMOVED : Verdict.NEW;
        }
        if (known == there) {
            return Verdict.KNOWN;
        }
        if (keepsId && hasClaimed(command, known)) {
            return Verdict.SAME_INCARNATION;
        }
        return isHeld(known) ? Verdict.SECOND_DISK : Verdict.KNOWN;
    }

    /** Row of the chunk that a {@link Verdict#KNOWN} disk is. */
    int chunk() {
        return known;
    }

    /** An operator's word does not speak for a daemon: where it moves a chunk that was claimed, the daemon has to confirm it. */
    void claim(final CommandContext command, final int chunk, final boolean isMoved) {
        if (command.header().role() == Role.CHUNK) {
            chunks.claim(chunk, keepsId ? Claim.of(command.header().incarnation()) : Claim.ANYBODY);
        } else if (isMoved && chunks.claim(chunk) != Claim.ANYBODY) {
            chunks.claim(chunk, Claim.NOBODY);
        }
    }

    /** A chunk keeps its id over a state that was started afresh, or is older than it, for extent managers know it by that. */
    int newId(final CommandContext command) {
        final int had = (int) command.header().sender();
        final boolean isHeeded = cluster.isFromBefore(had) || (had != NO_ID && cluster.level() >= RulesLevel.V0_3);
        if (isHeeded && chunks.findById(had) == RowTable.NONE) {
            return had;
        }
        int next = cluster.nextChunkId();
        while (chunks.findById(next) != RowTable.NONE) {
            next = cluster.nextChunkId();
        }
        return next;
    }

    /** Whether a disk that tells no id, or that of no chunk, is the chunk at its address. */
    private boolean isTheOneThere(final CommandContext command, final int had, final int there) {
        if (there == RowTable.NONE) {
            return false;
        }
        if (had != NO_ID) {
            return cluster.isRemovedChunkId(had) && (isVacant(there) || isRepeated(command, there));
        }
        // A daemon that has kept no id so far begins to: its disk cannot be told from a new one.
        final boolean isKnownByAddress = chunks.claim(there) == Claim.ANYBODY && !isNeverHeard(there);
        return !keepsId || isKnownByAddress || isVacant(there) || isRepeated(command, there);
    }

    /** An operator registered the place, and no disk has taken it. Of an id from before this state, that is not known. */
    private boolean isVacant(final int chunk) {
        return chunks.claim(chunk) == Claim.ANYBODY
                && isNeverHeard(chunk)
                && chunks.spaceRows(chunk) == 0
                && cluster.hasGivenChunkId(chunks.id(chunk));
    }

    /** The process that was given this chunk asks again, or its request comes late, over a session that it has left. */
    private boolean isRepeated(final CommandContext command, final int chunk) {
        return hasClaimed(command, chunk)
                && (isNeverHeard(chunk) || command.sessionId() < accounting.measuredOver(chunk));
    }

    /** Whether a chunk stays where it is. One that was never heard may go to a claim: that shuts out whoever registered it before. */
    private boolean isHeld(final int chunk) {
        return chunks.isPresent(chunk) && !(isNeverHeard(chunk) && keepsId);
    }

    private boolean hasClaimed(final CommandContext command, final int chunk) {
        return chunks.claim(chunk) == Claim.of(command.header().incarnation());
    }

    private boolean isNeverHeard(final int chunk) {
        return chunks.incarnation(chunk) == 0;
    }
}
