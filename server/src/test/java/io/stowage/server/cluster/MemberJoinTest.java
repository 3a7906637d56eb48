package io.stowage.server.cluster;

import static io.stowage.server.cluster.MemberDirectories.awaitCaughtUp;
import static io.stowage.server.cluster.MemberDirectories.createPool;
import static io.stowage.server.cluster.MemberDirectories.failureOf;
import static io.stowage.server.cluster.MemberDirectories.pools;
import static io.stowage.server.cluster.MemberDirectories.snapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.NodeStateFile;
import io.stowage.engine.state.Limits;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.log.LogCopy;
import io.stowage.server.cluster.log.LogCopySource;
import io.stowage.server.cluster.log.LogRecovery;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.cluster.members.ListedHosts;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.host.ServerSummary;
import io.stowage.server.replay.ReplayProgress;
import io.stowage.server.session.Secrets;
import io.stowage.server.snapshot.SnapshotMaker;
import io.stowage.server.snapshot.SnapshotStore;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests members that start with a data directory that is empty, outdated or from another cluster. */
@Tag("slow")
@Timeout(600)
class MemberJoinTest {
    @TempDir
    private Path directory;

    @Test
    @Tag("long")
    void shouldNotLetAWipedMemberElectOneThatIsBehind() throws IOException {
        try (TestCluster cluster = start()) {
            cluster.stop(2);
            createPool(cluster, "acknowledged");
            cluster.stop(0);
            cluster.stop(1);
            IoUtil.delete(cluster.directoryOf(1).toFile(), false);

            final ClusterMember wiped =
                    cluster.start(1, cluster.context(1).admin(new AdminSettings("127.0.0.1", 0, "test")));
            final ClusterMember behind = cluster.start(2);
            cluster.await(
                    () -> behind.isLeader() || readiness(wiped).contains("a leader that 2 other members confirm"),
                    "the wiped member does not say what it waits for");
            cluster.start(0);

            assertThat(pools(cluster)).contains("acknowledged");
            awaitCaughtUp(cluster, 1, 2);
            assertThat(votedTerm(cluster, 1))
                    .as("the term in which it will not vote again")
                    .isPositive();
            cluster.stop(0);
            assertThat(pools(cluster)).contains("acknowledged");
        }
    }

    @Test
    void shouldFormNoClusterWithoutEveryMember() {
        try (TestCluster cluster = new TestCluster(directory, 3, Secrets.NONE)) {
            final ClusterMember first = cluster.start(0);
            final long timeoutNs = cluster.start(1).context().elections().startupCanvassTimeoutNs();
            final long startNs = System.nanoTime();
            cluster.await(() -> System.nanoTime() - startNs > timeoutNs * 5 / 4, "the timeout does not pass");

            assertThat(first.notReadyReason()).startsWith("the other members");

            final ClusterMember last = cluster.start(2);
            cluster.await(() -> last.notReadyReason().isEmpty(), "all members together form no cluster");
        }
    }

    @Test
    void shouldFetchTheStateIfAPartOfTheDirectoryIsGone() {
        try (TestCluster cluster = start()) {
            final int follower = (cluster.awaitLeader().memberId() + 1) % 3;
            snapshot(cluster, 0, 1, 2);
            for (final String part : List.of("archive/0-0.rec", "archive", "cluster")) {
                cluster.stop(follower);
                IoUtil.delete(cluster.directoryOf(follower).resolve(part).toFile(), false);
                createPool(cluster, "pool-" + UUID.randomUUID().toString().substring(0, 8));

                cluster.start(follower);

                awaitCaughtUp(cluster, follower);
            }
        }
    }

    @Test
    void shouldDropDeletedSnapshotsFromTheIndexesAtStartup() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll()) {
            final Path home = cluster.directoryOf(0);
            createPool(cluster, "before");
            for (int i = 0; i < 12; i++) {
                snapshot(cluster, 0);
            }
            cluster.await(() -> Files.notExists(home.resolve("archive/22-0.rec")), "old snapshots are not deleted");
            cluster.stop(0);

            assertThat(LogRecovery.run(home, null).condition()).isEqualTo(LogState.Condition.INTACT);

            assertThat(Files.size(home.resolve("cluster/recording.log"))).isLessThan(512);
            assertThat(Files.size(home.resolve("archive/archive.catalog"))).isLessThan(2_048);
            cluster.start(0);
            createPool(cluster, "after");
            snapshot(cluster, 0);
            cluster.stop(0);
            cluster.start(0);
            assertThat(pools(cluster)).contains("before", "after");
        }
    }

    /** A member that gets no prompt replies at startup replays the log, so this tries until it has fetched. */
    @Test
    @Tag("long")
    void shouldFetchTheStateIfItStartsFarBehind() {
        try (TestCluster cluster = start()) {
            for (int attempt = 0; ; attempt++) {
                assertThat(attempt).as("starts without a fetch").isLessThan(10);
                final ServerSummary before = cluster.stop(2);
                createPool(cluster, "missed-" + attempt);
                final long target = cluster.awaitLeader().commitPosition() + (66 << 20);
                try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                    while (cluster.awaitLeader().commitPosition() < target) {
                        client.send(new UnsafeBuffer(new byte[60 << 10]));
                        client.poll();
                    }
                }
                snapshot(cluster, 0, 1);

                cluster.start(2);

                awaitCaughtUp(cluster, 2);
                final long fetched = new SnapshotStore(cluster.directoryOf(2)).newestPosition();
                final Path earlier = cluster.directoryOf(2).resolve("journal.before-" + fetched);
                if (Files.exists(earlier)) {
                    assertThat(new SnapshotMaker(earlier, Limits.small())
                                    .make(ReplayProgress.NONE)
                                    .stateHash())
                            .isEqualTo(before.stateHash());
                    break;
                }
            }
            cluster.stop(0);
            assertThat(pools(cluster)).contains("first", "missed-0");
        }
    }

    @Test
    @Tag("long")
    void shouldNotAddEverySnapshotToAFollowingBackup() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll()) {
            createPool(cluster, "first");
            final MemberEndpoints members = cluster.context(0).members();
            final LogCopySource source = new LogCopySource(
                    members.members(),
                    new MemberNameResolver(members, ListedHosts.NONE),
                    false,
                    Secrets.NONE,
                    MemberEncryption.ofMember(EncryptionMode.OFF, () -> Secrets.NONE, members, 0),
                    "127.0.0.1",
                    1 << 20,
                    Long.MAX_VALUE);
            try (LogCopy copy = new LogCopy(directory.resolve("backup"), source)) {
                cluster.await(() -> copy.work() == 0 && copy.isComplete(), "the copy does not complete");
                final File index =
                        directory.resolve("backup/cluster/recording.log").toFile();
                final long before = index.length();
                snapshot(cluster, 0);
                cluster.await(() -> copy.work() == 0 && index.length() > before, "the snapshot is not copied");
                final long copied = copy.contents().snapshotPosition();

                snapshot(cluster, 0);
                // The copy asks for new snapshots every ten seconds.
                final long endNs = System.nanoTime() + 14_000_000_000L;
                cluster.await(() -> copy.work() == 0 && System.nanoTime() - endNs > 0, "the copy is never idle");

                assertThat(copy.contents().snapshotPosition()).isEqualTo(copied);
                copy.verify();
            }
        }
    }

    @Test
    void shouldRefuseToStartIfMemberIdIsAlreadyRunning() {
        try (TestCluster cluster = start()) {
            final ClusterMemberContext duplicate = cluster.context(2).directory(directory.resolve("twin"));
            duplicate.members(duplicate.members().toString().replace("2=localhost", "2=127.0.0.2"));

            assertThat(failureOf(cluster, duplicate)).contains("member 2 is already running at 127.0.0.1");
            assertThat(directory.resolve("twin/cluster")).doesNotExist();
            createPool(cluster, "later");
            awaitCaughtUp(cluster, 2);
        }
    }

    @Test
    void shouldRefuseToJoinWithAnOutdatedMemberSecret() {
        final SecureRandom random = new SecureRandom();
        final Secrets outdated = Secrets.generate(random).withMembers(random, List.of(0, 1, 2));
        try (TestCluster cluster =
                new TestCluster(directory, 3, outdated.withMembers(random, List.of(0, 1, 2))).startAll()) {
            awaitCaughtUp(cluster, 0, 1, 2);
            cluster.stop(2);
            IoUtil.delete(cluster.directoryOf(2).toFile(), false);

            assertThat(failureOf(cluster, cluster.context(2).secrets(outdated)))
                    .contains("rejects the secret of member 2");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldIgnoreAndStopAMemberOfAnEarlierCluster(final boolean hasSameUuid) {
        try (TestCluster cluster = new TestCluster(directory, 3, Secrets.NONE)) {
            final IntFunction<ClusterMemberContext> earlier = id -> cluster.context(id)
                    .directory(directory.resolve("earlier-" + id))
                    .clusterId(hasSameUuid ? TestCluster.CLUSTER : new UUID(9, 9));
            // Two runs, so that the earlier cluster's log has a higher term than the current cluster's.
            for (int run = 0; run < 2; run++) {
                IntStream.range(0, 3).forEach(id -> cluster.start(id, earlier.apply(id)));
                createPool(cluster, "foreign-" + run);
                awaitCaughtUp(cluster, 0, 1, 2);
                stopOnceIdentified(cluster);
            }
            cluster.startAll();
            createPool(cluster, "ours");
            awaitCaughtUp(cluster, 0, 1, 2);
            stopOnceIdentified(cluster);

            try (ClusterMember foreign = ClusterMember.launch(earlier.apply(2))) {
                cluster.start(0);
                cluster.start(1);

                // The foreign member keeps sending until it is closed.
                assertThat(pools(cluster)).containsExactly("default", "ours");
                cluster.await(() -> foreign.failure() != null, "the foreign member keeps running");
                assertThat(foreign.failure())
                        .hasMessageContainingAll(
                                "a majority of the members belongs to",
                                hasSameUuid ? "same UUID" : TestCluster.CLUSTER.toString());
            }
        }
    }

    private TestCluster start() {
        final TestCluster cluster = new TestCluster(directory, 3, Secrets.NONE).startAll();
        createPool(cluster, "first");
        awaitCaughtUp(cluster, 0, 1, 2);
        return cluster;
    }

    /**
     * Waits until all members have stored the cluster's identity, then stops them. They store it shortly after the
     * first entry is committed.
     */
    private static void stopOnceIdentified(final TestCluster cluster) {
        for (int id = 0; id < 3; id++) {
            final Path file = cluster.member(id).context().directory().resolve("cluster/identity");
            cluster.await(() -> !Assertions.contentOf(file.toFile()).contains("origin 00000000"), "no identity");
        }
        IntStream.range(0, 3).forEach(cluster::stop);
    }

    private static long votedTerm(final TestCluster cluster, final int member) throws IOException {
        try (NodeStateFile votes =
                new NodeStateFile(cluster.directoryOf(member).resolve("cluster").toFile(), false, 0)) {
            return votes.candidateTerm().candidateTermId();
        }
    }

    private static String readiness(final ClusterMember member) {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.sendAsync(
                            HttpRequest.newBuilder(URI.create(member.adminUrl() + "/readyz"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .join()
                    .body();
        }
    }
}
