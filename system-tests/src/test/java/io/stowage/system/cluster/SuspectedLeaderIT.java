package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.faults.Subprocess;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.MemberNet;
import io.stowage.system.fixture.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives followers every reason to suspect a healthy leader, with a real firewall.
 */
@Timeout(600)
class SuspectedLeaderIT {
    private static final int ADMIN_PORT = 5_700;
    private static final int MORE_THAN_THE_TABLE_HOLDS = 1_100;

    /** The UDP length of the hello with which a probe begins. Encrypted traffic is longer. */
    private static final int PROBE_LENGTH = 40;

    private static final String SUSPICION = "refuses connections and answers no probe";

    @TempDir
    private Path scratch;

    @Test
    @Tag("slow")
    void shouldKeepAHealthyLeader() throws IOException {
        try (MemberNet net = network();
                MemberFleet fleet = start(net)) {
            new Trial(net, fleet, fleet.awaitLeader()).run();
        }
    }

    private record Trial(MemberNet net, MemberFleet fleet, int leader) {
        void run() throws IOException {
            awaitOnFollowers("watching the process of member " + leader);
            fleet.process(leader).await(" term ");
            final List<String> terms = terms();

            fillConnectionTable();
            rejectTcp();
            assertThat(fleet.outputSoFar()).doesNotContain(SUSPICION);
            misleadOneFollower();

            assertThat(fleet.awaitLeader()).isEqualTo(leader);
            assertThat(terms()).isEqualTo(terms);
            assertThat(new MemberMetrics(net.host(leader), ADMIN_PORT).get("stowage_tls_refused_total"))
                    .isZero();
            assertThat(fleet.outputSoFar()).doesNotContain("connections refused");
        }

        private void fillConnectionTable() throws IOException {
            final List<Socket> flood = new ArrayList<>();
            try {
                while (flood.size() < MORE_THAN_THE_TABLE_HOLDS) {
                    flood.add(new Socket(InetAddress.ofLiteral(net.host(leader)), fleet.tlsPort(leader)));
                }
                // When the last one times out, the followers have had to reconnect too.
                flood.getLast().getInputStream().readAllBytes();
            } finally {
                CloseHelper.closeAll(flood);
            }
        }

        private void rejectTcp() throws IOException {
            firewall("tcp dport " + fleet.tlsPort(leader) + " reject with tcp reset");
            awaitOnFollowers("the TLS port of member " + leader + " is unreachable");
            nft("delete table ip trial");
            awaitOnFollowers("watching the process of member " + leader);
        }

        private void misleadOneFollower() throws IOException {
            final int misled = (leader + 1) % 3;
            final String source = "ip saddr " + net.host(misled);
            final int consensusPort =
                    MemberEndpoints.parse(fleet.memberList(3)).member(leader).consensusPort();
            firewall(source + " tcp dport " + fleet.tlsPort(leader) + " reject with tcp reset; " + source
                    + " udp dport " + consensusPort + " udp length " + PROBE_LENGTH + " reject");
            fleet.process(misled).await(SUSPICION);
            nft("delete table ip trial");
            fleet.process(misled).await("watching the process of member " + leader);
        }

        private void awaitOnFollowers(final String line) {
            fleet.process((leader + 1) % 3).await(line);
            fleet.process((leader + 2) % 3).await(line);
        }

        private List<String> terms() {
            return fleet.process(leader).outputSoFar().stream()
                    .filter(line -> line.contains(" term "))
                    .toList();
        }

        private void firewall(final String rules) throws IOException {
            nft("table ip trial { chain input { type filter hook input priority 0; " + rules + "; }; }");
        }

        /** Runs in the leader's network namespace. */
        private void nft(final String command) throws IOException {
            final Subprocess.Result result = Subprocess.of(net.prefix(leader).toArray(String[]::new))
                    .arguments("nft", command)
                    .run();
            assertThat(result.status()).as(result.out()).isZero();
        }
    }

    private MemberFleet start(final MemberNet net) {
        return MemberFleet.secureInNetwork(
                Program.current(),
                net,
                scratch.resolve("files"),
                "cluster.election-timeout=30s",
                "cluster.startup-canvass-timeout=60s",
                "media.liveness-timeout=60s",
                "session.handshake-timeout=1s",
                "admin.login=false",
                "admin.endpoint=0.0.0.0:" + ADMIN_PORT);
    }

    private static MemberNet network() {
        Subprocess.assumeInstalled("nft");
        try {
            return MemberNet.create(MemberFleet.MEMBERS);
        } catch (final IOException unsupported) {
            return abort("cannot create network namespaces: " + unsupported.getMessage());
        }
    }
}
