package io.stowage.server.cluster;

import static io.stowage.server.cluster.MemberDirectories.awaitCaughtUp;
import static io.stowage.server.cluster.MemberDirectories.createPool;
import static io.stowage.server.cluster.MemberDirectories.failureOf;
import static io.stowage.server.cluster.MemberDirectories.pools;
import static io.stowage.server.cluster.MemberDirectories.snapshot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.codecs.Role;
import io.stowage.codecs.TroubleKind;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.journal.JournalVerifier;
import io.stowage.server.session.Secrets;
import io.stowage.server.snapshot.SnapshotStore;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Flips bits in the files of running members. */
@Timeout(300)
class DamagedStorageTest {
    @TempDir
    private Path directory;

    @Test
    @Tag("slow")
    void shouldSupersedeDamageInTheLogSnapshotAndJournalOfASingleMember() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE)) {
            cluster.start(0, cluster.context(0).syncLevel(SyncLevel.PROCESS));
            createPool(cluster, "goldpool");
            snapshot(cluster, 0);
            final Path home = cluster.directoryOf(0);

            assertThat(flip(home.resolve("archive"))).isEqualTo(2);
            assertThat(flip(home.resolve("journal"))).isEqualTo(1);

            cluster.await(() -> cluster.member(0).snapshotCount() > 1, "no snapshot supersedes the damage");
            cluster.await(() -> !new SnapshotStore(home).list().isEmpty(), "the journal is not replaced");
            try (BlockingOperator operator =
                    BlockingOperator.connect(cluster.session().role(Role.OPERATOR), TimeUnit.MINUTES.toNanos(1))) {
                assertThat(new ClusterQueries(operator).troubles())
                        .anyMatch(fault -> fault.kind() == TroubleKind.STORAGE_DAMAGED);
            }
            createPool(cluster, "later");
            cluster.stop(0);
            assertThat(JournalVerifier.verify(home).damage()).isNull();
            cluster.start(0);
            assertThat(pools(cluster)).contains("goldpool", "later");
            assertThat(home.resolve("entries-may-be-lost")).doesNotExist();
        }
    }

    @Test
    @Tag("slow")
    void shouldStopOnceItsArchiveIsDeleted() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll()) {
            createPool(cluster, "goldpool");
            final Path home = cluster.directoryOf(0);

            IoUtil.delete(home.resolve("archive").toFile(), false);

            assertThatThrownBy(() -> cluster.await(() -> false, "it still acknowledges commands"))
                    .hasMessage("member 0 failed");
            assertThat(cluster.member(0).failure()).hasMessageContaining("was deleted");
            cluster.stop(0);
        }
    }

    @Test
    @Tag("long")
    void shouldRepairTwoDamagedMembersInTurnAfterTheOneThatCannotCatchUpFromThem() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 3, Secrets.NONE).startAll()) {
            createPool(cluster, "early");
            awaitCaughtUp(cluster, 0, 1, 2);
            cluster.stop(2);
            createPool(cluster, "goldpool");
            assertThat(flip(cluster.directoryOf(0).resolve("archive"))).isEqualTo(1);
            assertThat(flip(cluster.directoryOf(1).resolve("archive"))).isEqualTo(1);

            assertThat(failureOf(cluster, cluster.context(2))).contains("cannot read them");
            cluster.start(2);
            for (int id = 0; id < 2; id++) {
                final ClusterMember damaged = cluster.member(id);
                assertThatThrownBy(() -> cluster.await(() -> false, "no member leaves"))
                        .hasMessage("member " + id + " failed");
                assertThat(damaged.failure()).hasMessageContaining("its stored data is damaged");
                cluster.stop(id);
                createPool(cluster, "without-" + id);
                cluster.start(id);
            }

            awaitCaughtUp(cluster, 0, 1, 2);
            assertThat(pools(cluster)).contains("early", "goldpool", "without-0", "without-1");
            for (int id = 0; id < 3; id++) {
                assertThat(cluster.directoryOf(id).resolve("archive"))
                        .isDirectoryNotContaining(file -> text(file).contains("foldpool"));
            }
        }
    }

    @Test
    @Tag("long")
    void shouldVoteWithItsOwnLogIfAnotherMemberFailsBeforeTheFetch() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 3, Secrets.NONE).startAll()) {
            createPool(cluster, "goldpool");
            awaitCaughtUp(cluster, 0, 1, 2);
            flip(cluster.directoryOf(0).resolve("archive"));
            assertThatThrownBy(() -> cluster.await(() -> false, "no member leaves"))
                    .hasMessage("member 0 failed");
            cluster.stop(0);
            cluster.stop(1);

            cluster.start(0);

            awaitCaughtUp(cluster, 0);
            assertThat(pools(cluster)).contains("goldpool");
            assertThat(cluster.directoryOf(0).resolve("entries-may-be-lost")).doesNotExist();
        }
    }

    /** Turns "goldpool" into "foldpool" once in each file, and returns the number of files changed. */
    private static int flip(final Path parent) throws IOException {
        int count = 0;
        try (Stream<Path> files = Files.walk(parent)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                final int at = text(file).indexOf("goldpool");
                if (at >= 0) {
                    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
                        bytes.seek(at);
                        bytes.write('f');
                    }
                    count++;
                }
            }
        }
        return count;
    }

    private static String text(final Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
