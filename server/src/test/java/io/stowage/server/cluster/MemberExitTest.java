package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.server.admin.AdminSettings;
import io.stowage.server.session.Secrets;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a member stops, names the cause and fails its readiness check when an essential component fails. */
@Timeout(300)
@Tag("slow")
class MemberExitTest {
    private final CountDownLatch terminated = new CountDownLatch(1);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"archive-conductor", "consensus-module", "clustered-service", "driver-conductor"})
    void shouldStopWhenAThreadEnds(final String name) throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE)) {
            final Set<Thread> others = Thread.getAllStackTraces().keySet();
            final ClusterMember member = start(cluster);

            Thread.getAllStackTraces().keySet().stream()
                    .filter(thread ->
                            !others.contains(thread) && thread.getName().contains(name))
                    .findFirst()
                    .orElseThrow()
                    .interrupt();

            // Another component may notice first, so the message can name any thread.
            assertStops(member, "thread");
        }
    }

    @Test
    void shouldStopWhenTheLogIsNoLongerRecorded() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE)) {
            final ClusterMember member = start(cluster);
            final Path nextSegment =
                    Files.createDirectory(cluster.directoryOf(0).resolve("archive/0-1048576.rec"));

            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                final UnsafeBuffer frame = new UnsafeBuffer(new byte[60_000]);
                client.awaitUntil(
                        () -> {
                            client.offer(frame);
                            return !member.isRunning();
                        },
                        "the member runs without a log");
            }

            assertStops(member, nextSegment.toString());
        }
    }

    @Test
    void shouldStopWhenItsSharedMemoryIsDeleted() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE)) {
            final ClusterMember member = start(cluster);

            Files.delete(Path.of(member.aeronDirectoryName(), "cnc.dat"));

            assertStops(member, "shared memory files");
        }
    }

    private ClusterMember start(final TestCluster cluster) {
        cluster.start(
                0,
                cluster.context(0)
                        .admin(new AdminSettings("127.0.0.1", 0, "1.2.3"))
                        .terminationHook(terminated::countDown));
        return cluster.awaitLeader();
    }

    private void assertStops(final ClusterMember member, final String cause) throws InterruptedException {
        assertThat(terminated.await(60, TimeUnit.SECONDS)).isTrue();
        assertThat(member.isRunning()).isFalse();
        assertThat(member.failure()).hasMessageContaining(cause);
        assertThatThrownBy(() -> URI.create(member.adminUrl() + "/readyz")
                        .toURL()
                        .openStream()
                        .close())
                .hasMessageContaining("code: 503");
    }
}
