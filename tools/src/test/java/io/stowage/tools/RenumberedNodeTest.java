package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.ChunkClient;
import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.faults.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Checks that a disk keeps the chunk ID in its identity file when its node changes address, or when it moves to another
 * node.
 */
@Timeout(300)
@Tag("slow")
class RenumberedNodeTest {
    private final int port = FreePorts.inARow(4);

    @TempDir
    private Path directory;

    @Test
    void shouldFollowANodeToItsNewAddressAndItsDisksToAnotherNode() throws IOException, InterruptedException {
        try (TestServer server = TestServer.launch(directory.resolve("server"))) {
            server.run("config", "set", "CHUNK_SESSION_TIMEOUT_MS", "2000");
            runAgent(server, "store1", "127.0.0.11", "a", "b");
            server.run("node", "move", "store1", "--zone", "z9", "--rack", "r9").text();

            runAgent(server, "store1", "127.0.0.21", "a", "b");

            assertThat(nodes(server)).containsExactly("1 store1 127.0.0.21 r9 2");
            assertThat(List.of(disk("a").chunk(), disk("b").chunk())).containsExactly(1, 2);

            runAgent(server, "store2", "127.0.0.12", "c", "b", "a");

            assertThat(nodes(server)).containsExactly("2 store2 127.0.0.12 default 3");
            assertThat(List.of(disk("a").chunk(), disk("b").chunk(), disk("c").chunk()))
                    .containsExactly(1, 2, 3);
        }
    }

    @Test
    void shouldKeepTheIdOnDiskIfAnOlderFeatureLevelMatchesByAddress() throws IOException, InterruptedException {
        try (TestServer server = TestServer.launchAtLevel1(directory.resolve("server"))) {
            final Path data = Files.createDirectory(directory.resolve("a"));
            runAgent(server, "store1", "127.0.0.11", "a");
            final ChunkClient.Context renumbered = new ChunkClient.Context()
                    .session(new SessionContext()
                            .channel("aeron:udp?endpoint=" + server.endpoint())
                            .embeddedDriver(true)
                            .incarnation(System.currentTimeMillis())
                            .connectTimeoutNs(TimeUnit.SECONDS.toNanos(60)))
                    .registration(new ChunkRegistration("store1", "127.0.0.21", "", "", "", port, "", 0, 0))
                    .directory(data);

            assertThatThrownBy(() -> ChunkClient.connect(renumbered).close())
                    .hasMessageContaining("identifies chunk 1 at its new address as chunk 2");
            assertThat(disk("a").chunk()).isEqualTo(1);
        }
    }

    /**
     * Runs an agent until the disks' identity files contain its IP address and their chunks are healthy at that
     * address.
     */
    private void runAgent(final TestServer server, final String name, final String ip, final String... disks)
            throws IOException, InterruptedException {
        final List<String> args = new ArrayList<>(List.of("agent", "--connect", server.endpoint(), "--timeout", "60"));
        args.addAll(List.of("--dir", directory.resolve(name).toString(), "--node-name", name, "--data-ip", ip));
        args.addAll(List.of("--first-port", "" + port, "-D", "agent.keep-alive-interval=500ms"));
        for (final String disk : disks) {
            args.addAll(List.of(
                    "--chunk-dir",
                    Files.createDirectories(directory.resolve(disk)).toString()));
        }
        final List<Cli.Result> ended = new CopyOnWriteArrayList<>();
        final Thread agent = new Thread(() -> ended.add(Cli.run(args.toArray(String[]::new))));
        agent.start();
        try {
            final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            while (!identitiesHaveIp(ip, disks) || healthyAt(server, ip) < disks.length) {
                assertThat(ended).isEmpty();
                assertThat(System.nanoTime() - deadlineNs)
                        .as("%s at %s", name, ip)
                        .isNegative();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
            }
        } finally {
            agent.interrupt();
            agent.join();
        }
    }

    private boolean identitiesHaveIp(final String ip, final String... disks) throws IOException {
        for (final String disk : disks) {
            final ChunkIdentity identity = ChunkIdentity.read(directory.resolve(disk));
            if (identity == null || !identity.ip().equals(ip)) {
                return false;
            }
        }
        return true;
    }

    private static long healthyAt(final TestServer server, final String ip) {
        return server.run("chunk", "list", "--json")
                .json()
                .valueStream()
                .filter(chunk -> chunk.get("ip").asString().equals(ip)
                        && chunk.get("health").asString().equals("HEALTHY"))
                .count();
    }

    private ChunkIdentity disk(final String name) throws IOException {
        return Objects.requireNonNull(ChunkIdentity.read(directory.resolve(name)));
    }

    private static List<String> nodes(final TestServer server) {
        final List<String> nodes = new ArrayList<>();
        for (final JsonNode node : server.run("node", "list", "--json").json()) {
            nodes.add(String.join(
                    " ",
                    List.of("node", "name", "dataIp", "rack", "chunks").stream()
                            .map(field -> node.get(field).asString())
                            .toList()));
        }
        return nodes;
    }
}
