package io.stowage.server.cluster.service;

import static io.stowage.server.cluster.service.MemberSnapshotLayout.*;
import static io.stowage.server.cluster.service.MemberSnapshotLayout.BATCHED;
import static io.stowage.server.cluster.service.MemberSnapshotLayout.BATCHED_FORMAT;
import static io.stowage.server.cluster.service.MemberSnapshotLayout.ENGINE_ID;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.stowage.engine.Engine;
import io.stowage.server.cluster.session.ClusterSession;
import io.stowage.server.cluster.session.ClusterSessions;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.relay.RelayedClient;
import io.stowage.server.snapshot.SnapshotIntake;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a member's state from snapshot frames, and rejects frames that are out of order. The engine's part is written
 * to a snapshot file in the data directory, which tools use as the base of the member's journal.
 */
final class MemberSnapshotReader implements AutoCloseable {
    private static final ClusterSession.State[] STATES = ClusterSession.State.values();
    private static final long NOT_SAVED = Long.MIN_VALUE;

    private final Path home;
    private final Long2LongHashMap states = new Long2LongHashMap(NOT_SAVED);
    private final Long2LongHashMap refusedAtMs = new Long2LongHashMap(NOT_SAVED);
    private final Long2LongHashMap engineIds = new Long2LongHashMap(NOT_SAVED);
    private final List<ClusterSession> batched = new ArrayList<>();
    private final UnsafeBuffer piece = new UnsafeBuffer(new byte[PIECE_LENGTH]);
    private final CRC32C checksum = new CRC32C();
    private @Nullable SnapshotIntake intake;
    private boolean isPacked;
    private long position;
    private long lastAssignedId;
    private long stateHash;
    private boolean isDone;

    MemberSnapshotReader(final Path home) {
        this.home = home;
    }

    /** Returns whether the END frame has been read. */
    boolean isDone() {
        return isDone;
    }

    void onFrame(final DirectBuffer buffer, final int offset, final int length) {
        require(length >= SECOND_OFFSET && !isDone, "it contains a foreign frame");
        final int type = buffer.getInt(offset + TYPE_OFFSET, LITTLE_ENDIAN);
        final int detail = buffer.getInt(offset + DETAIL_OFFSET, LITTLE_ENDIAN);
        final long first = buffer.getLong(offset + FIRST_OFFSET, LITTLE_ENDIAN);
        if (type == PIECE && isPacked) {
            require(
                    detail > 0
                            && detail <= PIECE_LENGTH
                            && ZeroPacking.unpack(buffer, offset + SECOND_OFFSET, offset + length, piece, detail),
                    "a piece does not have its declared length");
            checksum.update(piece.byteArray(), 0, detail);
            onPiece(first, piece, 0, detail);
            return;
        }
        if (type == PIECE) {
            require(detail > 0 && length >= SECOND_OFFSET + detail, "a piece is shorter than its declared length");
            onPiece(first, buffer, offset + SECOND_OFFSET, detail);
            return;
        }
        require(length >= LENGTH, "a frame is truncated");
        final long second = buffer.getLong(offset + SECOND_OFFSET, LITTLE_ENDIAN);
        switch (type) {
            case BEGIN -> onBegin(detail, first, second);
            case SESSION -> onSession(detail, first, second);
            case BATCHED ->
                onBatched(detail, first, RelayedClient.decode(buffer, offset + SECOND_OFFSET, length - SECOND_OFFSET));
            case ENGINE_ID -> engineIds.put(first, second);
            case END -> onEnd(first, second);
            default -> throw damaged("it has a frame of type " + type);
        }
    }

    /**
     * Replaces the engine's state with the snapshot. If {@code isKept}, the snapshot file stays in the data directory.
     */
    void load(final Engine engine, final boolean isKept) {
        final SnapshotIntake taken = intake;
        require(isDone && taken != null, "it ends too early");
        if (taken != null) {
            taken.load(engine, position, isPacked ? taken.addHashes(engine) : stateHash);
            if (isKept) {
                taken.publish(position);
            }
        }
    }

    /** Restores a session's saved state from the snapshot, or throws if the snapshot lacks the session. */
    void restore(final ClusterSession session) {
        final long saved = states.get(session.id());
        require(saved != NOT_SAVED, "session " + session.id() + " is missing in it");
        session.restore(STATES[(int) saved], refusedAtMs.get(session.id()));
        session.engineId(engineIds.getOrDefault(session.id(), session.id()));
    }

    /** Adds the batched sessions, which Aeron's own session list lacks. */
    void restoreBatched(final ClusterSessions sessions) {
        sessions.lastAssignedId(lastAssignedId);
        batched.forEach(sessions::add);
    }

    @Override
    public void close() {
        if (intake != null) {
            intake.close();
        }
    }

    private void onBegin(final int format, final long begunPosition, final long assignedId) {
        require(intake == null, "it begins twice");
        isPacked = format == PACKED_FORMAT || format == BATCHED_FORMAT;
        if (format != FORMAT && !isPacked) {
            throw new ServerException("the cluster's snapshot has format " + format + ", this program reads up to "
                    + BATCHED_FORMAT + "; start the release that wrote it");
        }
        position = begunPosition;
        lastAssignedId = format == BATCHED_FORMAT ? assignedId : 0;
        intake = new SnapshotIntake(home);
    }

    private void onSession(final int state, final long sessionId, final long whenRefusedMs) {
        require(state >= 0 && state < STATES.length, "a session has an unknown state");
        states.put(sessionId, state);
        refusedAtMs.put(sessionId, whenRefusedMs);
    }

    private void onBatched(final int clientNumber, final long sessionId, final @Nullable RelayedClient client) {
        if (client == null || clientNumber <= 0 || sessionId > lastAssignedId) {
            throw damaged("session " + sessionId + " is malformed");
        }
        batched.add(new ClusterSession(sessionId, clientNumber, client));
    }

    private void onPiece(final long at, final DirectBuffer buffer, final int offset, final int length) {
        final SnapshotIntake open = intake;
        if (open == null || open.length() != at) {
            throw damaged("a piece is missing before offset " + at);
        }
        open.add(buffer, offset, length);
    }

    private void onEnd(final long length, final long hash) {
        final SnapshotIntake open = intake;
        if (open == null || open.length() != length) {
            throw damaged("it should have " + length + " bytes of state");
        }
        require(!isPacked || hash == checksum.getValue(), "its checksum differs");
        stateHash = hash;
        isDone = true;
    }

    private static void require(final boolean condition, final String otherwise) {
        if (!condition) {
            throw damaged(otherwise);
        }
    }

    private static ServerException damaged(final String how) {
        return new ServerException("the cluster's snapshot is damaged: " + how
                + "; invalidate it (io.aeron.cluster.ClusterTool invalidate-latest-snapshot), or seed this member from"
                + " another one");
    }
}
