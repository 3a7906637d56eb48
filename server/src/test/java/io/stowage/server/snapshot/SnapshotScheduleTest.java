package io.stowage.server.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.journal.JournalFailedException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a failed journal sync during a snapshot is reported as fatal and never retried. */
@Timeout(60)
class SnapshotScheduleTest {
    @TempDir
    private Path directory;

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
