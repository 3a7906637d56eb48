package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.blockstore.BlockStore.Daemon;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import io.stowage.tools.Stowage;
import io.stowage.tools.cli.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a rolling restart of every daemon and member of the example block store with {@code node roll}, while
 * {@link VolumeWorkloads} write and verify. Each of three racks has two nodes and a member. Daemons, volume service and
 * operators use secrets and TLS.
 */
@Tag("long")
@Timeout(1_800)
class RollIT {
    @TempDir
    private Path scratch;

    private MemberFleet fleet;
    private BlockStore store;
    private List<String> connect = List.of();

    @BeforeEach
    void start() {
        BlockStoreFaults.assumePrograms();
        final TlsCluster cluster = TlsCluster.start(scratch);
        fleet = cluster.fleet();
        connect = List.of(
                "--connect",
                cluster.channel(),
                "--tls-ca",
                cluster.ca().toString(),
                "--secrets",
                fleet.root().resolve("secrets.operator").toString(),
                "--timeout",
                "20");
        store = cluster.blockStore(scratch, "1G");
        store.runCommand("config", "set", "TOPOLOGY_STABLE_MS", "2s");
        store.runCommand("config", "set", "CHUNK_SESSION_TIMEOUT_MS", "15s");
        for (int i = 2; i < BlockStore.DISKS; i++) {
            store.runCommand(
                    "node", "move", store.daemons.get(i).node(), "--zone", "zone-1", "--rack", "rack-" + (1 + i / 2));
        }
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(store, fleet);
    }

    @Test
    void shouldRestartEverythingUnderLoad() throws Exception {
        try (VolumeWorkloads users = new VolumeWorkloads(scratch, store, Long.getLong("tests.seed", 1))) {
            requireTheMajorityIsProtected();
            interruptARoll();
            final Map<Integer, Long> before = incarnations();

            // The command waits for the test, which owns the processes.
            final String command = "cd '" + scratch + "' && echo \"restart $ROLL_NODES\" && "
                    + "until rm restarted 2>/dev/null; do [ -d ca ] || exit 1; sleep 0.2; done";
            try (ServerProcess roll = start(
                    "node", "roll", "--by", "rack", "--from", "rack-1", "--wait-for", "restart", "--run", command)) {
                for (int member = 0; member < MemberFleet.MEMBERS; member++) {
                    final List<Daemon> rack = store.daemons.subList(2 * member, 2 * member + 2);
                    assertThat(roll.await("restart node"))
                            .isEqualTo("restart " + rack.getFirst().node() + ' '
                                    + rack.getLast().node());
                    restart(rack, member);
                    users.requireNoFailure();
                    Files.createFile(scratch.resolve("restarted"));
                }
                roll.awaitSuccess();
                roll.output().forEach(System.out::println);
            }

            assertThat(incarnations()).hasSize(BlockStore.DISKS).doesNotContainValue(0L);
            incarnations().forEach((chunk, now) -> assertThat(now).isNotEqualTo(before.get(chunk)));
            System.out.println("rounds of fio, qemu-io, the file system: " + users.finish());
        }
        store.awaitConsistent();
        store.requireSameReplicas();
        holdAcrossAFailover();
    }

    private void restart(final List<Daemon> rack, final int member) {
        // A leader on a node that is held for maintenance transfers leadership by itself.
        final int leader = fleet.awaitLeaderOtherThan(member);
        fleet.awaitCaughtUp();
        if (member == 1) {
            fleet.process(leader).kill();
            fleet.start(leader);
            fleet.awaitCaughtUp();
        }
        rack.forEach(Daemon::kill);
        fleet.process(member).kill();

        store.request("PUT", "/created-without-rack-" + (member + 1) + "/16M/thick");
        fleet.awaitLeaderOtherThan(member);
        assertThat(run("node", "roll", "--by", "rack", "--run", "false").errorLine(ExitCode.FAILED))
                .contains("the stop lock is held by", "node roll, pid");
        final String other = "node" + TlsCluster.MEMBER_NODES.get((member + 1) % MemberFleet.MEMBERS);
        assertThat(run("node", "may-stop", other, "--hold", "5m").errorLine(ExitCode.FAILED))
                .contains("would lose the majority", "already down");

        fleet.start(member);
        rack.forEach(store::restart);
    }

    private void requireTheMajorityIsProtected() {
        assertThat(run("node", "roll", "--by", "zone", "--run", "false").errorLine(ExitCode.FAILED))
                .contains("nothing was done", "would lose the majority of its 3 members");
        assertThat(run("node", "may-stop", "node1", "node3").out())
                .containsIgnoringWhitespaces("would lose the majority");

        // Without TLS the members are queried directly, and all their addresses are localhost.
        assertThat(store.runCommand("node", "may-stop", "node2").get("cautions").toString())
                .contains("no node has the address or name of member 0, member 1, member 2");
        store.runCommand("node", "register", "127.0.0.1", "--name", "all", "--zone", "zone-1", "--rack", "rack-1");
        assertThat(store.runCommand("node", "may-stop", "all").get("cautions").toString())
                .contains("on these nodes: member 0, member 1, member 2");
        store.runCommand("node", "remove", "all", "--yes");
    }

    private void interruptARoll() {
        try (ServerProcess roll = start("node", "roll", "--by", "rack", "--run", "echo started; exec sleep 600")) {
            roll.await("started");
            roll.terminate();
            assertThat(roll.await("interrupted")).contains("stay in maintenance", "--from zone-1/rack-1");
            assertThat(roll.awaitExit()).isNotZero();
        }
    }

    /**
     * Kills the leader during {@code node may-stop --hold}. The volume service is suspended, so that the stop check is
     * still pending at that moment.
     */
    private void holdAcrossAFailover() {
        fleet.awaitCaughtUp();
        store.volumeService().suspend();
        try (ServerProcess hold = start("node", "may-stop", "node2", "--hold", "5m")) {
            store.await(() -> !hold.isAlive()
                            || store.runCommand("status").get("isolated").asInt() == 1
                    ? ""
                    : "no hold");
            fleet.process(fleet.awaitLeader()).kill();
            store.volumeService().resume();
            // The result is NOT_KNOWN if the election and the spread count take more than 30 s.
            assertThat(hold.awaitExit()).as("%s", hold.output()).isIn(ExitCode.OK, ExitCode.NOT_KNOWN);
            hold.output().forEach(System.out::println);
        }
    }

    private Map<Integer, Long> incarnations() {
        return store.runCommand("chunk", "list")
                .valueStream()
                .collect(Collectors.toMap(
                        row -> row.get("chunk").asInt(),
                        row -> row.get("incarnation").asLong()));
    }

    private Cli.Result run(final String... args) {
        return Cli.run(withConnect(args));
    }

    private ServerProcess start(final String... args) {
        return ServerProcess.start(
                List.of(),
                List.of("-XX:-AutoCreateSharedArchive"),
                Program.current(),
                Stowage.class.getName(),
                withConnect(args));
    }

    private String[] withConnect(final String... args) {
        return Stream.concat(Stream.of(args), connect.stream()).toArray(String[]::new);
    }
}
