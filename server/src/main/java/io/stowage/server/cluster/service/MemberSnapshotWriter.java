package io.stowage.server.cluster.service;

import static io.stowage.server.cluster.service.MemberSnapshotLayout.*;
import static io.stowage.server.cluster.service.MemberSnapshotLayout.BATCHED;
import static io.stowage.server.cluster.service.MemberSnapshotLayout.BATCHED_FORMAT;
import static io.stowage.server.cluster.service.MemberSnapshotLayout.ENGINE_ID;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.stowage.engine.Engine;
import io.stowage.engine.snapshot.FrozenState;
import io.stowage.engine.snapshot.SnapshotCheck;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.table.SnapshotSink;
import io.stowage.server.cluster.session.ClusterSession;
import io.stowage.server.cluster.session.ClusterSessions;
import io.stowage.server.relay.RelayedClient;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Serialises a member's client sessions and engine state into the frames of a cluster snapshot. */
final class MemberSnapshotWriter {
    /** Receives the snapshot's frames in order. */
    @FunctionalInterface
    interface Sink {
        /**
         * Handles one frame.
         *
         * @param buffer holds the frame at offset 0, and is valid only during the call.
         */
        void onFrame(DirectBuffer buffer, int length);
    }

    private final Sink sink;
    private final byte[] frameBytes = new byte[SECOND_OFFSET + ZeroPacking.maxPackedLength(PIECE_LENGTH)];
    private final UnsafeBuffer frame = new UnsafeBuffer(frameBytes);
    private final byte[] piece = new byte[PIECE_LENGTH];
    private final CRC32C checksum = new CRC32C();
    private boolean isPacked = true;
    private long written;
    private long stateHash;

    MemberSnapshotWriter(final Sink sink) {
        this.sink = sink;
    }

    void write(final Engine engine, final ClusterSessions sessions) {
        isPacked = engine.level() >= FeatureLevel.V0_5;
        writeStart(engine.position(), sessions);
        if (isPacked) {
            try (FrozenState tables = engine.freeze()) {
                writeTables(tables::writeTo);
            }
        } else {
            writeTables(engine::snapshot);
        }
    }

    /** Returns what writes the frames on another thread. It has the sessions as they are now. */
    static Consumer<Sink> later(final FrozenState tables, final ClusterSessions sessions) {
        final List<UnsafeBuffer> start = new ArrayList<>();
        new MemberSnapshotWriter((frame, length) -> {
                    start.add(new UnsafeBuffer(new byte[length]));
                    start.getLast().putBytes(0, frame, 0, length);
                })
                .writeStart(tables.position(), sessions);
        return sink -> {
            start.forEach(frame -> sink.onFrame(frame, frame.capacity()));
            new MemberSnapshotWriter(sink).writeTables(tables::writeTo);
        };
    }

    private void writeStart(final long position, final ClusterSessions sessions) {
        if (sessions.lastAssignedId() != 0) {
            send(BEGIN, BATCHED_FORMAT, position, sessions.lastAssignedId());
        } else {
            send(BEGIN, isPacked ? PACKED_FORMAT : FORMAT, position, 0);
        }
        for (int i = 0; i < sessions.size(); i++) {
            writeSession(sessions.at(i));
        }
    }

    private void writeTables(final Consumer<SnapshotSink> tables) {
        tables.accept(this::writePieces);
        send(END, 0, written, isPacked ? checksum.getValue() : stateHash);
    }

    private void writeSession(final ClusterSession session) {
        if (session.isBatched()) {
            frame.putInt(TYPE_OFFSET, BATCHED, LITTLE_ENDIAN);
            frame.putInt(DETAIL_OFFSET, session.clientNumber(), LITTLE_ENDIAN);
            frame.putLong(FIRST_OFFSET, session.id(), LITTLE_ENDIAN);
            new RelayedClient(session.role(), session.sender(), session.origin()).encode(frame, SECOND_OFFSET);
            sink.onFrame(frame, SECOND_OFFSET + RelayedClient.LENGTH);
            return;
        }
        send(SESSION, session.state().ordinal(), session.id(), session.refusedAtMs());
        if (session.engineId() != session.id()) {
            send(ENGINE_ID, 0, session.id(), session.engineId());
        }
    }

    private void writePieces(final DirectBuffer buffer, final int offset, final int length) {
        if (written == 0) {
            stateHash = SnapshotCheck.stateHash(buffer, offset);
        }
        for (int done = 0; done < length; ) {
            final int next = Math.min(length - done, PIECE_LENGTH);
            frame.putInt(TYPE_OFFSET, PIECE, LITTLE_ENDIAN);
            frame.putInt(DETAIL_OFFSET, next, LITTLE_ENDIAN);
            frame.putLong(FIRST_OFFSET, written, LITTLE_ENDIAN);
            sink.onFrame(frame, putPayload(buffer, offset + done, next));
            written += next;
            done += next;
        }
    }

    /** Writes the payload of a PIECE, and returns the length of the frame. */
    private int putPayload(final DirectBuffer buffer, final int offset, final int length) {
        if (!isPacked) {
            frame.putBytes(SECOND_OFFSET, buffer, offset, length);
            return SECOND_OFFSET + length;
        }
        buffer.getBytes(offset, piece, 0, length);
        checksum.update(piece, 0, length);
        return ZeroPacking.pack(piece, length, frameBytes, SECOND_OFFSET);
    }

    private void send(final int type, final int detail, final long first, final long second) {
        frame.putInt(TYPE_OFFSET, type, LITTLE_ENDIAN);
        frame.putInt(DETAIL_OFFSET, detail, LITTLE_ENDIAN);
        frame.putLong(FIRST_OFFSET, first, LITTLE_ENDIAN);
        frame.putLong(SECOND_OFFSET, second, LITTLE_ENDIAN);
        sink.onFrame(frame, LENGTH);
    }
}
