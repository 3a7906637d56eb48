package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.Key;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import jdk.jfr.consumer.RecordingStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a member flushes its archive after a snapshot. With {@code journal.sync = process}, nothing else flushes the
 * snapshot, or the log up to its position.
 */
@Timeout(300)
@Tag("slow")
class LogFlushTest {
    @TempDir
    private Path directory;

    @Test
    void shouldFlushTheArchiveWhenItDeletesLog() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE);
                Recording flushes = new Recording()) {
            final ClusterMemberContext ctx = cluster.context(0);
            ctx.config().set(Key.JOURNAL_SYNC, SyncLevel.PROCESS).set(Key.CLUSTER_LOG_KEEP_BYTES, 0);
            final ClusterMember member = cluster.start(0, ctx);
            final Path archive = cluster.directoryOf(0).resolve("archive");
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                IntStream.range(0, 20).forEach(_ -> client.send(new UnsafeBuffer(new byte[60_000])));
                client.awaitUntil(() -> member.commitPosition() > 20 * 60_000, "the log did not grow");
            }
            flushes.enable("jdk.FileForce").withoutThreshold();
            flushes.start();

            cluster.await(member::takeSnapshot, "no snapshot was taken");
            cluster.await(() -> Files.notExists(archive.resolve("0-0.rec")), "the log was not deleted");

            flushes.stop();
            final Path events = directory.resolve("flushes.jfr");
            flushes.dump(events);
            assertThat(RecordingFile.readAllEvents(events))
                    .filteredOn(event -> event.hasField("path"))
                    .map(event -> event.getString("path"))
                    .contains(
                            archive.toString(), archive + "/0-1048576.rec", archive + "/1-0.rec", archive + "/2-0.rec");
        }
    }

    /**
     * Another member may fetch this snapshot, and then has no log before it. If it wins the election after a power cut, only
     * members whose logs reach the snapshot can follow it.
     */
    @Test
    void shouldFlushTheLogAfterASnapshotThatDeletesNothing() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE);
                RecordingStream flushes = new RecordingStream()) {
            final ClusterMember member = cluster.start(0, cluster.context(0).syncLevel(SyncLevel.PROCESS));
            final Path archive = cluster.directoryOf(0).resolve("archive");
            cluster.awaitLeader();
            final Set<String> flushed = ConcurrentHashMap.newKeySet();
            flushes.enable("jdk.FileForce").withoutThreshold();
            flushes.onEvent("jdk.FileForce", event -> flushed.add(String.valueOf(event.getString("path"))));
            flushes.startAsync();

            cluster.await(member::takeSnapshot, "no snapshot was taken");

            final List<String> logAndSnapshot =
                    List.of(archive + "/0-0.rec", archive + "/1-0.rec", archive + "/2-0.rec");
            cluster.await(() -> flushed.containsAll(logAndSnapshot), "the log and the snapshot were not flushed");
        }
    }
}
