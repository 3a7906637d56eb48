package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.RegisterNodeDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.state.Limits;
import io.stowage.faults.SmallDisk;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.Key;
import io.stowage.server.host.ServerSummary;
import io.stowage.server.journal.Journal;
import io.stowage.server.replay.ReplayProgress;
import io.stowage.server.session.Secrets;
import io.stowage.server.snapshot.SnapshotMaker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests cluster members with the default retention on small disks that fill up. Skipped without permission to mount.
 */
@Timeout(1_800)
@Tag("slow")
class FullDisksTest {
    private static final int MEMBERS = 3;
    private static final int DISK_BYTES = 64 << 20;
    private static final int MIN_FREE_BYTES = 24 << 20;
    private static final int COMMAND_BYTES = 60_000;
    private static final int COMMANDS_IN_FLIGHT = 8;

    private final List<SmallDisk> disks = new ArrayList<>();

    @TempDir
    private Path scratch;

    @AfterEach
    void unmount() {
        CloseHelper.closeAll(disks);
    }

    @Test
    @Tag("long")
    void shouldWriteSeveralTimesTheSizeOfTheDisks() throws IOException {
        try (TestCluster cluster = start(DISK_BYTES, DISK_BYTES, DISK_BYTES);
                RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
            // Each command is written twice: to the log and to the journal.
            writePaced(cluster, client, 2L * DISK_BYTES);
            assertRestarts(cluster, client, id -> small(cluster, id));
        }
    }

    @Test
    @Tag("long")
    void shouldTakeEarlySnapshotsForAFollower() throws IOException {
        try (TestCluster cluster = start(4 * DISK_BYTES, 4 * DISK_BYTES, 4 * DISK_BYTES);
                RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
            disks.get((cluster.awaitLeader().memberId() + 1) % MEMBERS).fillUpTo(MIN_FREE_BYTES);
            writePaced(cluster, client, 2L * MIN_FREE_BYTES);
            awaitCaughtUp(cluster, client);
        }
    }

    /** Also uses the default file sizes and thresholds, and writes as fast as the members reply. */
    @Test
    @Tag("long")
    void shouldKeepUpWithAllDefaults() throws IOException {
        final long diskBytes = 512 << 20;
        try (TestCluster cluster = mount(diskBytes, diskBytes, diskBytes)) {
            for (int id = 0; id < MEMBERS; id++) {
                cluster.start(id, defaults(cluster, id));
            }
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                write(cluster, client, 3 * diskBytes);
                assertRestarts(cluster, client, id -> defaults(cluster, id));
            }
        }
    }

    @Test
    void shouldSuspendTheJournalWhileAForeignFileTakesTheSpace() throws IOException {
        try (TestCluster cluster = start(DISK_BYTES);
                RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
            final Path journal = cluster.directoryOf(0).resolve("journal");
            disks.getFirst().fillUpTo(MIN_FREE_BYTES / 2);
            client.awaitUntil(() -> Files.notExists(journal), "the journal was not given up");
            write(cluster, client, 1 << 20);

            disks.getFirst().free();
            client.awaitUntil(() -> Files.exists(journal), "the journal did not resume");
            assertThat(client.sendWithRetry(() -> client.frames.registerNode("10.0.0.1", "n1")))
                    .isEqualTo(ResultCode.OK);

            final ServerSummary stopped = cluster.stop(0);
            assertThat(new SnapshotMaker(cluster.directoryOf(0), Limits.small())
                            .make(ReplayProgress.NONE)
                            .stateHash())
                    .isEqualTo(stopped.stateHash());
        }
    }

    /** Without a journal to delete, only the reserve leaves space for the snapshot. */
    @Test
    void shouldStartOnAFullDiskAndDeleteTheLog() throws IOException {
        try (TestCluster cluster = mount(2 * DISK_BYTES)) {
            cluster.start(0, withoutJournal(cluster, 0));
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                write(cluster, client, 24 << 20);
            }
            cluster.await(() -> Files.exists(cluster.directoryOf(0).resolve("snapshot.reserve")), "no reserve");
            final long position = cluster.stop(0).position();
            disks.getFirst().fillUpTo(0);

            cluster.start(0, withoutJournal(cluster, 0));

            cluster.await(() -> freeBytes(disks.getFirst()) > 20 << 20, "the log was not deleted");
            assertThat(cluster.awaitLeader().position()).isGreaterThanOrEqualTo(position);
        }
    }

    @Test
    void shouldNameTheFullDiskAndRejoinOnceTheForeignFileIsGone() throws IOException {
        try (TestCluster cluster = start(DISK_BYTES, DISK_BYTES, DISK_BYTES);
                RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
            final int id = (cluster.awaitLeader().memberId() + 1) % MEMBERS;
            final String cause = "the disk of " + cluster.directoryOf(id) + " is full";
            disks.get(id).fillUpTo(MIN_FREE_BYTES / 2);
            client.awaitUntil(
                    () -> Files.notExists(cluster.directoryOf(id).resolve("journal")), "the journal was not given up");
            while (cluster.member(id).isRunning()) {
                disks.get(id).fillUpTo(0);
                client.sendWithRetry(() -> client.frames.registerNode("10.0.0.1", "n1"));
            }
            assertThat(cluster.member(id).failure()).hasMessageContaining(cause);
            cluster.stop(id);
            for (final long freeBytes : new long[] {0, 2 << 20}) {
                disks.get(id).free();
                disks.get(id).fillUpTo(freeBytes);
                assertThatThrownBy(() -> cluster.start(id, small(cluster, id))).hasMessageContaining(cause);
            }

            disks.get(id).free();
            cluster.start(id, small(cluster, id));

            write(cluster, client, 1 << 20);
            awaitCaughtUp(cluster, client);
        }
    }

    @Test
    void shouldFetchTheStateAlthoughItDoesNotFitBesideTheOldLog() throws IOException {
        try (TestCluster cluster = mount(3 * DISK_BYTES, 3 * DISK_BYTES, 3 * DISK_BYTES)) {
            IntStream.range(0, MEMBERS).forEach(id -> cluster.start(id, withoutJournal(cluster, id)));
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                write(cluster, client, 24 << 20);
                awaitCaughtUp(cluster, client);
                final int id = (cluster.awaitLeader().memberId() + 1) % MEMBERS;
                cluster.stop(id);
                new LogFiles(cluster.directoryOf(id)).markUnusable("it is too far behind");
                disks.get(id).fillUpTo(0);

                cluster.start(id, withoutJournal(cluster, id));

                awaitCaughtUp(cluster, client);
            }
        }
    }

    @Test
    @Tag("long")
    void shouldDiscardDiskFillingLogOnlyWithConfirmedLeader() throws IOException {
        try (TestCluster cluster = mount(DISK_BYTES, 4 * DISK_BYTES, 4 * DISK_BYTES)) {
            // Neither automatic snapshots nor a reserve: the state of a follower that has copied more log than fits.
            final IntFunction<ClusterMemberContext> settings = id -> {
                final ClusterMemberContext ctx = cluster.context(id).idleStrategy(IdleStrategyKind.SLEEP);
                ctx.config().set(Key.CLUSTER_JOURNAL, false);
                return ctx;
            };
            IntStream.range(0, MEMBERS).forEach(id -> cluster.start(id, settings.apply(id)));
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                write(cluster, client, DISK_BYTES * 5 / 8);
                awaitCaughtUp(cluster, client);
            }
            cluster.stop(0);
            cluster.stop(1);
            disks.getFirst().fillUpTo(2 << 20);
            assertThatThrownBy(() -> cluster.start(0, settings.apply(0))).hasMessageEndingWith("free space on it");

            cluster.start(1, settings.apply(1));
            cluster.await(() -> cluster.awaitLeader().takeSnapshot(), "no snapshot was started");
            cluster.await(() -> cluster.awaitLeader().snapshotCount() > 0, "no snapshot was taken");
            assertThatThrownBy(() -> cluster.start(0, settings.apply(0))).hasMessageContaining("is full");
            cluster.start(0, settings.apply(0));

            final long position = cluster.awaitLeader().position();
            cluster.await(() -> haveApplied(cluster, position), "the follower did not fetch the state");
        }
    }

    private static void assertRestarts(
            final TestCluster cluster,
            final RawClusterClient client,
            final IntFunction<ClusterMemberContext> settings) {
        assertThat(client.sendWithRetry(() -> client.frames.registerNode("10.0.0.1", "n1")))
                .isEqualTo(ResultCode.OK);
        final long position = awaitCaughtUp(cluster, client);
        IntStream.range(0, MEMBERS).forEach(cluster::stop);
        IntStream.range(0, MEMBERS).forEach(id -> cluster.start(id, settings.apply(id)));
        cluster.awaitLeader();
        cluster.await(() -> haveApplied(cluster, position), "the members did not recover their state");
    }

    private static long awaitCaughtUp(final TestCluster cluster, final RawClusterClient client) {
        final long position = cluster.awaitLeader().position();
        client.awaitUntil(() -> haveApplied(cluster, position), "a member did not catch up");
        return position;
    }

    private static boolean haveApplied(final TestCluster cluster, final long position) {
        return IntStream.range(0, MEMBERS).allMatch(id -> cluster.member(id).position() >= position);
    }

    /**
     * Grows the log by {@code bytes}, pausing while a disk is almost full. Otherwise a fast machine would fill these
     * tiny disks between two free-space checks.
     */
    private void writePaced(final TestCluster cluster, final RawClusterClient client, final long bytes) {
        for (long written = 0; written < bytes; written += 1 << 20) {
            client.awaitUntil(
                    () -> disks.stream().allMatch(disk -> freeBytes(disk) > MIN_FREE_BYTES * 2 / 3),
                    "no space was reclaimed");
            write(cluster, client, 1 << 20);
        }
    }

    /**
     * Grows the log by {@code bytes} with large commands, which the engine rejects only after they are in the log and
     * the journal.
     */
    private static void write(final TestCluster cluster, final RawClusterClient client, final long bytes) {
        final Supplier<UnsafeBuffer> command = () -> client.frames.headerOnly(
                RegisterNodeDecoder.TEMPLATE_ID, MessageHeaderDecoder.SCHEMA_ID, COMMAND_BYTES, COMMAND_BYTES + 64);
        final long end = cluster.awaitLeader().position() + bytes;
        while (cluster.awaitLeader().position() < end) {
            for (int i = 1; i < COMMANDS_IN_FLIGHT; i++) {
                client.offer(command.get());
            }
            client.sendWithRetry(command);
        }
    }

    private static long freeBytes(final SmallDisk disk) {
        return disk.root().toFile().getUsableSpace();
    }

    private TestCluster start(final long... diskBytes) throws IOException {
        final TestCluster cluster = mount(diskBytes);
        for (int id = 0; id < diskBytes.length; id++) {
            cluster.start(id, small(cluster, id));
        }
        return cluster;
    }

    private TestCluster mount(final long... diskBytes) throws IOException {
        for (int id = 0; id < diskBytes.length; id++) {
            final Path directory = Files.createDirectory(scratch.resolve(Integer.toString(id)));
            try {
                disks.add(SmallDisk.mountOver(directory, diskBytes[id]));
            } catch (final IOException cannot) {
                abort(String.valueOf(cannot.getMessage()));
            }
        }
        return new TestCluster(scratch, diskBytes.length, Secrets.NONE);
    }

    private static ClusterMemberContext small(final TestCluster cluster, final int id) {
        final ClusterMemberContext defaults = new ClusterMemberContext();
        final ClusterMemberContext ctx = cluster.context(id)
                .snapshots(defaults.snapshots())
                .idleStrategy(IdleStrategyKind.SLEEP)
                .hashIntervalBytes(defaults.hashIntervalBytes());
        ctx.journal().minFreeBytes(MIN_FREE_BYTES).reserveBytes(1 << 20);
        return ctx;
    }

    private static ClusterMemberContext withoutJournal(final TestCluster cluster, final int id) {
        final ClusterMemberContext ctx = small(cluster, id);
        ctx.config().set(Key.CLUSTER_JOURNAL, false);
        ctx.journal().reserveBytes(new Journal.Context().reserveBytes());
        return ctx;
    }

    private static ClusterMemberContext defaults(final TestCluster cluster, final int id) {
        final ClusterMemberContext defaults = new ClusterMemberContext();
        final Journal.Context journal = defaults.journal();
        final ClusterMemberContext ctx = small(cluster, id);
        ctx.log()
                .termLength(defaults.log().termLength())
                .segmentBytes(defaults.log().segmentBytes());
        ctx.journal()
                .cycleBytes(journal.cycleBytes())
                .blockBytes(journal.blockBytes())
                .reserveBytes(journal.reserveBytes())
                .minFreeBytes(journal.minFreeBytes());
        return ctx;
    }
}
