package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.HostsFile;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.load.FaultClients;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests replacing a lost member with a new machine of the same host name, under load. Machines are loopback addresses,
 * and the members resolve names from a hosts file.
 */
@Tag("long")
class ReplaceMemberIT {
    private static final List<String> NAMES = List.of("alpha", "beta", "gamma");
    private static final String NEW_ADDRESS = "127.0.0.9";
    private static final int REQUESTS = 600;

    @TempDir
    private Path scratch;

    @Test
    @Timeout(900)
    void shouldReplaceALostMemberUnderLoad() {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed + " (repeat it with -Dtests.seed=" + seed + ")");
        final HostsFile hosts = new HostsFile(scratch.resolve("hosts"));
        for (int member = 0; member < MemberFleet.MEMBERS; member++) {
            hosts.put(NAMES.get(member), address(member));
        }
        try (MemberFleet fleet = new MemberFleet(scratch.resolve("members"), NAMES, List.of(hosts.jvmOption()));
                FaultClients clients = new FaultClients(FaultClients.CAPACITY_BYTES, hosts)) {
            try (ClusterLoad load = new ClusterLoad(fleet, clients, new Random(seed))) {
                replaceUnderLoad(fleet, hosts, load);
                load.reconcile();
            }
            fleet.awaitConverged();
            fleet.stop();
            System.out.println(fleet.compareHistories().strip());
        }
    }

    private static void replaceUnderLoad(final MemberFleet fleet, final HostsFile hosts, final ClusterLoad load) {
        final int leader = fleet.awaitLeader();
        final int lost = (leader + 1) % MemberFleet.MEMBERS;
        final int other = (leader + 2) % MemberFleet.MEMBERS;
        load.runRequests(REQUESTS);

        fleet.process(lost).kill();
        fleet.wipe(lost);
        hosts.put(NAMES.get(lost), NEW_ADDRESS);
        final ServerProcess replacing = fleet.run(
                "cluster",
                "replace-member",
                Integer.toString(lost),
                "--was-at",
                address(lost),
                "--dir",
                fleet.directory(lost).toString());
        load.runWhile(replacing::isAlive);
        replacing.awaitSuccess();
        System.out.println(String.join("\n", replacing.output()));
        final int meanwhile = load.acknowledged();

        fleet.start(lost);
        load.runUntilCaughtUp(lost);
        System.out.println(meanwhile + " requests acknowledged until member " + lost + " was seeded, "
                + (load.acknowledged() - meanwhile) + " more until it had caught up");

        fleet.process(other).kill();
        load.runRequests(REQUESTS);
        assertThat(fleet.awaitLeader())
                .as("leader of the old and the new member")
                .isEqualTo(leader);
        fleet.start(other);
        load.runRequests(REQUESTS);
    }

    private static String address(final int member) {
        return "127.0.0." + (2 + member);
    }
}
