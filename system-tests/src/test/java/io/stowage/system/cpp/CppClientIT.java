package io.stowage.system.cpp;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.ChunkClient;
import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.codecs.Tier;
import io.stowage.engine.state.RulesLevel;
import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import io.stowage.probe.EchoResponder;
import io.stowage.probe.PathProbe;
import io.stowage.probe.Reading;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import io.stowage.tools.cli.Version;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests the C++ client for storage daemons: compares it with the Java SDK, and runs its example daemon against a server
 * and a cluster of this build.
 */
@Timeout(600)
@Tag("slow")
class CppClientIT {
    private static final Path SOURCES = Path.of("..", "cpp");
    private static final String IP = "127.0.0.1";
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int MEMBERS = 3;
    private static final int PORTS_APART = 10;
    private static final int DATAGRAM_PORT = 5;
    private static final long LIMIT_SECONDS = 120;

    /** The programs are built once for all tests. */
    private static CppBuild build = new CppBuild(Path.of(""));

    @TempDir
    private Path scratch = Path.of("");

    private final List<AutoCloseable> started = new ArrayList<>();

    @BeforeAll
    static void make(@TempDir final Path folder) throws Exception {
        build = new CppBuild(folder).make("daemon", "chunk_puppet", "stowage_test");
    }

    @AfterEach
    void endAll() {
        CloseHelper.closeAll(started.reversed());
    }

    @Test
    void shouldPassItsOwnTests() throws Exception {
        assertThat(build.run(build.program("stowage_test").toString()))
                .contains("ChunkClient.", "ChunkIdentity.", "PathWatch.");
    }

    @Test
    @Tag("sized")
    void shouldSendAndReportTheSameAsTheJavaSdkInTheSameHistories() throws IOException {
        final Set<String> wanted = Set.of(
                "registered",
                "complaintHeard",
                "diskGoneTold",
                "refusedCHUNK_ELSEWHERE",
                "stoppedCHUNK_ELSEWHERE",
                "stoppedCHUNK_REMOVED");
        final Set<String> seen = new TreeSet<>();
        final int least = Boolean.getBoolean("tests.long") ? 200 : 8;
        for (long seed = 1; seed <= least || (seed <= 60 && !seen.containsAll(wanted)); seed++) {
            // given: up to feature level 2, a server identifies chunks only by their addresses
            final int level = seed % 4 == 0 ? 2 : RulesLevel.NEWEST;
            try (ChunkHistory ofJava = new ChunkHistory(seed, level);
                    ChunkHistory ofCpp = new ChunkHistory(seed, level);
                    CppPuppet cpp = new CppPuppet(build.program("chunk_puppet"), ofCpp)) {
                // when, then
                Transcripts.compare(seed, ofJava.run(new JavaChunkPuppet(ofJava), 800), ofCpp.run(cpp, 800), seen);
            }
        }
        assertThat(seen).as("what has happened in the histories").containsAll(wanted);
    }

    @Test
    void shouldKeepItsIdOnTheDiskAndReportADiskThatIsGone() throws Exception {
        // given
        final Path data = scratch.resolve("data");
        final int port = FreePorts.inARow(4);
        final String server = startServer(data, port);
        final String[] list = {"chunk", "list", "--json", "--dir", data.toString(), "--timeout", "60"};
        final Path said = scratch.resolve("daemon.log");
        final Path disk = Files.createDirectory(scratch.resolve("disk"));

        // when
        final Process first = keep(daemon(said, server, data, disk, port + 2));
        awaitRow(said, isChunk(1, port + 2, "HEALTHY"), list);

        // then: Java can read the identity file that C++ wrote
        final ChunkIdentity written = requireNonNull(ChunkIdentity.read(disk));
        assertThat(written).isEqualTo(new ChunkIdentity(written.clusterId(), 1, IP, port + 2));

        // when: the disk is unmounted
        Files.delete(disk.resolve(ChunkIdentity.FILE));

        // then: the chunk is LOST without the usual delay
        awaitRow(said, isChunk(1, port + 2, "LOST"), list);

        // when: an empty disk takes its place, and the old disk returns in another bay with an identity file that Java
        // wrote
        first.destroyForcibly().waitFor();
        written.write(disk);
        keep(daemon(said, server, data, Files.createDirectory(scratch.resolve("new")), port + 2));
        awaitRow(said, isChunk(2, port + 2, "HEALTHY"), list);
        keep(daemon(said, server, data, disk, port + 3));

        // then
        awaitRow(said, isChunk(1, port + 3, "HEALTHY"), list);
        assertThat(ChunkIdentity.read(disk)).isEqualTo(new ChunkIdentity(written.clusterId(), 1, IP, port + 3));

        // and: a disk of another cluster is refused
        final Path foreign = Files.createDirectory(scratch.resolve("foreign"));
        new ChunkIdentity(new UUID(1, 2), 1, IP, port).write(foreign);
        assertThat(keep(daemon(said, server, data, foreign, port)).waitFor()).isOne();
        assertThat(text(said)).contains("stopped: ");
    }

    @Test
    void shouldHaveItsConnectivityReportsHeardAndAnswerTheProbesOfAgents() throws Exception {
        // given: two other nodes that have asked for peers, of which only the first answers probes
        final Path data = scratch.resolve("data");
        final int port = FreePorts.inARow(3);
        final String server = startServer(data, port);
        final EchoResponder responder = EchoResponder.listen(new InetSocketAddress("127.0.0.2", port + 2));
        started.add(responder);
        started.add(new DatagramSocket(new InetSocketAddress("127.0.0.3", port + 2)));
        final PathProbe probe = new PathProbe.Context()
                .localAddress(new InetSocketAddress("127.0.0.2", 0))
                .conclude();
        started.add(probe);
        probe.peers(List.of(new InetSocketAddress(InetAddress.ofLiteral(IP), port + 2)));
        final List<ChunkClient> others =
                List.of(otherNode(server, data, 2, port + 2), otherNode(server, data, 3, port + 2));
        final AtomicBoolean isAnswered = new AtomicBoolean();
        final AtomicBoolean isOver = new AtomicBoolean();
        final Thread agent = Thread.ofPlatform().start(() -> {
            while (!isOver.get()) {
                others.forEach(ChunkClient::poll);
                responder.poll();
                probe.poll(System.nanoTime());
                isAnswered.compareAndSet(false, probe.reports().getFirst().medianNs() instanceof Reading.Measured);
                LockSupport.parkNanos(PAUSE_NS / 10);
            }
        });
        started.add(() -> {
            isOver.set(true);
            agent.join();
        });
        final Path said = scratch.resolve("daemon.log");

        // when
        keep(daemon(said, server, data, scratch, port + 2));
        awaitRow(
                said,
                isChunk(3, port + 2, "HEALTHY"),
                "chunk",
                "list",
                "--json",
                "--dir",
                data.toString(),
                "--timeout",
                "60");

        // then
        final String[] peers = {"chunk", "peers", "3", "--json", "--dir", data.toString(), "--timeout", "60"};
        awaitRow(
                said,
                row -> row.get("chunk").intValue() == 2 && row.get("complained").booleanValue(),
                peers);
        awaitRow(
                said,
                row -> row.get("chunk").intValue() == 1
                        && !row.get("complained").booleanValue()
                        && isAnswered.get(),
                peers);
    }

    private ChunkClient otherNode(final String server, final Path data, final int node, final int port) {
        final ChunkClient client = ChunkClient.connect(new ChunkClient.Context()
                .session(new SessionContext()
                        .channel("datagram:" + server)
                        .secretsFile(data.resolve("secrets"))
                        .connectTimeoutNs(TimeUnit.SECONDS.toNanos(LIMIT_SECONDS))
                        .incarnation(1))
                .registration(new ChunkRegistration("n" + node, "127.0.0." + node, "z1", "r1", "", port, "", 0, 0))
                .probe(measurement -> measurement.tier(Tier.CAPACITY, 1L << 40, 0, 0, 0)));
        started.add(client);
        client.findPeers();
        return client;
    }

    /** Starts a server, and returns its datagram endpoint. */
    private String startServer(final Path data, final int port) {
        Cli.run("init", "--dir", data.toString()).text();
        started.add(serve(data.toString(), port));
        return "localhost:" + (port + 1);
    }

    private Process keep(final Process daemon) {
        started.add(() -> daemon.destroyForcibly().waitFor());
        return daemon;
    }

    @Test
    void shouldKeepTheChunkOfADaemonHealthyAlsoWhenTheServerWasStartedAgain() throws Exception {
        // given
        final String data = scratch.resolve("data").toString();
        final int port = FreePorts.inARow(2);
        Cli.run("init", "--dir", data).text();
        final Path said = scratch.resolve("daemon.log");
        final Process daemon = daemon(said, "localhost:" + (port + 1), Path.of(data));
        try {
            final JsonNode before;
            try (ServerProcess server = serve(data, port)) {
                // then
                before = await(data, said, chunk -> true);
                assertThat(before.get("ip").stringValue()).isEqualTo(IP);
                assertThat(before.get("port").intValue()).isEqualTo(10_207);
                assertThat(before.get("capacityBytes").longValue()).isPositive();
                server.kill();
            }

            // when: the server restarts
            try (ServerProcess server = serve(data, port)) {
                // then: it receives keepalives from the same chunk
                final long heard = before.get("lastKeepAlive").longValue();
                final JsonNode after =
                        await(data, said, chunk -> chunk.get("lastKeepAlive").longValue() > heard);
                assertThat(after.get("chunk")).isEqualTo(before.get("chunk"));
                assertThat(Files.readString(said)).contains("session lost: ");
                assertThat(server.isAlive()).isTrue();
            }

            // and: the daemon exits cleanly on SIGTERM
            daemon.toHandle().destroy();
            assertThat(daemon.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(daemon.exitValue()).isZero();
        } finally {
            daemon.destroyForcibly().waitFor();
        }
    }

    @Test
    @Tag("long")
    void shouldKeepTheChunkOfADaemonHealthyAlsoWhenTheLeaderOfAClusterHasEnded() throws Exception {
        // given
        final Path data = scratch.resolve("data");
        final int port = FreePorts.inARow(MEMBERS * PORTS_APART);
        Cli.run("init", "--dir", data.toString(), "--members", endpoints(member -> member + "=", port))
                .text();
        final List<ServerProcess> members = new ArrayList<>();
        final Path said = scratch.resolve("daemon.log");
        final Process daemon = daemon(said, endpoints(member -> "", port + DATAGRAM_PORT), data.resolve("member-0"));
        try {
            for (int member = 0; member < MEMBERS; member++) {
                members.add(ServerProcess.start(
                        "serve",
                        "--dir",
                        data.resolve("member-" + member).toString(),
                        "-D",
                        "server.idle=BACKOFF",
                        // A long timeout, so that a slow machine does not cause an election.
                        "-D",
                        "cluster.election-timeout=10s"));
            }
            final JsonNode before = await(data.toString(), said, chunk -> true);

            // when
            final int leader = Cli.run("cluster", "leader", "--json", "--dir", data.toString())
                    .json()
                    .get("member")
                    .intValue();
            members.get(leader).kill();

            // then: the new leader receives keepalives from the same chunk
            final long heard = before.get("lastKeepAlive").longValue();
            final JsonNode after = await(
                    data.toString(),
                    said,
                    chunk -> chunk.get("lastKeepAlive").longValue() > heard
                            && text(said).contains("session lost: "));
            assertThat(after.get("chunk")).isEqualTo(before.get("chunk"));
            assertThat(text(said)).containsOnlyOnce("registered as chunk ");
            assertThat(daemon.isAlive()).isTrue();
        } finally {
            daemon.destroyForcibly().waitFor();
            CloseHelper.closeAll(members);
        }
    }

    @Test
    void shouldHaveTheVersionOfThisBuild() throws IOException {
        assertThat(Files.readString(SOURCES.resolve("CMakeLists.txt")))
                .contains("project(Stowage VERSION " + Version.text().replace("-SNAPSHOT", "") + " ");
    }

    /** Returns one endpoint for each member, such as {@code localhost:32505,localhost:32515}. */
    private static String endpoints(final IntFunction<String> prefix, final int port) {
        return IntStream.range(0, MEMBERS)
                .mapToObj(member -> prefix.apply(member) + "localhost:" + (port + PORTS_APART * member))
                .collect(Collectors.joining(","));
    }

    private Process daemon(final Path said, final String server, final Path data) throws IOException {
        return daemon(said, server, data, scratch, 10_207);
    }

    private static Process daemon(
            final Path said, final String server, final Path data, final Path disk, final int port) throws IOException {
        return Subprocess.of(
                        build.program("daemon").toString(),
                        "--server",
                        server,
                        "--secrets",
                        data.resolve("secrets").toString(),
                        "--dir",
                        disk.toString(),
                        "--ip",
                        IP,
                        "--port",
                        Integer.toString(port))
                .appendOutputTo(said)
                .start();
    }

    /** Repeats a {@code stowage} command until its JSON output has a matching row. */
    private static void awaitRow(final Path said, final Predicate<JsonNode> condition, final String... command) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        for (JsonNode rows = Cli.run(command).json();
                rows.valueStream().noneMatch(condition);
                rows = Cli.run(command).json()) {
            assertThat(System.nanoTime() - deadlineNs)
                    .as("%s%n%s", rows, text(said))
                    .isNegative();
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private static Predicate<JsonNode> isChunk(final int chunk, final int port, final String health) {
        return row -> row.get("chunk").intValue() == chunk
                && row.get("port").intValue() == port
                && row.get("health").stringValue().equals(health);
    }

    private static ServerProcess serve(final String data, final int port) {
        final ServerProcess server = ServerProcess.start("serve", "--dir", data, "--port", Integer.toString(port));
        server.await("serving cluster ");
        return server;
    }

    /** Polls {@code chunk list} until the only chunk is healthy and satisfies the condition, and returns its row. */
    private static JsonNode await(final String data, final Path daemonSaid, final Predicate<JsonNode> condition) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        while (true) {
            final JsonNode chunks = Cli.run("chunk", "list", "--json", "--dir", data, "--timeout", "60")
                    .json();
            if (chunks.size() == 1
                    && chunks.get(0).get("health").stringValue().equals("HEALTHY")
                    && condition.test(chunks.get(0))) {
                return chunks.get(0);
            }
            assertThat(System.nanoTime() - deadlineNs)
                    .as(() -> chunks + "\n" + text(daemonSaid))
                    .isNegative();
        }
    }

    private static String text(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            return e.toString();
        }
    }
}
