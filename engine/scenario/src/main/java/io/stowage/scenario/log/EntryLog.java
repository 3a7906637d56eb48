package io.stowage.scenario.log;

import io.stowage.engine.Engine;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An in-memory log of engine entries. Once it exceeds a size limit, it discards all entries and tracks only the
 * position. Not thread-safe.
 */
public final class EntryLog {
    private final List<LogEntry> entries = new ArrayList<>();
    private final long maxLength;
    private long position;

    /**
     * Creates an empty log.
     *
     * @param maxLength the size in bytes beyond which all entries are discarded.
     */
    public EntryLog(final long maxLength) {
        this.maxLength = maxLength;
    }

    /**
     * Appends an entry with a copy of the frame, and returns it. Beyond the size limit, the position still advances but
     * all entries are discarded.
     *
     * @param sessionId the sender's session; 0 for the server itself.
     * @param length the frame's length in bytes, from offset 0.
     */
    public LogEntry append(final long timestampMs, final long sessionId, final DirectBuffer frame, final int length) {
        final byte[] copy = new byte[length];
        frame.getBytes(0, copy);
        position = LogPosition.after(position, length);
        final LogEntry entry = new LogEntry(position, timestampMs, sessionId, new UnsafeBuffer(copy));
        if (isComplete()) {
            entries.add(entry);
        } else {
            entries.clear();
        }
        return entry;
    }

    /** Returns whether the log is within its size limit, and so still has all entries. */
    public boolean isComplete() {
        return position <= maxLength;
    }

    /** Returns the position after the last entry, in bytes. */
    public long position() {
        return position;
    }

    /** Returns a read-only view of the entries, oldest first; empty once the size limit is exceeded. */
    public List<LogEntry> entries() {
        return Collections.unmodifiableList(entries);
    }

    /** Returns a new engine with all entries applied. The caller must close it. */
    public Engine replay(final Limits limits) {
        final Engine engine = new Engine(limits, FeatureLevel.NEWEST);
        entries.forEach(entry -> entry.applyTo(engine, ReplySink.NONE));
        return engine;
    }

    /**
     * Returns a new engine that has loaded a snapshot of the first half of the log and replayed the rest. The caller
     * must close it.
     */
    public Engine replayFromSnapshot(final Limits limits) {
        final int middle = entries.size() / 2;
        final UnsafeBuffer snapshot = new UnsafeBuffer(snapshotBefore(middle, limits));
        final Engine engine = new Engine(limits, FeatureLevel.NEWEST);
        engine.load(snapshot, 0, snapshot.capacity());
        entries.subList(middle, entries.size()).forEach(entry -> entry.applyTo(engine, ReplySink.NONE));
        return engine;
    }

    private byte[] snapshotBefore(final int end, final Limits limits) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Engine engine = new Engine(limits, FeatureLevel.NEWEST)) {
            entries.subList(0, end).forEach(entry -> entry.applyTo(engine, ReplySink.NONE));
            engine.snapshot((buffer, offset, length) -> {
                final byte[] part = new byte[length];
                buffer.getBytes(offset, part);
                bytes.writeBytes(part);
            });
        }
        return bytes.toByteArray();
    }
}
