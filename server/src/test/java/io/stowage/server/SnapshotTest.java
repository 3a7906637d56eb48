package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.RegisterNodeReplyDecoder;
import io.stowage.engine.Engine;
import io.stowage.engine.state.Limits;
import io.stowage.faults.Sometimes;
import io.stowage.server.host.ServerSummary;
import io.stowage.server.replay.JournalReplay;
import io.stowage.server.replay.ReplayProgress;
import io.stowage.server.snapshot.LimitsFile;
import io.stowage.server.snapshot.SnapshotException;
import io.stowage.server.snapshot.SnapshotFile;
import io.stowage.server.snapshot.SnapshotMaker;
import io.stowage.server.snapshot.SnapshotSettings;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how a standalone server writes snapshots while running and at shutdown, prunes them, and loads them at startup.
 */
@Timeout(300)
@Tag("slow")
class SnapshotTest {
    private static final int NODES = 40;
    private static final int EVERY_BYTE_OF_HEADERS = 128;
    private static final int STEP = 97;

    @TempDir
    private Path directory;

    private ServerSummary serve(final StandaloneServer.Context context, final int nodes) {
        final StandaloneServer server = StandaloneServer.launch(context);
        try (server;
                RawClient client = RawClient.ipc(server).open(server.clusterId())) {
            register(client, nodes);
        }
        return Objects.requireNonNull(server.summary());
    }

    private static void register(final RawClient client, final int nodes) {
        for (int node = 1; node <= nodes; node++) {
            client.send(client.frames.registerNode("10.0.0." + node, "n" + node));
            client.await(RegisterNodeReplyDecoder.TEMPLATE_ID);
        }
    }

    private SnapshotStore store() {
        return new SnapshotStore(directory);
    }

    @Test
    void shouldSnapshotAtShutdownAndResumeFromIt() {
        final ServerSummary first = serve(TestServers.context(directory), NODES);

        assertThat(store().list()).extracting(SnapshotFile::position).containsExactly(first.position());
        try (Engine engine = store().restore(Limits.small()).engine()) {
            assertThat(engine.stateHash()).isEqualTo(first.stateHash());
            engine.verify();
        }

        final ServerSummary second = serve(TestServers.context(directory), 1);
        assertThat(second.commands()).isGreaterThan(first.commands());
        try (Engine fromZero = new Engine(Limits.small())) {
            JournalReplay.run(directory, fromZero);
            assertThat(fromZero.stateHash()).isEqualTo(second.stateHash());
        }
    }

    @Test
    void shouldReplayJournalWithItsOriginalLimits() throws IOException {
        // given: a server with forty nodes and no shutdown snapshot
        final Limits small = Limits.small();
        final Limits few = withNodes(NODES - 1);
        final ServerSummary first = serve(TestServers.context(directory), NODES);
        Files.delete(store().list().getFirst().path());

        // when it starts with a lower node limit
        assertThatThrownBy(() -> serve(TestServers.context(directory).limits(few), 0))
                .isInstanceOf(SnapshotException.class)
                .hasMessageContaining("limits.nodes is " + (NODES - 1) + ", and the state holds " + NODES
                        + ": set it to " + NODES + " or more");

        // then nothing is lost, and tools refuse to replay with any but the old limits
        assertThat(LimitsFile.read(directory)).isEqualTo(small);
        assertThatThrownBy(() -> new SnapshotMaker(directory, few).make(ReplayProgress.NONE))
                .isInstanceOf(SnapshotException.class);
        assertThat(serve(TestServers.context(directory), 0).commands()).isGreaterThan(first.commands());
    }

    @Test
    void shouldRecordEachChangeOfLimitsInTheJournal() {
        for (final Limits limits : List.of(withNodes(2), withNodes(3))) {
            serve(TestServers.context(directory).limits(limits), 1);
            try (Engine replayed = new Engine(Limits.small())) {
                JournalReplay.run(directory, replayed);
                assertThat(replayed.limits()).isEqualTo(limits);
            }
        }
    }

    /** New limits need to cover only the actual state, not the old limits. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldStartWithAnyLowerLimitsThatSuffice(final boolean wasCleanShutdown) throws IOException {
        // given
        serve(TestServers.context(directory), 1);
        if (!wasCleanShutdown) {
            Files.delete(store().list().getFirst().path());
        }

        // when
        final Limits least = new Limits(1, 2, 1, 1, 1, 1, 1, 1);
        final ServerSummary lowered = serve(TestServers.context(directory).limits(least), 0);

        // then
        assertThat(LimitsFile.read(directory)).isEqualTo(least);
        assertThat(serve(TestServers.context(directory), NODES).commands())
                .isGreaterThanOrEqualTo(lowered.commands() + NODES);
        assertThat(LimitsFile.read(directory)).isEqualTo(Limits.small());
    }

    /** Replaying older entries with the new limits could silently produce a different state. */
    @Test
    void shouldRefuseToReplayAcrossLimitsChange() throws IOException {
        // given
        final Limits small = Limits.small();
        final Limits more = withNodes(small.nodes() + 1);
        serve(TestServers.context(directory), 3);
        final ServerSummary before = serve(TestServers.context(directory), 3);
        serve(TestServers.context(directory).limits(more), 3);
        assertThat(store().limitsSince()).isEqualTo(before.position());

        // when the snapshot at the change and all later ones are corrupt
        for (final SnapshotFile each : store().list()) {
            if (each.position() >= before.position()) {
                Files.write(each.path(), new byte[100]);
            }
        }

        // then
        assertThatThrownBy(() -> serve(TestServers.context(directory).limits(more), 0))
                .isInstanceOf(SnapshotException.class)
                .hasMessageContaining("the limits were changed at position " + before.position());
    }

    private static Limits withNodes(final int nodes) {
        final Limits small = Limits.small();
        return new Limits(
                nodes,
                small.domains(),
                small.pools(),
                small.chunks(),
                small.extentManagers(),
                small.spaceRows(),
                small.stagedRows(),
                small.reservationRows());
    }

    @Test
    void shouldSnapshotWhileServing() {
        final StandaloneServer.Context context =
                TestServers.context(directory).snapshots(new SnapshotSettings(1_000, 2, Long.MAX_VALUE, 0));
        try (StandaloneServer server = StandaloneServer.launch(context);
                RawClient client = RawClient.ipc(server).open(server.clusterId())) {
            register(client, NODES);
            final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            while (store().list().isEmpty() && System.nanoTime() - deadlineNs < 0) {
                Thread.onSpinWait();
            }
            assertThat(store().list()).isNotEmpty();
        }
        assertThat(store().list()).hasSizeBetween(1, 3);
    }

    @Test
    void shouldSnapshotExternallyWhileServerRuns() {
        try (StandaloneServer server = StandaloneServer.launch(TestServers.context(directory));
                RawClient client = RawClient.ipc(server).open(server.clusterId())) {
            register(client, NODES);

            final SnapshotMaker.Result result = new SnapshotMaker(directory, Limits.small()).make(ReplayProgress.NONE);

            try (Engine fromZero = new Engine(Limits.small())) {
                JournalReplay.run(directory, fromZero, result.file().position(), ReplayProgress.NONE);
                assertThat(fromZero.stateHash()).isEqualTo(result.stateHash());
            }
        }
    }

    @Test
    void shouldSnapshotWhileJournalRolls() throws Exception {
        final StandaloneServer.Context context = TestServers.context(directory);
        context.journal().cycleBytes(300);
        try (StandaloneServer server = StandaloneServer.launch(context);
                RawClient client = RawClient.ipc(server).open(server.clusterId())) {
            register(client, NODES);
            final SnapshotMaker maker = new SnapshotMaker(directory, Limits.small());
            final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(200);
            boolean hasRolled = false;
            while (!hasRolled) {
                assertThat(System.nanoTime() - deadlineNs).isNegative();

                // when
                final long before = cycleFiles();
                final CompletableFuture<SnapshotMaker.Result> making =
                        CompletableFuture.supplyAsync(() -> maker.make(ReplayProgress.NONE));
                while (!making.isDone()) {
                    register(client, 1);
                    hasRolled |= !making.isDone() && cycleFiles() > before;
                }

                // then
                final SnapshotMaker.Result result = making.get();
                try (Engine fromZero = new Engine(Limits.small())) {
                    JournalReplay.run(directory, fromZero, result.file().position(), ReplayProgress.NONE);
                    assertThat(fromZero.stateHash()).isEqualTo(result.stateHash());
                }
            }
        }
        Sometimes.ROLL_DURING_SNAPSHOT.seen("SnapshotTest");
    }

    private long cycleFiles() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("journal"))) {
            return files.filter(file -> file.toString().endsWith(".cq4")).count();
        }
    }

    @Test
    void shouldSkipTruncatedOrCorruptSnapshot() throws IOException {
        final ServerSummary summary = serve(TestServers.context(directory), 3);
        final Path file = store().list().getFirst().path();
        final byte[] good = Files.readAllBytes(file);
        for (int at = 0; at < good.length; at += at < EVERY_BYTE_OF_HEADERS ? 1 : STEP) {
            final byte[] flipped = good.clone();
            flipped[at] = (byte) (flipped[at] ^ 1 << at % Byte.SIZE);
            Files.write(file, flipped);
            assertSkipped("byte " + at);
            Files.write(file, Arrays.copyOf(good, at));
            assertSkipped("cut at " + at);
        }
        Files.write(file, Arrays.copyOf(good, good.length + 1));
        assertSkipped("one byte more");

        // The journal is complete, so the server starts without the snapshot.
        assertThat(serve(TestServers.context(directory), 0).commands()).isGreaterThan(summary.commands());
    }

    private void assertSkipped(final String damage) {
        final SnapshotStore.Restored restored = store().restore(Limits.small());
        try (Engine engine = restored.engine()) {
            assertThat(engine.position()).as(damage).isZero();
            assertThat(restored.warnings())
                    .as(damage)
                    .singleElement()
                    .asString()
                    .contains("is skipped");
        }
    }

    @Test
    void shouldFallBackToPreviousSnapshot() throws IOException {
        final ServerSummary first = serve(TestServers.context(directory), 3);
        serve(TestServers.context(directory), 3);
        final Path newest = store().list().getFirst().path();
        Files.write(newest, new byte[100]);

        final SnapshotStore.Restored restored = store().restore(Limits.small());
        try (Engine engine = restored.engine()) {
            assertThat(engine.position()).isEqualTo(first.position());
            assertThat(restored.warnings()).hasSize(1);
        }
    }

    @Test
    void shouldPruneOldSnapshotsAndOrphanedTempFiles() throws IOException {
        for (int i = 0; i < 3; i++) {
            serve(TestServers.context(directory), 1);
        }
        final Path deadProcessFile =
                directory.resolve("snapshots").resolve("snapshot-0000000000000000001.bin-999999999.tmp");
        final Path liveProcessFile = directory
                .resolve("snapshots")
                .resolve("snapshot-0000000000000000001.bin-"
                        + ProcessHandle.current().pid() + ".tmp");
        Files.write(deadProcessFile, new byte[1]);
        Files.write(liveProcessFile, new byte[1]);
        final long second = store().list().get(1).position();

        assertThat(store().prune(2)).isEqualTo(second);

        assertThat(store().list()).hasSize(2);
        assertThat(deadProcessFile).doesNotExist();
        assertThat(liveProcessFile).exists();
        assertThat(store().prune(3)).isZero();
    }

    @Test
    void shouldNotCountDamagedSnapshotTowardRetention() throws IOException {
        for (int i = 0; i < 4; i++) {
            serve(TestServers.context(directory).snapshots(new SnapshotSettings(1 << 30, 10, 0, 0)), 1);
        }
        final List<SnapshotFile> all = store().list();
        final Path damaged = all.get(1).path();
        final byte[] bytes = Files.readAllBytes(damaged);
        bytes[bytes.length - 1] ^= 1;
        Files.write(damaged, bytes);

        // The newest and the third snapshot are intact, so the journal is needed from the third on.
        assertThat(store().prune(2)).isEqualTo(all.get(2).position());

        assertThat(store().list()).containsExactly(all.get(0), all.get(1), all.get(2));
        assertThat(store().prune(3)).as("only two are good").isZero();
    }

    @Test
    void shouldSetAsideSnapshotsBeyondAPosition() {
        for (int i = 0; i < 3; i++) {
            serve(TestServers.context(directory).snapshots(new SnapshotSettings(1 << 30, 10, 0, 0)), 1);
        }
        final List<SnapshotFile> all = store().list();
        final SnapshotFile oldest = all.getLast();

        final Path aside = Objects.requireNonNull(store().setAsideBeyond(oldest.position()));

        assertThat(store().list()).containsExactly(oldest);
        assertThat(aside)
                .isDirectoryContaining(
                        file -> file.getFileName().equals(all.get(0).path().getFileName()))
                .isDirectoryContaining(
                        file -> file.getFileName().equals(all.get(1).path().getFileName()));
        try (Engine engine = store().restore(Limits.small()).engine()) {
            assertThat(engine.position()).isEqualTo(oldest.position());
        }
        assertThat(store().setAsideBeyond(oldest.position()))
                .as("nothing is left to move")
                .isNull();
    }

    @Test
    void shouldDeleteTempFileOfEarlierProcessWithSamePid() throws IOException {
        // given: in a container every server has the same process id
        serve(TestServers.context(directory), 1);
        final Path unfinished = directory
                .resolve("snapshots")
                .resolve("snapshot-0000000000000000001.bin-"
                        + ProcessHandle.current().pid() + ".tmp");
        Files.write(unfinished, new byte[1]);

        // when
        try (StandaloneServer server = TestServers.launch(directory)) {
            // then
            assertThat(server.isRunning()).isTrue();
            assertThat(unfinished).doesNotExist();
        }
    }

    @Test
    void shouldApplyRetentionToShutdownSnapshots() {
        for (int i = 0; i < 4; i++) {
            serve(TestServers.context(directory).snapshots(new SnapshotSettings(1 << 30, 2, 0, 0)), 1);
        }

        assertThat(store().list()).hasSize(2);
    }

    /**
     * A dangling link simulates a file that is deleted between listing the directory and reading the file's attributes.
     */
    @Test
    void shouldIgnoreSnapshotDeletedWhileListing() throws IOException {
        final Path snapshots = Files.createDirectories(directory.resolve("snapshots"));
        Files.createSymbolicLink(snapshots.resolve("snapshot-0000000000000004096.bin"), Path.of("removed"));
        assertThat(new SnapshotStore(directory).list()).isEmpty();
    }

    @Test
    void shouldWriteNoSnapshotWhenDisabled() {
        serve(TestServers.context(directory).snapshots(new SnapshotSettings(0, 1, 0, 0)), 3);

        assertThat(store().list()).isEmpty();
    }

    @Test
    void shouldRestoreClusterId() {
        final UUID cluster = new UUID(5, 7);
        StandaloneServer.launch(TestServers.context(directory).clusterId(cluster))
                .close();
        try (StandaloneServer server = StandaloneServer.launch(TestServers.context(directory))) {
            assertThat(server.clusterId()).isEqualTo(cluster);
        }
    }
}
