package io.stowage.server.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.SmallDisk;
import io.stowage.server.TestServers;
import io.stowage.server.history.TestLog.State;
import io.stowage.server.journal.JournalStat;
import io.stowage.server.snapshot.DiskSpace;
import io.stowage.server.snapshot.Retention;
import io.stowage.server.snapshot.SnapshotFile;
import io.stowage.server.snapshot.SnapshotSettings;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that retention keeps what recovery needs, stays within its budget, and leaves a journal that can be replayed. */
class RetentionTest {
    private static final int BYTES_PER_SECOND = 1_024;
    private static final long INTERVAL_BYTES = 60 * BYTES_PER_SECOND;
    private static final long KEEP_BYTES = 8 * INTERVAL_BYTES;
    private static final SnapshotSettings SETTINGS = new SnapshotSettings(INTERVAL_BYTES, 2, KEEP_BYTES, 0);

    @TempDir
    private Path directory;

    @ParameterizedTest(name = "seed {0}: keep {1}, {2} bytes, {3} ms")
    @CsvSource({"1, 3, 400000, 0", "2, 1, 300000, 0", "3, 2, 0, 300000", "4, 3, 0, 0"})
    void shouldKeepTheRetainedJournalReplayable(
            final long seed, final int keep, final long keepBytes, final long keepMs) {
        final SplittableRandom random = new SplittableRandom(seed);
        final SnapshotSettings settings = new SnapshotSettings(INTERVAL_BYTES, keep, keepBytes, keepMs);
        final SnapshotStore store = new SnapshotStore(directory);
        final List<SnapshotFile> taken = new ArrayList<>();
        try (TestLog log = new TestLog(directory)) {
            for (int round = 0; round < 40; round++) {
                // Restarts and 'stowage snapshot' add snapshots between the regular ones.
                taken.addFirst(log.run(random.nextBoolean() ? 60 : 1 + random.nextInt(5))
                        .snapshot());
                new Retention(directory, store, settings).apply();

                final State now = log.now();
                final JournalStat journal = JournalStat.of(directory);
                assertThat(store.list()).isEqualTo(taken.subList(0, Math.min(keep, taken.size())));
                assertThat(journal.firstPosition())
                        .isLessThanOrEqualTo(store.list().getLast().position());

                final HistoryRange range = JournalHistory.rangesOf(directory).getFirst();
                final long historyBytes = store.listHistory().stream()
                        .mapToLong(SnapshotFile::bytes)
                        .sum();
                final long snapshotBytes = taken.getFirst().bytes();
                if (range.first().position() > 0) {
                    assertThat(now.position() - range.first().position()).isGreaterThanOrEqualTo(keepBytes * 4 / 5);
                    assertThat(now.timestampMs() - range.first().timestampMs()).isGreaterThanOrEqualTo(keepMs);
                }
                assertThat(historyBytes).isLessThanOrEqualTo(journal.logBytes() / 4 + snapshotBytes);
                final long budget =
                        Math.max(Math.max(keepBytes, keepMs * BYTES_PER_SECOND / 1_000), keep * INTERVAL_BYTES);
                assertThat(journal.logBytes())
                        .isLessThanOrEqualTo(budget + INTERVAL_BYTES + 4 * snapshotBytes + 2 * TestLog.FILE_BYTES);
            }
            assertThat(JournalStat.beginning(directory)).isPositive();
            assertAllStatesAreRebuilt(directory, log);
        }
    }

    @Test
    void shouldNotOutgrowTheBudgetForAJournalWithoutHistorySnapshots() {
        try (TestLog log = new TestLog(directory)) {
            log.run(1_000).snapshot();
            log.run(60).snapshot();

            new Retention(directory, new SnapshotStore(directory), SETTINGS).apply();

            assertThat(JournalStat.of(directory).logBytes()).isBetween(KEEP_BYTES, KEEP_BYTES + 2 * TestLog.FILE_BYTES);
        }
    }

    @Test
    void shouldRetainBySizeAloneAfterTheClockWasSetBack() {
        try (TestLog log = new TestLog(directory)) {
            log.run(100).step(-86_400_000);
            runWithRetention(directory, log, 20);

            assertThat(JournalStat.of(directory).logBytes()).isLessThan(2 * KEEP_BYTES);
        }
    }

    @Test
    void shouldKeepAHistorySnapshotAtShutdown() {
        final SnapshotFile earlier;
        try (TestLog log = new TestLog(directory)) {
            earlier = log.run(60).snapshot();
        }

        StandaloneServer.launch(
                        TestServers.context(directory).snapshots(new SnapshotSettings(1 << 30, 1, KEEP_BYTES, 0)))
                .close();

        assertThat(new SnapshotStore(directory).listHistory())
                .map(SnapshotFile::position)
                .containsExactly(earlier.position());
    }

    @Test
    void shouldDeleteNoJournalFileOnTheStrengthOfHistorySnapshots() throws IOException {
        final SnapshotStore store = new SnapshotStore(directory);
        try (TestLog log = new TestLog(directory)) {
            runWithRetention(directory, log, 6);
            for (final SnapshotFile file : store.list()) {
                Files.write(file.path(), new byte[100]);
            }
            log.run(1_000);

            assertThat(store.listHistory()).isNotEmpty();
            assertThat(new Retention(directory, store, SETTINGS).apply()).isZero();
        }
    }

    @Test
    void shouldGoOnWithoutHistoryIfItsDirectoryCannotBeCreated() throws IOException {
        Files.createFile(Files.createDirectories(directory.resolve("snapshots")).resolve("history"));
        try (TestLog log = new TestLog(directory)) {
            runWithRetention(directory, log, 20);

            assertThat(new SnapshotStore(directory).listWithHistory()).hasSize(2);
            assertThat(JournalStat.of(directory).logBytes()).isLessThan(2 * KEEP_BYTES);
        }
    }

    @ParameterizedTest(name = "file {0}, {1}")
    @CsvSource({"0, unreadable", "1, unreadable", "2, unreadable", "1, erased"})
    void shouldOutliveAJournalFileThatCannotBeRead(final int index, final String fault) throws IOException {
        final SnapshotStore store = new SnapshotStore(directory);
        try (TestLog log = new TestLog(directory)) {
            runWithRetention(directory, log, 6);
            final Path file = journalFiles().get(index);
            if (fault.equals("erased")) {
                Files.write(file, new byte[0]);
            } else {
                makeUnreadable(file);
            }

            for (int i = 0; i < 20; i++) {
                runWithRetention(directory, log, 1);
                assertThat(store.list()).hasSize(SETTINGS.keep());
            }

            assertThat(journalFiles()).doesNotContain(file);
            assertThat(JournalStat.of(directory).logBytes()).isLessThan(2 * KEEP_BYTES);
            assertAllStatesAreRebuilt(directory, log);
        }
    }

    @Test
    void shouldDeleteNothingBecauseOfAPassingReadError() throws IOException {
        final SnapshotStore store = new SnapshotStore(directory);
        try (TestLog log = new TestLog(directory)) {
            runWithRetention(directory, log, 20);
            final List<Path> files = journalFiles();
            final List<SnapshotFile> snapshots = store.listWithHistory();

            for (final Path file : files.subList(0, files.size() - 1)) {
                final Path intact = makeUnreadable(file);
                new Retention(directory, store, SETTINGS).apply();
                Files.move(intact, file, StandardCopyOption.REPLACE_EXISTING);

                assertThat(journalFiles()).isEqualTo(files);
                assertThat(store.listWithHistory()).isEqualTo(snapshots);
            }
            assertAllStatesAreRebuilt(directory, log);
        }
    }

    @Test
    void shouldRetireSnapshotsWhileTheJournalCannotBeListed() throws IOException {
        final SnapshotStore store = new SnapshotStore(directory);
        try (TestLog log = new TestLog(directory)) {
            runWithRetention(directory, log, 4);
            log.run(60).snapshot();
            final Path unlistable = Files.createFile(directory.resolve("journal/run-0000000099"));

            new Retention(directory, store, SETTINGS).retireSnapshots();

            Files.delete(unlistable);
            assertThat(store.list()).hasSize(SETTINGS.keep());
        }
    }

    /** Replaces a file by a directory, which even root cannot map. Returns where the file is kept. */
    private Path makeUnreadable(final Path file) throws IOException {
        final Path kept = Files.move(file, directory.resolve("kept"));
        Files.createDirectory(file);
        return kept;
    }

    private List<Path> journalFiles() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("journal"))) {
            return files.filter(file -> file.toString().endsWith(".cq4"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void shouldSetAsideHistorySnapshotsOfEntriesThatWereLost() {
        final SnapshotStore store = new SnapshotStore(directory);
        try (TestLog log = new TestLog(directory)) {
            runWithRetention(directory, log, 8);
            final SnapshotFile oldest = store.listHistory().getLast();

            store.setAsideBeyond(oldest.position());

            assertThat(store.listWithHistory()).containsExactly(oldest);
        }
    }

    @Test
    void shouldGiveUpAllHistorySnapshotsBeforeOneForRecovery() throws IOException {
        try (SmallDisk disk = SmallDisk.mount(directory, 64 << 20);
                TestLog log = new TestLog(disk.root())) {
            final Path home = disk.root();
            final SnapshotStore store = new SnapshotStore(home);
            runWithRetention(home, log, 12);
            final List<SnapshotFile> forRecovery = store.list();
            final DiskSpace space = new DiskSpace(home, TestLog.context(home), SETTINGS, false);
            assertThat(store.listHistory()).hasSizeGreaterThan(2);

            while (store.list().equals(forRecovery)) {
                assertAllStatesAreRebuilt(home, log);
                disk.fillUpTo(Math.min(space.freeBytes(), 17 << 20) - 100_000);
                space.reclaim();
            }

            assertThat(store.listWithHistory()).containsExactly(forRecovery.getFirst());
            assertAllStatesAreRebuilt(home, log);
        }
    }

    private static void runWithRetention(final Path home, final TestLog log, final int snapshots) {
        for (int i = 0; i < snapshots; i++) {
            log.run(60).snapshot();
            new Retention(home, new SnapshotStore(home), SETTINGS).apply();
        }
    }

    private static void assertAllStatesAreRebuilt(final Path home, final TestLog log) {
        final JournalHistory history = JournalHistory.open(home, TestLog.LIMITS, HistoryObserver.NONE);
        try (Replay replay = history.stateBefore(PointInLog.START)) {
            for (final State state :
                    log.states.tailMap(replay.engine().position(), true).values()) {
                replay.advanceTo(state.position(), ReplayListener.NONE);
                assertThat(State.of(replay.engine())).isEqualTo(state);
            }
        }
    }
}
