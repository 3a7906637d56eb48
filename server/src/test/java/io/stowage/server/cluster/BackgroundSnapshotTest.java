package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.AeronCounters;
import io.aeron.cluster.ClusterTool;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.ClientSessionDecoder;
import io.aeron.cluster.codecs.ClusterSessionDecoder;
import io.aeron.cluster.codecs.ConsensusModuleDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.PendingMessageTrackerDecoder;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import io.aeron.cluster.codecs.TimerDecoder;
import io.aeron.cluster.service.ClusterCounters;
import io.aeron.protocol.DataHeaderFlyweight;
import io.stowage.server.aeron.AeronSnapshot;
import io.stowage.server.aeron.ArchiveCatalog;
import io.stowage.server.aeron.Recording;
import io.stowage.server.cluster.log.LeaderSnapshot;
import io.stowage.server.cluster.members.ElectionCounter;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BackgroundSnapshotTest {
    private static final int MODULE = ConsensusModule.Configuration.SERVICE_ID;
    private static final String VARYING = "(logPosition|openedLogPosition|deadline|correlationId)=-?\\d+";

    @TempDir
    private Path directory;

    /** Stowage writes Aeron's part itself, so a new version of Aeron must still write the same. */
    @Test
    void shouldWriteWhatAeronWritesWithoutPausingIt() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll()) {
            cluster.client().open(TestCluster.CLUSTER).close();
            final ClusterMember member = restartWithoutOwnSessions(cluster);
            final Path home = cluster.directoryOf(0);
            try (RawClusterClient open = cluster.client().open(TestCluster.CLUSTER)) {
                cluster.client().open(TestCluster.CLUSTER).close();
                cluster.await(() -> isAlone(open, home), "other sessions stay open");
                final List<String> own = newestSnapshot(home);
                assertThat(longestPauseNs(member)).isZero();

                assertThat(ClusterTool.snapshot(home.resolve("cluster").toFile(), System.out))
                        .isTrue();

                assertThat(longestPauseNs(member)).isPositive();
                assertThat(own).containsExactlyElementsOf(newestSnapshot(home)).hasSize(8);
            }
        }
    }

    @Test
    void shouldRememberTheClosedSessionsOfALoadedSnapshot() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll()) {
            cluster.client().open(TestCluster.CLUSTER).close();
            restartWithoutOwnSessions(cluster);
            final long highest;
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                highest = client.sessionId();
            }
            MemberDirectories.snapshot(cluster, 0);

            restartWithoutOwnSessions(cluster);
            MemberDirectories.snapshot(cluster, 0);

            assertThat(AeronSnapshot.nextSessionIdIn(part(cluster.directoryOf(0), MODULE)))
                    .isGreaterThan(highest);
        }
    }

    private static ClusterMember restartWithoutOwnSessions(final TestCluster cluster) {
        cluster.stop(0);
        cluster.start(0, cluster.context(0).upgradePolicy(UpgradePolicy.HOLD));
        return cluster.awaitLeader();
    }

    private static boolean isAlone(final RawClusterClient open, final Path home) {
        open.stateHash();
        LeaderSnapshot.take(home);
        try {
            return newestSnapshot(home).stream()
                            .filter(message -> message.startsWith("[ClusterSession]"))
                            .count()
                    == 1;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long longestPauseNs(final ClusterMember member) {
        final CountersReader counters = ElectionCounter.countersOf(
                ElectionCounter.map(member.context().media().aeronDirectoryName()));
        return counters.getCounterValue(
                ClusterCounters.find(counters, AeronCounters.CLUSTER_TOTAL_MAX_SNAPSHOT_DURATION_TYPE_ID, 0));
    }

    private static List<String> newestSnapshot(final Path home) throws IOException {
        final List<String> messages = new ArrayList<>();
        for (final int part : List.of(MODULE, 0)) {
            final List<String> ofPart = new ArrayList<>();
            part(home, part).scan(0, Long.MAX_VALUE, (frames, offset) -> {
                if (ofPart.isEmpty() || !ofPart.getLast().contains("mark=END")) {
                    ofPart.add(describe(frames, offset + DataHeaderFlyweight.HEADER_LENGTH));
                }
            });
            messages.addAll(ofPart);
        }
        messages.removeIf(String::isEmpty);
        return messages.stream().map(text -> text.replaceAll(VARYING, "$1")).toList();
    }

    private static Recording part(final Path home, final int serviceId) throws IOException {
        try (RecordingLog index = new RecordingLog(home.resolve("cluster").toFile(), false)) {
            return Objects.requireNonNull(new ArchiveCatalog(home.resolve("archive"))
                    .recording(index.getLatestSnapshot(serviceId).recordingId));
        }
    }

    private static String describe(final DirectBuffer frames, final int at) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(frames, at);
        final Object message = switch (header.templateId()) {
            case SnapshotMarkerDecoder.TEMPLATE_ID ->
                new SnapshotMarkerDecoder().wrapAndApplyHeader(frames, at, header);
            case ConsensusModuleDecoder.TEMPLATE_ID ->
                new ConsensusModuleDecoder().wrapAndApplyHeader(frames, at, header);
            case ClusterSessionDecoder.TEMPLATE_ID ->
                new ClusterSessionDecoder().wrapAndApplyHeader(frames, at, header);
            case ClientSessionDecoder.TEMPLATE_ID -> new ClientSessionDecoder().wrapAndApplyHeader(frames, at, header);
            case TimerDecoder.TEMPLATE_ID -> new TimerDecoder().wrapAndApplyHeader(frames, at, header);
            // With one service, it repeats the module's own message.
            case PendingMessageTrackerDecoder.TEMPLATE_ID -> "";
            default -> "a message of template " + header.templateId();
        };
        return message.toString();
    }
}
