package io.stowage.sqlite;

import static io.stowage.sqlite.TableWriter.await;
import static io.stowage.sqlite.TableWriter.extent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.client.sql.SqlExtentTable;
import io.stowage.sqlite.FaultyDatabase.Fault;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the queue and the writer's thread, which the SQLite and PostgreSQL tables share. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SuppressWarnings("FutureReturnValueIgnored") // Some changes only occupy the writer.
class AsyncChangesTest {
    private static final TableIdentity IDENTITY = new TableIdentity(1, 2, 3);

    @TempDir
    private Path directory;

    private FaultyDatabase database;
    private SqlExtentTable table;

    @BeforeEach
    void open() throws IOException {
        database = new FaultyDatabase(directory);
        table = database.openTable();
    }

    @AfterEach
    void close() throws IOException {
        database.gate.complete(null);
        table.close();
    }

    private void reopen() throws IOException {
        close();
        open();
    }

    private void holdCommits() {
        database.gate = new CompletableFuture<>();
    }

    private void release(final List<? extends CompletableFuture<?>> futures) {
        database.gate.complete(null);
        await(table, futures);
    }

    private List<CompletableFuture<Void>> saveAll(final long from, final long to) {
        return LongStream.range(from, to)
                .mapToObj(id -> table.saveAsync(extent(id, 0)))
                .toList();
    }

    private static Extent moved(final Extent extent) {
        final List<Segment> segments = new ArrayList<>(extent.segments());
        segments.set(0, new Segment(123, true));
        return new Extent(extent.id(), extent.kind(), extent.generation(), segments);
    }

    @Test
    void shouldRunBlockingChangesOnTheCallersThread() throws IOException {
        table.save(extent(1, 0));
        table.raiseGeneration(1, 1);
        table.setProperty("a", "b");
        table.saveTableIdentity(IDENTITY);
        table.remove(1);

        assertThat(database.commits).hasSize(5).containsOnly(Thread.currentThread());
    }

    @Test
    void shouldStoreAllChangesInFlightWithOneCommit() {
        final List<Runnable> commits = new ArrayList<>();
        table.commitOn(commits::add);
        final List<CompletableFuture<Void>> inFlight = new ArrayList<>();
        long saved = 0;

        for (int round = 0; round < 10; round++) {
            while (inFlight.size() < 8) {
                inFlight.add(table.saveAsync(extent(saved++, 0)));
            }
            commits.removeFirst().run();
            table.pollChanges();
            inFlight.removeIf(CompletableFuture::isDone);
        }

        // The first change went alone.
        assertThat(table.extents()).hasSize(1 + 9 * 8);
    }

    @Test
    void shouldCommitTogetherWhatHasAccumulatedAndShowItOnlyThen() throws IOException {
        holdCommits();
        final List<CompletableFuture<Void>> futures = new ArrayList<>(saveAll(0, 1_000));
        futures.add(table.setPropertyAsync("a", "b"));
        futures.add(table.saveTableIdentityAsync(IDENTITY));
        final List<Thread> callbacks = new ArrayList<>();
        futures.forEach(future -> future.thenRun(() -> callbacks.add(Thread.currentThread())));

        assertThat(table.pollChanges()).isZero();
        table.heartbeat(true);
        assertThat(futures).noneMatch(CompletableFuture::isDone);
        assertThat(table.extents()).isEmpty();
        assertThat(table.properties()).isEmpty();
        assertThat(table.loadTableIdentity()).isEqualTo(TableIdentity.UNASSIGNED);
        release(futures);

        assertThat(callbacks).hasSize(futures.size()).containsOnly(Thread.currentThread());
        assertThat(database.commits)
                .extracting(Thread::getName)
                .containsExactly("stowage-table-writer", "stowage-table-writer");
        reopen();
        assertThat(table.extents()).hasSize(1_000);
        assertThat(table.properties()).isEqualTo(Map.of("a", "b"));
        assertThat(table.loadTableIdentity()).isEqualTo(IDENTITY);
    }

    @Test
    void shouldFailOnlyTheBadChangesOfABatch() throws IOException {
        table.save(extent(77, 0));
        table.remove(77);
        holdCommits();
        final List<CompletableFuture<Void>> saves = saveAll(0, 200);
        final CompletableFuture<Void> missing = table.raiseGenerationAsync(77, 1);
        final CompletableFuture<Void> written = table.raiseGenerationAsync(78, 1);
        release(List.of(written));

        assertThat(saves.stream().filter(CompletableFuture::isCompletedExceptionally))
                .containsExactly(saves.get(77));
        assertThat(saves.get(77).exceptionNow()).isInstanceOf(IOException.class).hasMessageContaining("be reused");
        assertThat(missing.exceptionNow()).isInstanceOf(IOException.class).hasMessage("extent 77 does not exist");
        assertThat(database.commits).hasSizeLessThan(40);
        reopen();
        assertThat(table.extents()).hasSize(199).contains(extent(78, 1));
    }

    @Test
    void shouldFailAWholeBatchInAnOutageWithTheDatabasesException() throws IOException {
        holdCommits();
        database.fault = Fault.OUTAGE;
        final List<CompletableFuture<Void>> saves = saveAll(0, 200);
        release(saves);

        assertThat(saves).extracting(CompletableFuture::exceptionNow).containsOnly(database.outage);
        assertThat(database.commits).as("two batches and one probe").hasSize(3);
        assertThat(table.extents()).isEmpty();
        database.fault = Fault.NONE;
        await(table, saveAll(0, 1));
        assertThat(table.extents()).containsExactly(extent(0, 0));
    }

    @Test
    void shouldRefuseChangesWhileTheQueueIsFullButNotWritesToWrittenExtents() throws IOException {
        table.save(extent(1, 1));
        holdCommits();
        final List<CompletableFuture<Void>> accepted = LongStream.range(0, 65_536)
                .mapToObj(value -> table.setPropertyAsync("a", "" + value))
                .toList();

        assertThat(table.saveAsync(extent(2, 0)).exceptionNow())
                .isInstanceOf(IOException.class)
                .hasMessageContaining("65536 changes are pending");
        assertThat(table.raiseGenerationAsync(1, 2)).isCompleted();
        assertThat(table.wasDeletedAsync(2)).isCompletedWithValue(false);
        release(accepted);
        assertThat(table.properties()).containsEntry("a", "65535");
        await(table, saveAll(3, 4));
        assertThat(table.extents()).containsExactlyInAnyOrder(extent(1, 2), extent(3, 0));
    }

    @Test
    void shouldAcceptWhatAWriteWaitsForWhileOtherChangesFillTheQueue() throws IOException {
        table.saveTogether(List.of(extent(1, 1), extent(2, 0)));
        holdCommits();
        LongStream.range(0, 65_536).forEach(id -> table.removeAsync(100 + id));
        assertThat(table.removeAsync(3)).isCompletedExceptionally();

        release(List.of(table.saveAsync(moved(extent(1, 1))), table.raiseGenerationAsync(2, 5)));

        assertThat(table.extents()).containsExactly(moved(extent(1, 1)), extent(2, 5));
    }

    @Test
    void shouldStoreAFirstWriteBehindBulkChangesWithFewStatements() throws IOException {
        table.saveTogether(
                LongStream.rangeClosed(0, 3_000).mapToObj(id -> extent(id, 0)).toList());
        holdCommits();
        database.statements.set(0);
        // Runs of two IDs, with gaps between them.
        final List<Long> removed =
                LongStream.range(0, 3_000).filter(id -> id % 3 > 0).boxed().toList();
        for (final long id : removed) {
            table.removeAsync(id);
            table.setPropertyAsync("key " + id, "value");
        }

        release(List.of(table.raiseGenerationAsync(0, 1)));

        assertThat(database.statements).hasValueLessThan(50);
        assertThat(table.extent(0)).isEqualTo(extent(0, 1));
        reopen();
        assertThat(table.properties()).hasSameSizeAs(removed);
        assertThat(LongStream.rangeClosed(-1, 3_001).filter(table::wasDeleted)).isEqualTo(removed);
    }

    @Test
    void shouldRememberTheLatestDeletionsOfOneCommit(@TempDir final Path other) throws IOException {
        final List<Long> ids = List.of(50L, 40L, 30L, 20L, 10L);
        try (SqliteExtentTable forgetful = SqliteExtentTable.open(other, 2)) {
            forgetful.saveTogether(ids.stream().map(id -> extent(id, 1)).toList());

            await(forgetful, ids.stream().map(forgetful::removeAsync).toList());

            assertThat(ids.stream().filter(forgetful::wasDeleted)).containsExactly(20L, 10L);
        }
    }

    @Test
    void shouldLimitTheCompletionsOfOnePoll() throws IOException {
        final List<CompletableFuture<Void>> saves = saveAll(0, 1_000);
        table.setProperty("a", "b");

        table.pollChanges();

        assertThat(saves.stream().filter(CompletableFuture::isDone)).isEqualTo(saves.subList(0, 256));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepAFirstWriteAndAMoveInEitherOrder(final boolean shareABatch) throws IOException {
        table.saveTogether(List.of(extent(1, 0), extent(2, 0)));
        holdCommits();
        if (shareABatch) {
            table.setPropertyAsync("occupies", "the writer");
        }
        release(List.of(table.raiseGenerationAsync(1, 5), table.saveAsync(moved(extent(1, 0)))));
        holdCommits();
        if (shareABatch) {
            table.setPropertyAsync("occupies", "the writer");
        }
        release(List.of(table.saveAsync(moved(extent(2, 0))), table.raiseGenerationAsync(2, 5)));

        assertThat(table.extents()).containsExactly(moved(extent(1, 5)), moved(extent(2, 5)));
        reopen();
        assertThat(table.extents()).containsExactly(moved(extent(1, 5)), moved(extent(2, 5)));
    }

    @Test
    void shouldKeepALaterWriteDuringASaveButLetASaveLowerTheGeneration() throws IOException {
        table.save(extent(1, 5));
        holdCommits();
        final CompletableFuture<Void> move = table.saveAsync(moved(extent(1, 5)));
        assertThat(table.raiseGenerationAsync(1, 7)).isCompleted();
        release(List.of(move));
        assertThat(table.extent(1)).isEqualTo(moved(extent(1, 7)));

        await(table, List.of(table.saveAsync(extent(1, 3))));

        reopen();
        assertThat(table.extent(1)).isEqualTo(extent(1, 3));
    }

    @Test
    void shouldFlushOnlyTheFirstOfManyConcurrentWrites() throws IOException {
        table.save(extent(1, 0));
        holdCommits();

        release(LongStream.rangeClosed(1, 32)
                .mapToObj(generation -> table.raiseGenerationAsync(1, generation))
                .toList());

        assertThat(table.extent(1)).isEqualTo(extent(1, 32));
        assertThat(database.commits).hasSize(2);
    }

    @Test
    void shouldStoreABlockingChangeAfterQueuedOnesWithoutRunningTheirCallbacks() throws IOException {
        table.save(extent(1, 0));
        table.commitOn(neverRun -> {});
        final List<CompletableFuture<Void>> queued =
                List.of(table.setPropertyAsync("a", "old"), table.raiseGenerationAsync(1, 5));

        table.save(moved(extent(1, 0)));
        table.setProperty("a", "new");

        assertThat(queued).noneMatch(CompletableFuture::isDone);
        reopen();
        assertThat(queued).allSatisfy(future -> assertThat(future).isCompleted());
        assertThat(table.extents()).containsExactly(moved(extent(1, 5)));
        assertThat(table.properties()).isEqualTo(Map.of("a", "new"));
    }

    @Test
    void shouldEndABlockingCallsWaitForTheWriterAtAnInterrupt() throws IOException {
        holdCommits();
        final List<CompletableFuture<Void>> saves = saveAll(0, 1);
        while (database.commits.isEmpty()) {
            Thread.onSpinWait();
        }
        Thread.currentThread().interrupt();

        assertThatIOException().isThrownBy(() -> table.save(extent(1, 0))).isInstanceOf(InterruptedIOException.class);

        assertThat(Thread.interrupted()).isTrue();
        release(saves);
        assertThat(table.extents()).containsExactly(extent(0, 0));
    }

    @Test
    void shouldFailChangesThatTheExecutorRejects() {
        table.commitOn(task -> {
            throw new RejectedExecutionException();
        });
        final List<CompletableFuture<Void>> saves = saveAll(0, 1);

        await(table, saves);

        assertThat(saves.getFirst().exceptionNow()).isInstanceOf(IOException.class);
    }

    @Test
    void shouldFailTheQueuedChangesOfAFormerOwner() throws IOException {
        holdCommits();
        final List<CompletableFuture<Void>> saves = saveAll(0, 10);
        Files.writeString(directory.resolve("owner"), "0 successor");

        release(saves);

        assertThat(saves)
                .extracting(CompletableFuture::exceptionNow)
                .allSatisfy(failure -> assertThat(failure)
                        .isInstanceOf(IOException.class)
                        .hasMessage("cannot write " + database + ": another process has opened it"));
        reopen();
        assertThat(table.extents()).isEmpty();
    }

    @Test
    void shouldNameTheTableOnceIfItCannotBeLoaded() throws IOException {
        close();
        database = new FaultyDatabase(directory);
        Files.writeString(directory.resolve("owner"), "0 successor");

        assertThatIOException()
                .isThrownBy(database::openTable)
                .withMessage("cannot open " + database + ": another process has opened it");
    }

    @Test
    void shouldStoreQueuedChangesAtCloseAndThenEndItsThread() throws Exception {
        final List<CompletableFuture<Void>> saves = saveAll(0, 3_000);
        Thread.currentThread().interrupt();

        table.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(saves).allSatisfy(future -> assertThat(future).isCompleted());
        assertThat(table.removeAsync(1).exceptionNow()).hasMessageEndingWith("is closed");
        database.commits.getFirst().join();
        reopen();
        assertThat(table.extents()).hasSize(3_000);
    }

    @Test
    @Tag("slow")
    void shouldAbortACommitThatDelaysTheClose() throws IOException {
        holdCommits();
        final List<CompletableFuture<Void>> saves = saveAll(0, 3);

        table.close();

        assertThat(saves).extracting(CompletableFuture::exceptionNow).hasOnlyElementsOfType(IOException.class);
        reopen();
        assertThat(table.extents()).isEmpty();
    }

    @Test
    @Tag("long")
    void shouldKeepTheLockUntilAnUnresponsiveCommitHasEnded() throws IOException {
        holdCommits();
        database.canAbort = false;
        final List<CompletableFuture<Void>> saves = saveAll(0, 2);

        assertThatIOException().isThrownBy(table::close).withMessageContaining("is unresponsive");

        assertThat(saves.get(0).exceptionNow()).isInstanceOf(UncheckedIOException.class);
        assertThat(saves.get(1).exceptionNow()).isInstanceOf(IOException.class);
        assertThatIOException()
                .isThrownBy(() -> SqliteExtentTable.open(directory))
                .withMessageContaining("already open");
        database.gate.complete(null);
        database.closed.join();
        reopen();
        assertThat(table.extents()).containsExactly(extent(0, 0));
    }
}
