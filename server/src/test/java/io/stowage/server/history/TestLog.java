package io.stowage.server.history;

import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.engine.Engine;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.Limits;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.host.HostEntryFrames;
import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalAppender;
import io.stowage.server.journal.JournalDirectoryLock;
import io.stowage.server.snapshot.EarlierJournals;
import io.stowage.server.snapshot.SnapshotFile;
import io.stowage.server.snapshot.SnapshotStore;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes a data directory with small journal files and a manual clock, and remembers the state after each entry. */
final class TestLog implements AutoCloseable {
    static final Limits LIMITS = Limits.small();
    static final long START_MS = 1_795_774_500_000L;
    static final int FILE_BYTES = 50_000;

    private static final int ENTRY_BYTES = 496;

    final NavigableMap<Long, State> states = new TreeMap<>();

    private final Path directory;
    private final Engine engine = new Engine(LIMITS);
    private final HostEntryFrames frames = new HostEntryFrames();
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[ENTRY_BYTES]);
    private Journal journal;
    private long nowMs = START_MS;

    record State(long position, long timestampMs, long commands, long hash) {
        static State of(final Engine engine) {
            return new State(engine.position(), engine.timestampMs(), engine.commands(), engine.stateHash());
        }
    }

    TestLog(final Path directory) {
        this.directory = directory;
        journal = Journal.open(context(directory));
        journal.appender().beginBatch(nowMs);
        append(frames.clusterStart(1, 2, 3));
        journal.appender().commit();
    }

    static Journal.Context context(final Path directory) {
        return new Journal.Context()
                .directory(directory)
                .syncLevel(SyncLevel.PROCESS)
                .cycleBytes(FILE_BYTES)
                .blockBytes(64 << 10)
                .maxBatchBytes(8_192)
                .reserveBytes(0)
                .minFreeBytes(0);
    }

    /** Logs a batch of two entries each second. */
    TestLog run(final int seconds) {
        final JournalAppender appender = journal.appender();
        for (int i = 0; i < seconds; i++) {
            nowMs += 1_000;
            appender.beginBatch(nowMs);
            append(frames.tick(engine.commands()));
            append(frames.tick(engine.commands()));
            appender.commit();
        }
        return this;
    }

    private void append(final int length) {
        frame.setMemory(0, ENTRY_BYTES, (byte) 0);
        frame.putBytes(0, frames.buffer(), 0, length);
        // A longer block, as a later schema would have, makes the log grow faster.
        new MessageHeaderEncoder().wrap(frame, 0).blockLength(ENTRY_BYTES - MessageHeaderEncoder.ENCODED_LENGTH);
        journal.appender().append(0, 0, frame, 0, ENTRY_BYTES);
        apply();
        states.put(engine.position(), State.of(engine));
    }

    private void apply() {
        engine.onEntry(
                LogPosition.after(engine.position(), ENTRY_BYTES), nowMs, 0, frame, 0, ENTRY_BYTES, ReplySink.NONE);
    }

    /** Moves the clock without logging anything. */
    TestLog step(final long ms) {
        nowMs += ms;
        return this;
    }

    SnapshotFile snapshot() {
        return new SnapshotStore(directory).publish(engine);
    }

    /** Starts a new run, and so a new journal file. */
    TestLog restart() {
        journal.close();
        journal = Journal.open(context(directory));
        return this;
    }

    /** Misses some seconds of the log, and then starts a new journal from a snapshot, as a member does. */
    TestLog fetchStateAfter(final int seconds) {
        journal.close();
        for (int i = 0; i < seconds; i++) {
            nowMs += 1_000;
            apply();
        }
        states.put(engine.position(), State.of(engine));
        snapshot();
        try (JournalDirectoryLock lock = JournalDirectoryLock.acquire(directory, SystemEpochClock.INSTANCE)) {
            EarlierJournals.keep(lock, engine.position());
        }
        journal = Journal.open(context(directory).firstPosition(engine.position()));
        return this;
    }

    State now() {
        return State.of(engine);
    }

    @Override
    public void close() {
        journal.close();
        engine.close();
    }
}
