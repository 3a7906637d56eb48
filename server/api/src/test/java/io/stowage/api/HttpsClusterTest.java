package io.stowage.api;

import static io.stowage.api.HttpsTestServer.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.TlsFiles;
import io.stowage.codecs.Role;
import io.stowage.faults.Authority;
import io.stowage.faults.FreePorts;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests JSON over HTTPS against three in-process cluster members. */
@Tag("long")
@Timeout(600)
class HttpsClusterTest {
    private static final List<Integer> IDS = List.of(0, 1, 2);
    private static final String RESERVE = """
            {"command":"reserveForAllocation","em":1,"version":1,
             "items":[{"tier":"CAPACITY","provision":"THICK","replicas":3,"extents":3}]}""";
    private static final String FREE = """
            {"command":"freeForAllocation","em":1,"version":1,"tier":"CAPACITY","provision":"THICK",
             "segmentBytes":268435456,"chunks":[1,2,3]}""";

    @TempDir
    private Path directory;

    private final SecureRandom random = new SecureRandom();
    private final Secrets secrets = Secrets.generate(random).withMembers(random, IDS);
    private final List<ClusterMember> members = new ArrayList<>();

    @AfterEach
    void stop() {
        CloseHelper.closeAll(members);
    }

    @Test
    void shouldRedirectExamplesToTheLeaderAndReserveAndReleaseOnceAcrossFailover() throws IOException {
        // given
        final Authority authority = new Authority(directory.resolve("ca"));
        final Authority.Issued serverCertificate = authority.server();
        final SSLContext tls = new TlsFiles(authority.ca(), null, null).read();
        final String manager = HttpsTestServer.bearer(secrets, Role.EXTENT_MANAGER);
        final int port = FreePorts.inARow(IDS.size() * HttpsTestServer.PORTS_PER_MEMBER);
        for (final int id : IDS) {
            members.add(ClusterMember.launch(
                    HttpsTestServer.memberContext(directory, IDS, id, port, secrets, serverCertificate)));
        }
        final ClusterMember first = awaitLeader();
        final String granted;
        try (RawHttpsClient client = new RawHttpsClient(tls, first.tlsPort())) {
            HttpsTestServer.registerThreeNodes(
                    client,
                    HttpsTestServer.bearer(secrets, Role.OPERATOR),
                    HttpsTestServer.bearer(secrets, Role.CHUNK));
            client.post("{\"command\":\"connectEm\",\"em\":1,\"tableIdentity\":\"WAIVED\"}", manager);
            granted = client.post(RESERVE, manager, "Idempotency-Key: r").body();
            assertThat(client.post(FREE, manager, "Idempotency-Key: k").statusAndResult())
                    .isEqualTo("200 OK");
        }

        // when: the examples send their requests to a follower
        final HttpsManualExamples examples = new HttpsManualExamples(
                members.get((first.memberId() + 1) % IDS.size()).tlsPort(),
                authority.ca(),
                HttpsTestServer.write(directory.resolve("secrets"), secrets.only(Role.EXTENT_MANAGER)));
        assertThat(examples.runWithCurl()).hasSize(7).allMatch(line -> line.startsWith("{\"result\":\"OK\""));

        // when: the leader stops, and the requests are retried at the new leader
        members.remove(first);
        first.close();
        try (RawHttpsClient client = new RawHttpsClient(tls, awaitLeader().tlsPort())) {
            assertThat(client.post(FREE, manager, "Idempotency-Key: k").statusAndResult())
                    .isEqualTo("200 OK");

            // then
            final RawHttpsClient.Response repeated = client.post(RESERVE, manager, "Idempotency-Key: r");
            assertThat(repeated.body()).isEqualTo(granted);
            assertThat(repeated.headers()).containsEntry("idempotent-replayed", "true");
            assertThat(client.post(FREE, manager, "Idempotency-Key: r").status())
                    .isEqualTo(422);
            assertThat(client.get("/v1/reservations?em=1", manager)
                            .json()
                            .at("/rows/0/segments")
                            .intValue())
                    .isEqualTo(6);
        }
    }

    private ClusterMember awaitLeader() {
        await(() -> members.stream().anyMatch(ClusterMember::isLeader)
                && members.stream().map(ClusterMember::leaderMember).distinct().count() == 1);
        return members.stream().filter(ClusterMember::isLeader).findFirst().orElseThrow();
    }
}
