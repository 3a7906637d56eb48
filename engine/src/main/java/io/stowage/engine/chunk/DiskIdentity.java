package io.stowage.engine.chunk;

import io.stowage.codecs.Health;
import io.stowage.codecs.Role;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.space.SpaceAccounting;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.Claim;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.UnexplainedSegments;
import io.stowage.engine.table.RowTable;

/**
 * Decides which chunk a registering disk is. One instance is reused: call {@link #identify} first, and the other
 * methods then refer to that disk.
 *
 * <p>A chunk is identified by the ID stored on its disk, or by address and port if the daemon sends no ID. A disk that
 * appears at a new address is thus the same chunk, and a new disk at an old address is a different one:
 *
 * <pre>
 *  ID sent                  address                     result
 *  none                     free, or in use             a new chunk, or the chunk at that address
 *  none                     used by a claimed chunk     a new chunk; the other chunk loses its address
 *  none, and an empty disk  used by a chunk with data   a new chunk; the other chunk loses its address
 *  none, and maybe empty    used by a chunk with data   refused; see {@link #mayBeOccupant}
 *  a known chunk's          its own, or free            that chunk, now at this address
 *  a known chunk's          used by another chunk       that chunk; the other chunk loses its address
 *  a responsive chunk's     not its own                 refused: two disks have the same ID
 *  a removed chunk's        any                         refused, unless the address was registered again and is unused
 *  never assigned here      free, or in use             a new chunk with that ID: the state is older than the disk
 * </pre>
 *
 * In an {@linkplain ClusterTable.Provenance#UNPROVEN unproven} state, that last case shows the state to be lost instead.
 * A daemon that stores the ID on its disk {@linkplain Claim claims} the chunk. Up to feature level 2 only address and
 * port count, and an ID is honoured only after {@code StartAfresh}. Up to level 7 it does not count that a disk is
 * empty, and a claim keeps out only daemons that state that they store the ID.
 */
final class DiskIdentity {
    /** The result of identifying a disk. */
    enum Verdict {
        /** The disk is not a known chunk. */
        NEW,
        /** The disk is {@link DiskIdentity#chunk}, possibly at a new address. */
        KNOWN,
        /** The disk belongs to a chunk that was removed. */
        REMOVED,
        /**
         * A cloned disk whose daemon has the same incarnation (start time) as the original's. It must pick another, or
         * the two disks' keepalives would be indistinguishable.
         */
        SAME_INCARNATION,
        /** The disk has the ID of a chunk that is responsive at another address. */
        SECOND_DISK
    }

    private static final int NO_ID = 0;

    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final SpaceAccounting accounting;
    private final UnexplainedSegments unexplained;
    private boolean isDaemon;
    private boolean keepsId;
    private boolean isDiskEmpty;
    private int known;

    DiskIdentity(final Tables tables, final SpaceAccounting accounting) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        unexplained = new UnexplainedSegments(tables);
        this.accounting = accounting;
    }

    /**
     * Decides whether a registering disk is a new chunk, a known one, or must be refused. Changes no table.
     *
     * @param occupant the row of the chunk at the disk's address, or {@link RowTable#NONE}.
     * @param storesId whether the sender states that it stores the chunk ID on its disk.
     * @param isEmpty whether the sender states that its disk holds no data.
     */
    Verdict identify(final CommandContext command, final int occupant, final boolean storesId, final boolean isEmpty) {
        isDiskEmpty = isEmpty && cluster.level() >= FeatureLevel.V0_8;
        final boolean idsCount = cluster.level() >= FeatureLevel.V0_3;
        // Over HTTPS, a daemon that also has the operator's role registers in that role.
        // Only a daemon has an incarnation.
        isDaemon = command.header().role() == Role.CHUNK
                || (cluster.level() >= FeatureLevel.V0_8
                        && storesId
                        && command.header().incarnation() > 0);
        keepsId = idsCount && storesId && isDaemon;
        final int sentId = idsCount ? (int) command.header().sender() : NO_ID;
        final int byId = sentId == NO_ID ? RowTable.NONE : chunks.findById(sentId);
        known = byId == RowTable.NONE && isOccupant(command, sentId, occupant) ? occupant : byId;
        if (known == RowTable.NONE) {
            return sentId != NO_ID && cluster.isRemovedChunkId(sentId) ? Verdict.REMOVED : Verdict.NEW;
        }
        if (known == occupant) {
            return Verdict.KNOWN;
        }
        if (keepsId && hasClaimed(command, known)) {
            return Verdict.SAME_INCARNATION;
        }
        return isBoundToAddress(known) ? Verdict.SECOND_DISK : Verdict.KNOWN;
    }

    /**
     * Returns the row of the existing chunk that the last {@link #identify} call matched, even if it refused the disk;
     * {@link RowTable#NONE} if none matched.
     */
    int chunk() {
        return known;
    }

    /**
     * Sets whose keepalives are accepted for the chunk after this registration. If a daemon registered: only that
     * process's if it stores the chunk ID on its disk, otherwise anyone's. If another role changed the address
     * ({@code isMoved}) of a chunk tied to one process: none until a daemon registers again.
     */
    void claim(final CommandContext command, final int chunk, final boolean isMoved) {
        if (isDaemon) {
            chunks.claim(chunk, keepsId ? Claim.of(command.header().incarnation()) : Claim.ANYBODY);
        } else if (isMoved && chunks.claim(chunk) != Claim.ANYBODY) {
            chunks.claim(chunk, Claim.NOBODY);
        }
    }

    /**
     * Assigns the ID for a new chunk: the one that the disk sent if no chunk has it, or else the next unused one.
     * Extent managers still know the disk by the sent ID after the state was reset or restored. Below feature level 3,
     * that ID is honoured only after {@code StartAfresh}.
     */
    int newId(final CommandContext command) {
        final int sentId = (int) command.header().sender();
        final boolean isHonoured =
                cluster.isInheritedChunkId(sentId) || (sentId != NO_ID && cluster.level() >= FeatureLevel.V0_3);
        if (isHonoured && chunks.findById(sentId) == RowTable.NONE) {
            return sentId;
        }
        int next = cluster.nextChunkId();
        while (chunks.findById(next) != RowTable.NONE) {
            next = cluster.nextChunkId();
        }
        return next;
    }

    /**
     * Returns whether a registering disk whose {@code sentId} is 0 or unknown is taken to be {@code occupant}, the
     * chunk row already registered at its address. False if there is no such row.
     */
    private boolean isOccupant(final CommandContext command, final int sentId, final int occupant) {
        if (occupant == RowTable.NONE) {
            return false;
        }
        if (sentId != NO_ID) {
            return cluster.isRemovedChunkId(sentId) && (isVacant(occupant) || isRepeated(command, occupant));
        }
        if (isDiskEmpty && holdsAnything(occupant)) {
            return false;
        }
        if (isDaemonFromLevel8() && isIdOnDisk(occupant)) {
            // The agent of version 0.7 does not state that it stores the ID until it has one.
            return isRepeated(command, occupant);
        }
        // A daemon may only now start to store its ID, on a disk that has the chunk's data.
        final boolean isKnownByAddress = chunks.claim(occupant) == Claim.ANYBODY && !hasNoKeepAlive(occupant);
        return !keepsId || isKnownByAddress || isVacant(occupant) || isRepeated(command, occupant);
    }

    /**
     * Returns whether a new disk finds the remains of an unfinished registration at its address: a daemon claimed the
     * chunk, and stopped before its first keepalive. That daemon may have stored the ID, so no other disk can have it.
     */
    boolean isAbandoned(final CommandContext command, final int occupant) {
        return occupant != RowTable.NONE
                && isDaemonFromLevel8()
                && command.header().sender() == NO_ID
                && isIdOnDisk(occupant)
                && hasNoKeepAlive(occupant)
                && !holdsAnything(occupant)
                && cluster.hasAssignedChunkId(chunks.id(occupant));
    }

    /**
     * Returns whether a disk without an ID that is only possibly empty may hold the segments of {@code occupant}, as when
     * they are on a raw device or the mount has failed. A chunk whose ID was on its disk gives way once it is LOST,
     * because that disk can return under its ID. Any other chunk would lose its data with its address.
     */
    boolean mayBeOccupant(final CommandContext command, final int occupant) {
        return occupant != RowTable.NONE
                && command.header().sender() == NO_ID
                && holdsAnything(occupant)
                && !(isIdOnDisk(occupant) && chunks.health(occupant) == Health.LOST.value());
    }

    /** Returns whether the disk neither has an ID nor will store one, and has never been in service as a chunk. */
    boolean isNewWithoutId(final CommandContext command) {
        return !keepsId && command.header().sender() == NO_ID && (known == RowTable.NONE || hasNoKeepAlive(known));
    }

    private boolean isDaemonFromLevel8() {
        return isDaemon && cluster.level() >= FeatureLevel.V0_8;
    }

    /**
     * Returns whether the chunk's daemon has stated that it stores the ID. A restore also revokes the claim of a chunk
     * without a keepalive, whose daemon may store none.
     */
    boolean isIdOnDisk(final int chunk) {
        return chunks.claim(chunk) != Claim.ANYBODY && !(chunks.claim(chunk) == Claim.NOBODY && hasNoKeepAlive(chunk));
    }

    /** Returns whether an extent manager may expect a segment on the chunk. */
    private boolean holdsAnything(final int chunk) {
        return chunks.spaceRows(chunk) > 0
                || accounting.reserved(chunk) > 0
                || chunks.slots(chunk) > 0
                || unexplained.firstEm(chunk) != RowTable.NONE;
    }

    /**
     * Returns whether the chunk was registered in advance and no disk has used it yet. False if its ID was adopted from
     * a disk rather than assigned here, because its history is then unknown.
     */
    private boolean isVacant(final int chunk) {
        return chunks.claim(chunk) == Claim.ANYBODY
                && hasNoKeepAlive(chunk)
                && chunks.spaceRows(chunk) == 0
                && cluster.hasAssignedChunkId(chunks.id(chunk));
    }

    /**
     * Returns whether this registration is a duplicate: it comes from the daemon process that already owns the chunk,
     * and the chunk has sent no keepalive yet or sent its latest on a newer session.
     */
    private boolean isRepeated(final CommandContext command, final int chunk) {
        return hasClaimed(command, chunk)
                && (hasNoKeepAlive(chunk) || command.sessionId() < accounting.measurementSession(chunk));
    }

    /**
     * Returns whether registering the chunk at another address must be refused. It is allowed only if the chunk is
     * DISCONNECTED or LOST, or if it never sent a keepalive and the new daemon stores the ID on its disk, which locks
     * out the earlier registrant.
     */
    private boolean isBoundToAddress(final int chunk) {
        return chunks.isPresent(chunk) && !(hasNoKeepAlive(chunk) && keepsId);
    }

    private boolean hasClaimed(final CommandContext command, final int chunk) {
        return chunks.claim(chunk) == Claim.of(command.header().incarnation());
    }

    private boolean hasNoKeepAlive(final int chunk) {
        return chunks.incarnation(chunk) == 0;
    }
}
