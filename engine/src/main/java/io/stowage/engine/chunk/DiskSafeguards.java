package io.stowage.engine.chunk;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Safeguard;
import io.stowage.codecs.TroubleKind;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;

/**
 * Refuses a disk that could be mistaken for another: a new one whose daemon stores no ID and has not waived that, and a
 * possibly empty one at the address of a chunk with segments. A refusal changes no table.
 */
final class DiskSafeguards {
    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final Troubles faults;
    private final DiskIdentity identity;
    private final Replies replies;

    DiskSafeguards(final Tables tables, final DiskIdentity identity, final Replies replies) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        faults = tables.faults;
        this.identity = identity;
        this.replies = replies;
    }

    /**
     * Returns whether the disk that was just {@linkplain DiskIdentity#identify identified} may register. Otherwise sends
     * a refusal. {@code occupant} is the row of the chunk at its address, if any.
     */
    boolean admits(final CommandContext command, final RegisterChunkDecoder registration, final int occupant) {
        if (cluster.level() < FeatureLevel.V0_9) {
            return true;
        }
        if (registration.storedId() == Safeguard.MISSING && identity.isNewWithoutId(command)) {
            replies.send(command, ResultCode.MALFORMED, Reason.NO_STORED_ID, 0, 0);
            return false;
        }
        if (registration.maybeEmpty() == BooleanType.TRUE && identity.mayBeOccupant(command, occupant)) {
            final Troubles.Trouble fault =
                    faults.note(TroubleKind.DISK_MAYBE_EMPTY, chunks.id(occupant), command.timestampMs());
            fault.reason = Reason.DISK_MAYBE_EMPTY;
            fault.expected = identity.isIdOnDisk(occupant) ? 1 : 0;
            fault.found = Integer.toUnsignedLong(chunks.id(occupant));
            replies.send(command, ResultCode.CONFLICT, fault.reason, fault.expected, fault.found);
            return false;
        }
        return true;
    }

    void onCreated(final CommandContext command, final RegisterChunkDecoder registration, final int chunk) {
        if (cluster.level() >= FeatureLevel.V0_9) {
            // An operator's tool states nothing. A daemon that registers later decides for itself.
            chunks.idSettled(chunk, registration.storedId() == Safeguard.NOT_STATED);
            onRegistered(command, registration, chunk);
        }
    }

    void onRegistered(final CommandContext command, final RegisterChunkDecoder registration, final int chunk) {
        final Safeguard stated = registration.storedId();
        // A daemon of 0.8 lacks the field.
        final boolean decides =
                stated == Safeguard.NULL_VAL ? command.header().role() == Role.CHUNK : stated != Safeguard.NOT_STATED;
        if (cluster.level() >= FeatureLevel.V0_9 && decides) {
            chunks.idSettled(chunk, stated == Safeguard.PRESENT || stated == Safeguard.WAIVED);
        }
        faults.settle(TroubleKind.DISK_MAYBE_EMPTY, chunks.id(chunk));
    }
}
