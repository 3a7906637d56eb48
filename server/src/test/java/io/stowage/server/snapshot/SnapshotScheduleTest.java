package io.stowage.server.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.server.config.HostConfig;
import io.stowage.server.host.HostEntryFrames;
import io.stowage.server.journal.JournalFailedException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the retention of snapshots, and that a failed journal sync is fatal. */
@Timeout(60)
class SnapshotScheduleTest {
    @TempDir
    private Path directory;

    @ParameterizedTest(name = "at position {0}, {1} remain")
    @CsvSource({"500, 3", "200, 5"})
    void shouldDeleteSurplusSnapshotsOfEarlierStartsAfterTheReplay(final long position, final int remaining)
            throws Exception {
        final SnapshotStore store = new SnapshotStore(directory);
        final HostEntryFrames frames = new HostEntryFrames();
        try (Engine engine = new Engine(new HostConfig().limits())) {
            for (int start = 1; start <= 5; start++) {
                final int length = start == 1 ? frames.clusterStart(1, 2, 3) : frames.tick(start);
                engine.onEntry(
                        100L * start, start, HostEntryFrames.HOST_SESSION, frames.buffer(), 0, length, ReplySink.NONE);
                store.publish(engine);
            }
        }
        final List<SnapshotFile> newestFirst = store.list();
        final List<Throwable> errors = new CopyOnWriteArrayList<>();
        final CountDownLatch checks = new CountDownLatch(2);

        try (SnapshotSchedule _ = new SnapshotSchedule(
                directory,
                _ -> {
                    throw new AssertionError("no snapshot is due");
                },
                new SnapshotSettings(1 << 30, 3, 0, 0),
                () -> position,
                () -> {
                    checks.countDown();
                    return false;
                },
                errors::add,
                errors::add)) {
            checks.await();
        }

        assertThat(store.list()).isEqualTo(newestFirst.subList(0, remaining));
        assertThat(errors).isEmpty();
    }

    @Test
    void shouldNotRetryAfterFailedJournalForce() throws Exception {
        final JournalFailedException failure = new JournalFailedException("the disk is broken", null);
        final AtomicInteger attempts = new AtomicInteger();
        final SnapshotStore store = new SnapshotStore(directory);
        final SnapshotMaker maker = new SnapshotMaker(directory, store, () -> {
            attempts.incrementAndGet();
            throw failure;
        });
        final AtomicReference<Thread> thread = new AtomicReference<>();
        final CompletableFuture<JournalFailedException> reported = new CompletableFuture<>();
        final SnapshotSchedule schedule = new SnapshotSchedule(
                directory,
                maker::make,
                new SnapshotSettings(1, 2, 0, 0),
                () -> Long.MAX_VALUE / 2,
                () -> false,
                reported::completeExceptionally,
                fault -> {
                    thread.set(Thread.currentThread());
                    reported.complete(fault);
                });
        assertThat(reported.get(50, TimeUnit.SECONDS)).isSameAs(failure);

        // then the thread ends by itself, without another attempt
        thread.get().join();
        assertThat(attempts).hasValue(1);
        schedule.close();
    }
}
