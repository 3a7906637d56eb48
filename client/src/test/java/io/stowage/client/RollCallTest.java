package io.stowage.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.clustered.TestCluster;
import io.stowage.client.internal.access.MemberAnswer;
import io.stowage.client.internal.access.RollCall;
import io.stowage.client.scripted.PollingWaiter;
import io.stowage.client.scripted.TestDriver;
import io.stowage.codecs.wire.HostPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that probing each member reveals the leader and the stopped members, without needing a secret. */
@Timeout(300)
class RollCallTest {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long SHORT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    @TempDir
    private Path directory;

    @Test
    void shouldGetRepliesOnlyFromRunningMembers() {
        try (TestDriver driver = new TestDriver();
                TestCluster cluster = new TestCluster(directory, 3)
                        .secret(new byte[] {1, 2, 3})
                        .start()) {
            // given
            final PollingWaiter waiter = new PollingWaiter(() -> {});
            waiter.until("a member leads", () -> cluster.leader() >= 0);
            final int leader = cluster.leader();
            waiter.until(
                    "all have joined",
                    () -> probe(driver, cluster, SHORT_TIMEOUT_NS).stream().allMatch(MemberAnswer::isHeard));

            // when
            final List<MemberAnswer> all = probe(driver, cluster, TIMEOUT_NS);
            final int gone = (leader + 1) % 3;
            cluster.stop(gone);
            final List<MemberAnswer> rest = probe(driver, cluster, SHORT_TIMEOUT_NS);

            // then
            assertThat(all).extracting(MemberAnswer::leader).containsExactly(leader, leader, leader);
            assertThat(all.get(leader).isLeader()).isTrue();
            assertThat(all).extracting(MemberAnswer::term).allMatch(term -> term >= 0);
            assertThat(rest.get(gone))
                    .isEqualTo(new MemberAnswer(
                            gone, cluster.ingressEndpoint(gone), MemberAnswer.NONE, MemberAnswer.NONE));
        }
    }

    @Test
    void shouldProbeAMovedMemberAtItsNewAddress() {
        try (TestDriver driver = new TestDriver();
                TestCluster cluster = new TestCluster(directory, 1).start()) {
            // given a host name that does not resolve
            final String endpoint = cluster.ingressEndpoint(0);
            final String channel =
                    "cluster:0=moved.invalid:" + HostPort.parse(endpoint).port();
            new PollingWaiter(() -> {}).until("it leads", () -> cluster.leader() >= 0);

            // when
            final SessionContext session = new SessionContext()
                    .aeron(driver.aeron())
                    .channel(channel)
                    .responseChannel("aeron:udp?endpoint=localhost:0")
                    .connectTimeoutNs(TIMEOUT_NS);

            // then
            assertThat(RollCall.ask(session, Map.of(0, "localhost"))).allMatch(MemberAnswer::isLeader);
        }
    }

    @Test
    void shouldProbeNothingForAStandaloneServer() {
        assertThat(RollCall.ask(new SessionContext(), Map.of())).isEmpty();
    }

    private static List<MemberAnswer> probe(final TestDriver driver, final TestCluster cluster, final long timeoutNs) {
        return RollCall.ask(
                new SessionContext()
                        .aeron(driver.aeron())
                        .channel(cluster.channel())
                        .connectTimeoutNs(timeoutNs),
                Map.of());
    }
}
