package io.stowage.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import io.stowage.tools.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests an agent whose disks disappear, return and are replaced. Each chunk is recognised by the identity stored on its
 * disk.
 */
@Timeout(300)
@Tag("slow")
class AgentDisksIT {
    private static final long LIMIT_SECONDS = 60;

    @TempDir
    private Path directory = Path.of("");

    @Test
    void shouldNotMistakeAReplacementForTheMissingDisk() throws IOException, InterruptedException {
        final int port = FreePorts.inARow(4);
        final Path first = Files.createDirectories(directory.resolve("disk-1"));
        Files.createDirectories(directory.resolve("disk-2"));
        try (TestServer server = TestServer.launch(directory)) {
            server.run("config", "set", "CHUNK_SESSION_TIMEOUT_MS", "240000").text();
            final BlockingQueue<Cli.Result> ended = new ArrayBlockingQueue<>(1);
            final Thread agent = agent(ended, port);
            awaitHealth(server, port, Map.of(0, "HEALTHY", 1, "HEALTHY")::equals);

            // when the first disk disappears
            final Path away = directory.resolve("away");
            Files.move(first, away, StandardCopyOption.ATOMIC_MOVE);

            // then its chunk is LOST at once, and the health report names it
            awaitHealth(server, port, Map.of(0, "LOST", 1, "HEALTHY")::equals);
            assertThat(server.run("health").out())
                    .contains("DISK_GONE", "(here:" + port + "): there is no directory " + first);

            // when the disk returns
            Files.move(away, first, StandardCopyOption.ATOMIC_MOVE);

            // then the same chunk is healthy again
            awaitHealth(server, port, Map.of(0, "HEALTHY", 1, "HEALTHY")::equals);
            assertThat(server.run("health").out()).doesNotContain("DISK_GONE");

            // when an empty disk replaces it
            Files.move(first, away, StandardCopyOption.ATOMIC_MOVE);
            Files.createDirectory(first);

            // then the empty disk becomes a new chunk
            awaitHealth(server, port, Map.of(0, "LOST", 1, "HEALTHY", 2, "HEALTHY")::equals);
            assertThat(server.run("health").out()).contains(first + " is on an empty disk");

            // when the first disk returns after all
            Files.move(first, directory.resolve("replacement"), StandardCopyOption.ATOMIC_MOVE);
            Files.move(away, first, StandardCopyOption.ATOMIC_MOVE);

            // then its chunk is healthy again, and the replacement's is lost
            awaitHealth(server, port, Map.of(0, "HEALTHY", 1, "HEALTHY", 2, "LOST")::equals);

            agent.interrupt();
            assertThat(ended.poll(LIMIT_SECONDS, TimeUnit.SECONDS)).isNotNull();
        }
    }

    @Test
    void shouldRegisterAPerformanceTier() throws InterruptedException {
        final int port = FreePorts.inARow(4);
        try (TestServer server = TestServer.launch(directory)) {
            final BlockingQueue<Cli.Result> ended = new ArrayBlockingQueue<>(1);
            final Thread agent = agent(
                    ended, port, "--performance-dir", directory.resolve("fast").toString());
            awaitHealth(server, port, Map.of(0, "HEALTHY", 1, "HEALTHY", 2, "HEALTHY")::equals);

            final JsonNode chunks = server.run("chunk", "list", "--json").json();

            assertThat(chunks.get(0).get("performanceBytes").longValue()).isZero();
            assertThat(chunks.get(2).get("capacityBytes").longValue()).isZero();
            assertThat(chunks.get(2).get("performanceBytes").longValue()).isPositive();
            agent.interrupt();
            assertThat(ended.poll(LIMIT_SECONDS, TimeUnit.SECONDS)).isNotNull();
        }
    }

    /** The agent runs as a separate process, so that it can be sent SIGHUP. */
    @Test
    void shouldAddNewDisksWithoutARestart() throws IOException, InterruptedException {
        final int port = FreePorts.inARow(4);
        final Path home = Files.createDirectories(directory.resolve("agent"));
        final Path first = directory.resolve("disk-1");
        final String disks = "agent { data-ip = \"127.0.0.1\", first-port = " + port + ", keep-alive-interval = 200ms,"
                + " chunk-directories = [\"" + first + "\"%s] }";
        final Path file = Files.writeString(home.resolve("stowage.conf"), disks.replace("%s", ""));
        try (TestServer server = TestServer.launch(directory.resolve("server"));
                ServerProcess agent = ServerProcess.startThrough(
                        List.of("env", "--default-signal=HUP"),
                        "agent",
                        "--dir",
                        home.toString(),
                        "--connect",
                        server.endpoint())) {
            agent.await("chunk 1 is HEALTHY");

            Files.writeString(file, "agent {");
            agent.signal("HUP");
            agent.await("reload failed");

            Files.writeString(file, disks.replace("%s", ", \"" + directory.resolve("disk-2") + '"'));
            agent.signal("HUP");
            agent.await("chunk 2 is HEALTHY");

            // when a disk that works is replaced
            assertThat(server.run("chunk", "replace", "1", "--yes").out())
                    .containsPattern("do not pull .*, which holds chunk 2");
            agent.await("it was removed");
            Files.move(first, directory.resolve("away"), StandardCopyOption.ATOMIC_MOVE);
            Files.createDirectory(first);

            // then
            agent.await("chunk 3 is HEALTHY");
            awaitHealth(server, port, Map.of(1, "HEALTHY", 2, "HEALTHY")::equals);
        }
    }

    /** A user who evaluates Stowage may create a new server several times and keep the agent's directory. */
    @Test
    void shouldServeANewClusterWithDisksThatHaveNoData() throws InterruptedException {
        final int port = FreePorts.inARow(4);
        for (final String cluster : List.of("one", "another")) {
            try (TestServer server = TestServer.launch(directory.resolve(cluster))) {
                final BlockingQueue<Cli.Result> ended = new ArrayBlockingQueue<>(1);
                final Thread agent = agent(ended, port, "--connect", server.endpoint());

                awaitHealth(server, port, Map.of(0, "HEALTHY", 1, "HEALTHY")::equals);

                agent.interrupt();
                assertThat(ended.poll(LIMIT_SECONDS, TimeUnit.SECONDS)).isNotNull();
            }
        }
    }

    private Thread agent(final BlockingQueue<Cli.Result> ended, final int port, final String... more) {
        final List<String> args = new ArrayList<>(List.of(
                "agent",
                "--dir",
                directory.toString(),
                "--timeout",
                "60",
                "--data-ip",
                "127.0.0.1",
                "--node-name",
                "here",
                "--first-port",
                Integer.toString(port),
                "--chunk-dir",
                directory.resolve("disk-1").toString(),
                "--chunk-dir",
                directory.resolve("disk-2").toString()));
        args.addAll(List.of(more));
        final Thread agent = new Thread(() -> ended.add(Cli.run(args.toArray(String[]::new))));
        agent.start();
        return agent;
    }

    /**
     * Waits until the chunks' health satisfies the predicate. The map's key is each chunk's port minus
     * {@code firstPort}.
     */
    private static void awaitHealth(
            final TestServer server, final int firstPort, final Predicate<Map<Integer, String>> expected) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        final Map<Integer, String> found = new TreeMap<>();
        do {
            assertThat(System.nanoTime() - deadlineNs).as(found.toString()).isNegative();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            found.clear();
            for (final JsonNode chunk : server.run("chunk", "list", "--json").json()) {
                found.put(
                        chunk.get("port").intValue() - firstPort,
                        chunk.get("health").stringValue());
            }
        } while (!expected.test(found));
    }
}
