package io.stowage.sim.simulation;

import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.scenario.log.LogEntry;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The simulated server's durable state, which survives a crash: every log entry, and the newest snapshots. */
public final class Journal {
    private static final int KEPT_SNAPSHOTS = 2;

    /** The engine's state after the first {@code entries} log entries. */
    private record Snapshot(int entries, DirectBuffer bytes) {}

    private final List<LogEntry> entries = new ArrayList<>();
    private final List<Snapshot> snapshots = new ArrayList<>();
    private final Limits limits;
    private final int level;

    public Journal() {
        this(Limits.small(), FeatureLevel.NEWEST);
    }

    Journal(final Limits limits, final int level) {
        this.limits = limits;
        this.level = level;
    }

    /** Returns a backup, which later changes to this journal do not affect. */
    Journal copy() {
        final Journal copy = new Journal(limits, level);
        copy.entries.addAll(entries);
        copy.snapshots.addAll(snapshots);
        return copy;
    }

    public void append(final long position, final long timestampMs, final long sessionId, final DirectBuffer frame) {
        entries.add(new LogEntry(position, timestampMs, sessionId, frame));
    }

    /** Returns all entries, oldest first. */
    public List<LogEntry> entries() {
        return entries;
    }

    /** Saves a snapshot of the engine, which must have applied all entries. */
    public void snapshot(final Engine engine) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        engine.snapshot((buffer, offset, length) -> {
            final byte[] part = new byte[length];
            buffer.getBytes(offset, part);
            bytes.write(part, 0, length);
        });
        snapshots.add(new Snapshot(entries.size(), new UnsafeBuffer(bytes.toByteArray())));
        if (snapshots.size() > KEPT_SNAPSHOTS) {
            snapshots.removeFirst();
        }
    }

    /** Deletes all entries and snapshots. */
    public void clear() {
        entries.clear();
        snapshots.clear();
    }

    public int snapshots() {
        return snapshots.size();
    }

    /** Returns a new engine that has replayed the whole log. */
    public Engine fromZero() {
        return replay(new Engine(limits, level), 0);
    }

    /**
     * Returns a new engine that has loaded a snapshot and replayed the entries after it. Age 0 is the newest snapshot.
     */
    public Engine fromSnapshot(final int age) {
        final Snapshot snapshot = snapshots.get(snapshots.size() - 1 - age);
        final Engine engine = new Engine(limits, level);
        engine.load(snapshot.bytes(), 0, snapshot.bytes().capacity());
        return replay(engine, snapshot.entries());
    }

    private Engine replay(final Engine engine, final int from) {
        for (final LogEntry entry : entries.subList(from, entries.size())) {
            entry.applyTo(engine, ReplySink.NONE);
        }
        return engine;
    }
}
