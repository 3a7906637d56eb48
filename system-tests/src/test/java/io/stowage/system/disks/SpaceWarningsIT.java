package io.stowage.system.disks;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.TestServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Agents in separate processes that offer one tmpfs, which no other test uses, to one cluster or to two. */
@Tag("slow")
@Timeout(600)
class SpaceWarningsIT {
    private static final String ENDED = "the warning about its shared space has ended";

    private final Path memory;
    private final TestServer server;
    private final TestServer otherCluster;
    private final DiskLab lab;

    SpaceWarningsIT(@TempDir final Path root) throws IOException {
        lab = new DiskLab(root.resolve("lab"), "--dir", root.resolve("server").toString());
        server = TestServer.launch(root.resolve("server"));
        otherCluster = TestServer.launch(root.resolve("other"));
        lab.shell("mkdir memory; mount -t tmpfs -o size=100M tmpfs memory");
        memory = root.toRealPath().resolve("lab/memory");
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(lab, server, otherCluster);
    }

    @Test
    void shouldCountTheSpaceOnceWithinOneCluster() {
        agent(server, 1).await("is HEALTHY");
        agent(server, 2).await("is HEALTHY");

        assertThat(lab.chunks().values())
                .hasSize(2)
                .allSatisfy(chunk ->
                        assertThat(chunk.get("capacityBytes").longValue()).isBetween(40L << 20, 50L << 20));
    }

    @Test
    void shouldWarnOfMemoryAndOfAnotherAgentUntilThatIsKilled() throws IOException {
        final ServerProcess first = agent(server, 1);
        first.await("it is on tmpfs, which is memory");

        final ServerProcess second = agent(otherCluster, 2);

        first.await("the file system at " + memory + " is also offered by process " + second.pid());
        second.await("is also offered by process " + first.pid() + ", which serves another cluster");

        second.signal("KILL");

        first.await(ENDED);
    }

    @Test
    void shouldWarnUntilTheStatedSizesFit() throws IOException {
        final ServerProcess first = agent(server, 1, "-D", "agent.shared-space=[\"" + memory + "=40MiB\"]");
        lab.shell("mkdir n2; echo 'agent.shared-space = [\"" + memory + "=90MiB\"]' >n2/stowage.conf");
        final ServerProcess second = agent(otherCluster, 2);
        first.await("divide the space with agent.shared-space");
        second.await("divide the space with agent.shared-space");

        lab.shell("sed -i s/=90MiB/=60MiB/ n2/stowage.conf");
        second.signal("HUP");

        first.await(ENDED);
        second.await(ENDED);
    }

    private ServerProcess agent(final TestServer target, final int node, final String... options) {
        final List<String> all = new ArrayList<>(List.of(
                "--trial",
                "--connect",
                "aeron:udp?endpoint=" + target.endpoint(),
                "-D",
                "agent.keep-alive-interval=200ms"));
        all.addAll(List.of(options));
        return lab.agent("n" + node, node, List.of("memory/" + node), all.toArray(String[]::new));
    }
}
