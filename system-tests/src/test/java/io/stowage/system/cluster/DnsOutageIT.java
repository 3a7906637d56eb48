package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.HostsFile;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.load.FaultClients;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests failover and restart during a DNS outage, which is simulated by removing the members' names from their hosts
 * file.
 */
@Tag("long")
class DnsOutageIT {
    private static final List<String> NAMES = List.of("alpha", "beta", "gamma");
    private static final int REQUESTS = 20;

    @TempDir
    private Path scratch;

    @Test
    @Timeout(600)
    void shouldFailOverAndRestartWhileNoNameResolves() {
        final HostsFile memberHosts = new HostsFile(scratch.resolve("hosts"));
        final HostsFile clientHosts = new HostsFile(scratch.resolve("client-hosts"));
        for (int member = 0; member < MemberFleet.MEMBERS; member++) {
            memberHosts.put(NAMES.get(member), "127.0.0." + (2 + member));
            clientHosts.put(NAMES.get(member), "127.0.0." + (2 + member));
        }
        try (MemberFleet fleet = new MemberFleet(
                        scratch.resolve("members"),
                        NAMES,
                        List.of(memberHosts.jvmOption(), "-Dsun.net.inetaddr.ttl=0"));
                FaultClients clients = new FaultClients(FaultClients.CAPACITY_BYTES, clientHosts);
                ClusterLoad load = new ClusterLoad(fleet, clients, new Random(1))) {
            // given
            final int leader = fleet.awaitLeader();
            load.runWhile(() -> !Files.exists(fleet.directory(leader).resolve("cluster/member-addresses")));
            NAMES.forEach(memberHosts::remove);

            // when
            fleet.process(leader).kill();

            // then
            load.runRequests(REQUESTS);
            assertThat(fleet.process(fleet.awaitLeaderOtherThan(leader)).await("DNS"))
                    .contains("last known address");

            // when
            fleet.start(leader);

            // then
            load.runUntilCaughtUp(leader);
            load.reconcile();
        }
    }
}
