package io.stowage.system.disks;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Agents on an isolated network without a default route. Each machine has a container bridge with the same address. */
@Tag("long")
@Timeout(1_800)
class AgentAddressIT {
    private static final String NETWORK = """
            mount -t tmpfs none /run
            ip netns add server; ip -n server link set lo up; ip -n server link add switch up type bridge
            ip -n server address add 10.57.7.1/24 dev switch
            ip -n server address add fd57::1/64 dev switch nodad
            for n in 1 2; do
              ip netns add n$n; ip -n server link add port$n master switch up type veth peer name eth0 netns n$n
              printf '%s\\n' 'link set lo up' 'link set eth0 up' "address add 10.57.7.1$n/24 dev eth0" \\
                "address add fd57::1$n/64 dev eth0 nodad" \\
                'link add docker0 up type bridge' 'address add 172.17.0.1/16 dev docker0' \\
                'link add guest master docker0 up type veth peer name inside' 'link set inside up' | ip -n n$n -batch -
            done
            """;

    private final Path root;
    private final DiskLab lab;
    private final List<ServerProcess> processes = new ArrayList<>();

    AgentAddressIT(@TempDir final Path scratch) throws IOException {
        Subprocess.assumeInstalled("ip");
        root = scratch.toRealPath();
        lab = new DiskLab(root, "--dir", root.resolve("server").toString());
        lab.shell(NETWORK);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(processes);
        CloseHelper.close(lab);
    }

    @Test
    void shouldTakeTheAddressThatReachesTheServerAndKeepIt() throws IOException {
        serve("10.57.7.1");
        final ServerProcess first = agent("n1", "10.57.7.1");
        agent("n2", "10.57.7.1");
        lab.awaitHealthy(List.of("10.57.7.110", "10.57.7.120"));
        first.stop();

        lab.shell("ip -n n1 address flush dev eth0; ip -n n1 address add 10.57.7.99/24 dev eth0");

        agent("n1", "10.57.7.1").await("agent of node 10.57.7.11 ");
    }

    @Test
    void shouldTakeAnIpv6Address() {
        serve("[fd57::1]");

        agent("n1", "[fd57::1]").await("is HEALTHY");

        assertThat(lab.run("node", "list").out()).contains("fd57:0:0:0:0:0:0:11");
    }

    @Test
    void shouldAskRatherThanTakeTheBridge() {
        final ServerProcess agent =
                start("n1", "agent", "--trial", "--dir", directory("n1"), "--connect", "172.17.0.2:5707");

        assertThat(agent.awaitExit()).isEqualTo(ExitCode.FAILED);
        assertThat(String.join("\n", agent.output())).contains("container bridge docker0", "--data-ip");
        assertThat(root.resolve("n1/agent.json")).doesNotExist();
    }

    @Test
    void shouldRunOneMachineOnLoopback() {
        start("n1", "up", "--no-view", "--dir", directory("n1"), "--chunk-dir", directory("disk"))
                .await("Node 127.0.0.1 with 1 chunks");
    }

    /** Follows the manual's steps for two machines with one address. */
    @Test
    void shouldSeparateMachinesThatSavedTheBridge() throws IOException {
        serve("10.57.7.1");
        final ServerProcess configured = agent("n1", "10.57.7.1", "--data-ip", "172.17.0.1");
        configured.await("is HEALTHY");
        lab.shell("retry grep -q '\"chunk\":1' n1/agent.json");
        configured.stop();
        lab.shell(
                "mkdir n2 n2-disk; cp n1-disk/stowage-chunk n2-disk; sed s/n1\\\\b/n2/g n1/agent.json >n2/agent.json");
        final Path data = Files.writeString(root.resolve("n1-disk/segment"), "data");
        final ServerProcess first = agent("n1", "10.57.7.1");
        first.await("saved address 172.17.0.1 belongs to the container bridge docker0");
        first.await("is HEALTHY");
        final ServerProcess second = agent("n2", "10.57.7.1");
        lab.awaitFinding("CHUNK_DUPLICATE", "that of a container bridge");
        assertThat(lab.run("health").out()).contains("keep the files").doesNotContain("empty", "wipe");

        second.stop();
        first.stop();
        agent("n1", "10.57.7.1", "--data-ip", "10.57.7.11");
        lab.awaitHealthy(List.of("10.57.7.110"));
        lab.shell("rm n2/agent.json n2-disk/stowage-chunk");
        agent("n2", "10.57.7.1", "--data-ip", "10.57.7.12");

        lab.awaitHealthy(List.of("10.57.7.110", "10.57.7.120"));
        assertThat(lab.chunks().values())
                .map(chunk -> chunk.get("chunk").intValue())
                .containsExactly(1, 2);
        assertThat(data).hasContent("data");
    }

    private void serve(final String host) {
        Cli.run("init", "--insecure", "--dir", directory("server")).text();
        start("server", "serve", "--dir", directory("server"), "-D", "server.endpoint=" + host + ":5707")
                .awaitServing();
    }

    private ServerProcess agent(final String name, final String server, final String... options) {
        final List<String> args = new ArrayList<>(List.of("agent", "--dir", directory(name), "--node-name", name));
        args.addAll(List.of("--connect", server + ":5707", "--secrets", directory("server/secrets")));
        args.addAll(List.of("--chunk-dir", directory(name + "-disk"), "--first-port", "" + lab.firstPort()));
        args.addAll(List.of(options));
        return start(name, args.toArray(String[]::new));
    }

    private ServerProcess start(final String machine, final String... args) {
        processes.add(ServerProcess.startThrough(lab.inside("nsenter", "--net=/run/netns/" + machine), args));
        return processes.getLast();
    }

    private String directory(final String name) {
        return root.resolve(name).toString();
    }
}
