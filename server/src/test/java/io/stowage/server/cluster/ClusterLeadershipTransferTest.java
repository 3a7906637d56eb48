package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.cluster.lifecycle.ElectionHistory;
import io.stowage.server.host.ServerSummary;
import io.stowage.server.session.Secrets;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests leadership transfer among three members in one process, under client load. The former leader must rejoin as a
 * follower, and no command may be lost.
 */
@Timeout(600)
@Tag("slow")
class ClusterLeadershipTransferTest {
    private static final int MEMBERS = 3;
    private static final int NODES = 30;

    @TempDir
    private Path directory;

    private final Secrets secrets = Secrets.generate(new SecureRandom());
    private int registered;

    @Test
    void shouldTransferLeadershipUnderLoadWithoutLoss() {
        final List<ServerSummary> summaries = new ArrayList<>();
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, secrets).startAll()) {
            final int first = cluster.awaitLeader().memberId();
            try (RawClusterClient operator = cluster.client().open(TestCluster.CLUSTER);
                    RawClusterClient load = cluster.client().open(TestCluster.CLUSTER)) {
                // given
                registerNodes(load, NODES);

                // when
                operator.send(operator.frames.transferLeadership(first));

                // then
                assertThat(awaitResult(operator)).isEqualTo(ResultCode.OK);
                final int second = registerNodesUntilAnotherLeads(cluster, load, first);

                // when: leadership is transferred again, to the first leader or the third member
                awaitFollower(cluster, first);
                operator.awaitUntil(() -> operator.leaderChanges > 0, "the session was not carried to the next leader");
                operator.send(operator.frames.transferLeadership(second));

                // then
                assertThat(awaitResult(operator)).isEqualTo(ResultCode.OK);
                registerNodesUntilAnotherLeads(cluster, load, second);
                awaitFollower(cluster, second);
                registerNodes(load, NODES);
            }
            awaitAll(cluster);
            stopAll(cluster, summaries);
        }
        assertNothingIsLost(summaries);
    }

    @Test
    @Tag("long")
    void shouldReportRepeatedElections() {
        final String finding = "stowage_finding{code=\"ELECTIONS_REPEATED\",level=\"warn\"} ";
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, secrets);
                HttpClient http = HttpClient.newHttpClient()) {
            for (int id = 0; id < MEMBERS; id++) {
                cluster.start(id, cluster.context(id).admin(new AdminSettings("127.0.0.1", 0, "1.2.3")));
            }
            final Supplier<String> metrics = () -> http.sendAsync(
                            HttpRequest.newBuilder(
                                            URI.create(cluster.awaitLeader().adminUrl() + "/metrics"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .join()
                    .body();

            for (int transfers = 0; transfers < ElectionHistory.TOO_MANY; transfers++) {
                cluster.await(
                        () -> IntStream.range(0, MEMBERS)
                                .allMatch(id ->
                                        cluster.member(id).notReadyReason().isEmpty()),
                        "not all members are ready");
                final int leader = cluster.awaitLeader().memberId();
                try (RawClusterClient operator = cluster.client().open(TestCluster.CLUSTER)) {
                    if (transfers == 1) {
                        assertThat(metrics.get())
                                .contains(finding + "0.0", "stowage_member_state{state=\"leading\"} 1.0");
                    }
                    operator.send(operator.frames.transferLeadership(leader));
                    assertThat(awaitResult(operator)).isEqualTo(ResultCode.OK);
                }
                cluster.awaitLeaderOtherThan(leader);
            }

            cluster.await(() -> metrics.get().contains(finding + "1.0"), "the elections are not reported");
            assertThat(metrics.get()).containsPattern("\nstowage_recent_elections ([6-9]|\\d\\d)\\.0\n");
        }
    }

    @Test
    @Tag("long")
    void shouldKeepMaintenanceTransferPendingAfterFailedOperatorTransfer() {
        final List<ServerSummary> summaries = new ArrayList<>();
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, secrets).startAll()) {
            final int first = cluster.awaitLeader().memberId();
            final int stopped = (first + 1) % MEMBERS;
            try (RawClusterClient operator = cluster.client().open(TestCluster.CLUSTER);
                    RawClusterClient load = cluster.client().open(TestCluster.CLUSTER)) {
                // given
                for (int member = 0; member < MEMBERS; member++) {
                    registerNode(load, "m" + member);
                }
                cluster.stop(stopped);

                // when
                operator.send(operator.frames.transferLeadership(first));
                putIntoMaintenance(load, first + 1);

                // then: the transfer is refused, with BUSY if the maintenance command arrived first
                assertThat(awaitResult(operator)).isIn(ResultCode.CONFLICT, ResultCode.BUSY);
                registerNodes(load, NODES);
                assertThat(cluster.awaitLeader().memberId()).isEqualTo(first);

                // and when
                cluster.start(stopped);

                // then
                cluster.awaitLeaderOtherThan(first);
                registerNodes(load, NODES);
            }
            awaitAll(cluster);
            stopAll(cluster, summaries);
        }
        assertNothingIsLost(summaries);
    }

    @Test
    void shouldTransferLeadershipWhenNodeEntersMaintenance() {
        final List<ServerSummary> summaries = new ArrayList<>();
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, secrets).startAll()) {
            final int first = cluster.awaitLeader().memberId();
            try (RawClusterClient operator = cluster.client().open(TestCluster.CLUSTER)) {
                // given: the nodes that host the members, and other nodes
                for (int member = 0; member < MEMBERS; member++) {
                    final String name = "m" + member;
                    registerNode(operator, name);
                }
                registerNodes(operator, NODES);

                // when: the leader's node enters maintenance; member N is on node N + 1, because those were registered
                // first
                putIntoMaintenance(operator, first + 1);

                // then
                final int second = cluster.awaitLeaderOtherThan(first).memberId();
                registerNodes(operator, NODES);
                awaitFollower(cluster, first);

                // when: the other members' nodes enter maintenance too, so that every leader tries one transfer
                for (int member = 0; member < MEMBERS; member++) {
                    if (member != first && member != second) {
                        putIntoMaintenance(operator, member + 1);
                    }
                }
                putIntoMaintenance(operator, second + 1);

                // then: the cluster still has a leader
                cluster.await(() -> !cluster.member(second).isLeader(), "member " + second + " goes on leading");
                registerNodes(operator, NODES);

                // End the transfers: a member that is stopped in the middle of one has no state to compare.
                for (int member = 0; member < MEMBERS; member++) {
                    final int node = member + 1;
                    assertThat(operator.sendWithRetry(() -> operator.frames.maintenance(node, false)))
                            .isEqualTo(ResultCode.OK);
                }
                registerNodes(operator, NODES);
            }
            awaitAll(cluster);
            stopAll(cluster, summaries);
        }
        assertNothingIsLost(summaries);
    }

    private int registerNodesUntilAnotherLeads(
            final TestCluster cluster, final RawClusterClient load, final int former) {
        do {
            registerNodes(load, 1);
        } while (cluster.awaitLeader().memberId() == former);
        registerNodes(load, NODES);
        return cluster.awaitLeader().memberId();
    }

    private void registerNodes(final RawClusterClient client, final int count) {
        for (int i = 0; i < count; i++) {
            registerNode(client, "n" + registered);
        }
    }

    private void registerNode(final RawClusterClient client, final String name) {
        registered++;
        final String ip = "10.0." + registered / 250 + "." + (1 + registered % 250);
        assertThat(client.sendWithRetry(() -> client.frames.registerNode(ip, name)))
                .isEqualTo(ResultCode.OK);
    }

    private static void putIntoMaintenance(final RawClusterClient operator, final int node) {
        assertThat(operator.sendWithRetry(() -> operator.frames.maintenance(node, true)))
                .isEqualTo(ResultCode.OK);
    }

    private static ResultCode awaitResult(final RawClusterClient operator) {
        return new CommandReplyDecoder()
                .wrapAndApplyHeader(operator.await(CommandReplyDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder())
                .header()
                .result();
    }

    private static void awaitFollower(final TestCluster cluster, final int id) {
        final ClusterMember leader = cluster.awaitLeaderOtherThan(id);
        final ClusterMember follower = cluster.member(id);
        cluster.await(
                () -> follower.leaderMember() != id && follower.position() >= leader.position(),
                "member " + id + " did not come back");
        assertThat(follower.isRunning()).isTrue();
    }

    private static void awaitAll(final TestCluster cluster) {
        final long position = cluster.awaitLeader().position();
        for (int id = 0; id < MEMBERS; id++) {
            final ClusterMember member = cluster.member(id);
            cluster.await(() -> member.position() >= position, "member " + id + " did not catch up");
        }
    }

    private static void stopAll(final TestCluster cluster, final List<ServerSummary> summaries) {
        for (int id = 0; id < MEMBERS; id++) {
            summaries.add(cluster.stop(id));
        }
    }

    private void assertNothingIsLost(final List<ServerSummary> summaries) {
        final MemberJournals journals = new MemberJournals(directory, summaries);
        journals.assertConsistent(registered);
        for (int id = 0; id < MEMBERS; id++) {
            assertThat(journals.nodes(id)).isEqualTo(registered);
        }
    }
}
