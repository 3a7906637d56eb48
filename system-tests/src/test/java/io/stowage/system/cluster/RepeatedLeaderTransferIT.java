package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.codecs.Role;
import io.stowage.faults.Subprocess;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that nothing piles up over hand-overs that follow each other within the session timeout. Each leader serves a chunk,
 * an HTTPS client and an operator. The property {@code tests.hand-overs} sets the number of hand-overs.
 */
@Tag("long")
@Timeout(3_600)
class RepeatedLeaderTransferIT {
    private static final int HAND_OVERS = Integer.getInteger("tests.hand-overs", 100);

    /** The three clients, the leader's session for the chunks, and each member's for its state hash. */
    private static final int MAX_SESSIONS = 4 + MemberFleet.MEMBERS;

    /** The sockets of the last few terms linger for some seconds. */
    private static final int DESCRIPTOR_TOLERANCE = 80;

    @Test
    void shouldLeaveNothingBehind(@TempDir final Path scratch) throws IOException {
        Subprocess.assumeInstalled("curl");
        final Path root = scratch.resolve("files");
        final Path operator = root.resolve("clients/operator");
        try (MemberFleet fleet = MemberFleet.secure(
                Program.current(),
                root,
                "admin.endpoint=localhost",
                "admin.login=false",
                "session.timeout=30s",
                "cluster.election-timeout=5s")) {
            final MemberEndpoints members = MemberEndpoints.parse(fleet.memberList(MemberFleet.MEMBERS));
            final List<Long> sessions = new ArrayList<>();
            final List<Long> descriptors = new ArrayList<>();
            fleet.awaitCaughtUp();
            int leader = fleet.awaitLeader();

            for (int i = 0; i < HAND_OVERS; i++) {
                final Path overAeronOrTls = i % 2 == 0 ? root : operator;
                fleet.command("cluster", "transfer-leader", "--timeout", "60", "--dir", overAeronOrTls.toString());
                leader = fleet.awaitLeaderOtherThan(leader);
                connectChunk(fleet);
                queryOverHttps(operator, fleet.tlsPort(leader));
                fleet.awaitCaughtUp();
                sessions.add(
                        new MemberMetrics("localhost", members.member(leader).port()).get("stowage_sessions"));
                descriptors.add(descriptorsOf(fleet.process(leader)));
            }

            assertThat(sessions.getLast()).as("sessions %s", sessions).isLessThanOrEqualTo(MAX_SESSIONS);
            assertThat(descriptors.getLast())
                    .as("descriptors %s", descriptors)
                    .isLessThan(descriptors.getFirst() + DESCRIPTOR_TOLERANCE);
            assertThat(fleet.outputSoFar()).doesNotContain("existing errors saved to");
        }
    }

    private static void connectChunk(final MemberFleet fleet) {
        StowageClient.connect(new SessionContext()
                        .channel(fleet.datagramChannel())
                        .role(Role.CHUNK)
                        .incarnation(1)
                        .secretSupplier(fleet.secret(Role.CHUNK)::clone)
                        .connectTimeoutNs(TimeUnit.MINUTES.toNanos(1)))
                .close();
    }

    private static void queryOverHttps(final Path credentials, final int port) throws IOException {
        final Subprocess.Result result = Subprocess.of(
                        "curl", "--silent", "--show-error", "--fail", "--noproxy", "localhost")
                .arguments("--cacert", "ca.crt", "--cert", "client.crt", "--key", "client.key")
                .arguments("https://localhost:" + port + "/v1/status")
                .in(credentials)
                .run();
        assertThat(result.status()).as(result.out()).isZero();
    }

    private static long descriptorsOf(final ServerProcess process) throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc", Long.toString(process.pid()), "fd"))) {
            return open.count();
        }
    }
}
