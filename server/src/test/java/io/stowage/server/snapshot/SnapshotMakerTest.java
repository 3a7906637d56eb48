package io.stowage.server.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.engine.Engine;
import io.stowage.engine.state.Limits;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalAppender;
import io.stowage.server.journal.JournalException;
import io.stowage.server.journal.JournalFailedException;
import io.stowage.server.journal.JournalRetention;
import io.stowage.server.journal.JournalStat;
import io.stowage.server.replay.JournalReplay;
import io.stowage.server.replay.ReplayProgress;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests creating a snapshot while a server's retention deletes the journal files that it needs. */
class SnapshotMakerTest {
    private static final int COMMANDS = 2_000;

    @TempDir
    private Path directory;

    /** Appends zero-filled commands. The engine refuses them, but they are valid journal entries. */
    private void write() {
        final Journal.Context context = new Journal.Context()
                .directory(directory)
                .syncLevel(SyncLevel.PROCESS)
                .cycleBytes(20_000)
                .blockBytes(64 << 10)
                .reserveBytes(0)
                .minFreeBytes(0)
                .maxBatchBytes(8_192);
        final UnsafeBuffer command = new UnsafeBuffer(new byte[100]);
        try (Journal journal = Journal.open(context)) {
            final JournalAppender appender = journal.appender();
            for (int i = 0; i < COMMANDS; i++) {
                appender.beginBatch(i);
                appender.append(1, 0, command, 0, command.capacity());
                appender.commit();
            }
        }
    }

    @Test
    void shouldRetryFromNewerSnapshotIfJournalWasDeleted() {
        // given: this process found no snapshot, and then the server wrote one and deleted the journal before it
        write();
        final SnapshotStore store = new SnapshotStore(directory);
        final Deque<SnapshotStore.Restored> starts = new ArrayDeque<>();
        starts.add(store.restore(Limits.small()));
        final SnapshotMaker.Result serverSnapshot =
                new SnapshotMaker(directory, Limits.small()).make(ReplayProgress.NONE);
        assertThat(JournalRetention.remove(directory, serverSnapshot.file().position(), 0, 0))
                .isPositive();
        write();

        // when
        final SnapshotMaker.Result result = new SnapshotMaker(
                        directory, store, () -> starts.isEmpty() ? store.restore(Limits.small()) : starts.remove())
                .make(ReplayProgress.NONE);

        // then
        assertThat(result.file().position()).isEqualTo(JournalStat.of(directory).lastPosition());
        assertThat(result.replayed()).isEqualTo(COMMANDS);
    }

    @Test
    void shouldNotRetryAfterAFailedFlush() {
        // Enough entries for one progress report, through which the failure is injected.
        try (Journal journal = Journal.open(new Journal.Context()
                .directory(directory)
                .syncLevel(SyncLevel.PROCESS)
                .reserveBytes(0)
                .minFreeBytes(0))) {
            final UnsafeBuffer command = new UnsafeBuffer(new byte[8]);
            for (int i = 0; i < JournalReplay.PROGRESS_INTERVAL; i++) {
                journal.appender().beginBatch(i);
                journal.appender().append(1, 0, command, 0, command.capacity());
                journal.appender().commit();
            }
        }
        final SnapshotStore store = new SnapshotStore(directory);
        final Deque<SnapshotStore.Restored> starts = new ArrayDeque<>(List.of(store.restore(Limits.small())));
        new SnapshotMaker(directory, Limits.small()).make(ReplayProgress.NONE);
        final SnapshotMaker maker = new SnapshotMaker(directory, store, starts::remove);

        assertThatThrownBy(() -> maker.make((_, _, _) -> {
                    throw new JournalFailedException("flush failed", null);
                }))
                .isInstanceOf(JournalFailedException.class);
    }

    @Test
    void shouldFailIfJournalWasDeletedWithoutNewerSnapshot() {
        write();
        assertThat(JournalRetention.remove(directory, Long.MAX_VALUE, 0, 0)).isPositive();
        final SnapshotStore store = new SnapshotStore(directory);
        final Deque<SnapshotStore.Restored> starts = new ArrayDeque<>();
        for (int i = 0; i < 2; i++) {
            starts.add(new SnapshotStore.Restored(new Engine(Limits.small()), List.of()));
        }

        assertThatThrownBy(() -> new SnapshotMaker(directory, store, starts::remove).make(ReplayProgress.NONE))
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("no longer in the journal");
        assertThat(starts).isEmpty();
    }
}
