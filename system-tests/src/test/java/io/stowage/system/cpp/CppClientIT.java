package io.stowage.system.cpp;

import static io.stowage.system.fixture.MemberFleet.MEMBERS;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.ChunkClient;
import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.codecs.Tier;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import io.stowage.probe.EchoResponder;
import io.stowage.probe.PathProbe;
import io.stowage.probe.Reading;
import io.stowage.system.fixture.ClusterSpec;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import io.stowage.tools.cli.Version;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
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
    private static final long LIMIT_SECONDS = 120;

    /** The programs are built once for all tests. */
    private static CppBuild build = new CppBuild(Path.of(""));

    @TempDir
    private Path scratch = Path.of("");

    private final List<AutoCloseable> started = new ArrayList<>();

    @BeforeAll
    static void make(@TempDir final Path directory) throws Exception {
        build = new CppBuild(directory).make("daemon", "chunk_puppet", "stowage_test");
    }

    @AfterEach
    void closeAll() {
        CloseHelper.closeAll(started.reversed());
    }

    @Test
    void shouldPassItsOwnTests() throws Exception {
        assertThat(build.run(build.program("stowage_test").toString()))
                .contains("ChunkClient.", "ChunkIdentity.", "PathWatch.");
    }

    @Test
    void shouldPassItsTlsTests() throws Exception {
        assertThat(build.make("tls_test").run(build.program("tls_test").toString()))
                .contains("TlsChunks.", "ClientDirectory.");
    }

    @Test
    void shouldLinkEachInstalledLibraryWithOnlyItsOwnDependencies() throws Exception {
        final Path prefix = build.make("stowage_extent_manager").install();
        Files.writeString(scratch.resolve("datagrams.cpp"), """
                #include <stowage/chunk_client.hpp>
                int main() { return stowage::ChunkClient(stowage::ChunkClient::Context{}).poll(); }
                """);
        Files.writeString(scratch.resolve("tls.cpp"), """
                #include <stowage/tls.hpp>
                int main() { stowage::makeTlsConnector({}); }
                """);
        Files.writeString(scratch.resolve("manager.cpp"), """
                #include <stowage/extent_manager_client.hpp>
                int main() { return stowage::ExtentManagerClient(stowage::ExtentManagerClient::Context{}).poll(); }
                """);
        Files.writeString(scratch.resolve("CMakeLists.txt"), """
                cmake_minimum_required(VERSION 3.20)
                project(Links CXX)
                find_package(Stowage REQUIRED COMPONENTS tls extent_manager)
                add_executable(datagrams datagrams.cpp)
                target_link_libraries(datagrams Stowage::stowage)
                add_executable(tls tls.cpp)
                target_link_libraries(tls Stowage::tls)

                # The link line of a program that does not use CMake's targets.
                add_executable(manager manager.cpp)
                target_compile_features(manager PRIVATE cxx_std_17)
                target_include_directories(manager PRIVATE ${CMAKE_PREFIX_PATH}/include)
                target_link_directories(manager PRIVATE ${Stowage_DIR}/../..)
                target_link_libraries(manager -lstowage_extent_manager -lstowage_tls -lstowage -lssl -lcrypto)
                """);
        final Path output = scratch.resolve("links");

        build.run("cmake", "-S" + scratch, "-B" + output, "-DCMAKE_PREFIX_PATH=" + prefix);
        build.run("cmake", "--build", output.toString());

        assertThat(text(output.resolve("CMakeFiles/tls.dir/link.txt"))).contains("libssl");
        assertThat(text(output.resolve("CMakeFiles/datagrams.dir/link.txt"))).doesNotContain("libssl");
    }

    @Test
    @Tag("sized")
    void shouldMatchTheFramesAndCallbacksOfTheJavaSdk() throws IOException {
        final Set<String> wanted = Set.of(
                "registered",
                "complaintHeard",
                "diskGoneTold",
                "refusedCHUNK_ELSEWHERE",
                "stoppedCHUNK_ELSEWHERE",
                "stoppedCHUNK_REMOVED");
        final Set<String> seen = new TreeSet<>();
        final int minSeeds = Boolean.getBoolean("tests.long") ? 200 : 8;
        for (long seed = 1; seed <= minSeeds || (seed <= 60 && !seen.containsAll(wanted)); seed++) {
            // given: up to feature level 2, a server identifies chunks only by their addresses
            final int level = seed % 4 == 0 ? 2 : FeatureLevel.NEWEST;
            try (ChunkHistory javaHistory = new ChunkHistory(seed, level);
                    ChunkHistory cppHistory = new ChunkHistory(seed, level);
                    CppPuppet cpp = new CppPuppet(build.program("chunk_puppet"), cppHistory)) {
                // when, then
                Transcripts.compare(
                        seed, javaHistory.run(new JavaChunkPuppet(javaHistory), 800), cppHistory.run(cpp, 800), seen);
            }
        }
        assertThat(seen).as("events covered by the histories").containsAll(wanted);
    }

    @Test
    void shouldKeepItsIdOnTheDiskAndReportADiskThatIsGone() throws Exception {
        // given
        final Path data = scratch.resolve("data");
        final int port = FreePorts.inARow(4);
        final String server = startServer(data, port);
        final String[] list = {"chunk", "list", "--json", "--dir", data.toString(), "--timeout", "60"};
        final Path log = scratch.resolve("daemon.log");
        final Path disk = Files.createDirectory(scratch.resolve("disk"));

        // when
        final Process first = keep(daemon(log, server, data, disk, port + 2));
        awaitRow(log, isChunk(1, port + 2, "HEALTHY"), list);

        // then: Java can read the identity file that C++ wrote
        final ChunkIdentity written = requireNonNull(ChunkIdentity.read(disk));
        assertThat(written).isEqualTo(new ChunkIdentity(written.clusterId(), 1, IP, port + 2));

        // when: the disk is unmounted
        Files.delete(disk.resolve(ChunkIdentity.FILE));

        // then: the chunk is LOST without the usual delay
        awaitRow(log, isChunk(1, port + 2, "LOST"), list);

        // when: an empty disk takes its place, and the old disk returns in another bay with an identity file that Java
        // wrote
        first.destroyForcibly().waitFor();
        written.write(disk);
        keep(daemon(log, server, data, Files.createDirectory(scratch.resolve("new")), port + 2));
        awaitRow(log, isChunk(2, port + 2, "HEALTHY"), list);
        keep(daemon(log, server, data, disk, port + 3));

        // then
        awaitRow(log, isChunk(1, port + 3, "HEALTHY"), list);
        assertThat(ChunkIdentity.read(disk)).isEqualTo(new ChunkIdentity(written.clusterId(), 1, IP, port + 3));

        // and: a disk of another cluster is refused
        final Path foreign = Files.createDirectory(scratch.resolve("foreign"));
        new ChunkIdentity(new UUID(1, 2), 1, IP, port).write(foreign);
        assertThat(keep(daemon(log, server, data, foreign, port)).waitFor()).isOne();
        assertThat(text(log)).contains("stopped: ");
    }

    @Test
    void shouldRunSeveralChunksWithANamedCertificateUntilItIsRevoked() throws Exception {
        // given
        build.make("stowage_tls");
        final Path data = scratch.resolve("data");
        final int port = FreePorts.inARow(5);
        final String listener = "localhost:" + (port + 2);
        final String options = " --dir " + data + " --connect tls:" + listener;
        Cli.run("init", "--tls", "--tls-name", "localhost", "--dir", data.toString())
                .text();
        Cli.run(("client issue node1 --role agent --node " + IP + options).split(" "))
                .text();
        Files.writeString(
                data.resolve("stowage.conf"), "tls.endpoint = \"" + listener + "\"\n", StandardOpenOption.APPEND);
        started.add(serve(data.toString(), port));
        final String[] list = ("chunk list --json --timeout 60" + options).split(" ");
        final Path log = scratch.resolve("daemon.log");
        final Path first = Files.createDirectory(scratch.resolve("first"));
        final Path second = Files.createDirectory(scratch.resolve("second"));
        final List<String> command = List.of((build.program("daemon") + " --tls-dir " + data.resolve("clients/node1")
                        + " --ip " + IP + " --port " + (port + 3) + " --dir " + first + " --extra-dir")
                .split(" "));
        assertThat(Subprocess.of(command).arguments(first + "/.").run().out()).contains("is given twice");

        // when
        final Process daemon = keep(Subprocess.of(command)
                .arguments(second.toString())
                .outputTo(log)
                .start());

        // then
        awaitRow(log, isAt(port + 3, "HEALTHY"), list);
        awaitRow(log, isAt(port + 4, "HEALTHY"), list);

        // when: one disk is unmounted
        Files.delete(first.resolve(ChunkIdentity.FILE));

        // then
        awaitRow(log, isAt(port + 3, "LOST"), list);
        awaitRow(log, isAt(port + 4, "HEALTHY"), list);

        // when
        Cli.run(("client revoke node1 --timeout 60" + options).split(" ")).text();

        // then
        assertThat(daemon.waitFor()).isOne();
        assertThat(text(log)).contains(second + ": stopped: ", "the certificate of 'node1' is revoked");
    }

    @Test
    void shouldReportConnectivityAndAnswerAgentProbes() throws Exception {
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
        final Path log = scratch.resolve("daemon.log");

        // when
        keep(daemon(log, server, data, scratch, port + 2));
        awaitRow(
                log,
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
                log,
                row -> row.get("chunk").intValue() == 2 && row.get("complained").booleanValue(),
                peers);
        awaitRow(
                log,
                row -> row.get("chunk").intValue() == 1
                        && !row.get("complained").booleanValue()
                        && isAnswered.get(),
                peers);
    }

    private ChunkClient otherNode(final String server, final Path data, final int node, final int port) {
        final ChunkClient client = ChunkClient.connect(new ChunkClient.Context()
                .withoutStoredId()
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
        Cli.run("init", "--insecure", "--dir", data.toString()).text();
        started.add(serve(data.toString(), port));
        return "localhost:" + (port + 1);
    }

    private Process keep(final Process daemon) {
        started.add(() -> daemon.destroyForcibly().waitFor());
        return daemon;
    }

    @Test
    void shouldKeepItsChunkHealthyAcrossAServerRestart() throws Exception {
        // given
        final String data = scratch.resolve("data").toString();
        final int port = FreePorts.inARow(2);
        Cli.run("init", "--insecure", "--dir", data).text();
        final Path log = scratch.resolve("daemon.log");
        final Process daemon = daemon(log, "localhost:" + (port + 1), Path.of(data));
        try {
            final JsonNode before;
            try (ServerProcess server = serve(data, port)) {
                // then
                before = await(data, log, chunk -> true);
                assertThat(before.get("ip").stringValue()).isEqualTo(IP);
                assertThat(before.get("port").intValue()).isEqualTo(10_207);
                assertThat(before.get("capacityBytes").longValue()).isPositive();
                server.kill();
            }

            // when: the server restarts
            try (ServerProcess server = serve(data, port)) {
                // then: it receives keepalives from the same chunk
                final long lastKeepAlive = before.get("lastKeepAlive").longValue();
                final JsonNode after =
                        await(data, log, chunk -> chunk.get("lastKeepAlive").longValue() > lastKeepAlive);
                assertThat(after.get("chunk")).isEqualTo(before.get("chunk"));
                assertThat(Files.readString(log)).contains("session lost: ");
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
    void shouldKeepItsChunkHealthyAcrossAFailover() throws Exception {
        // given
        final Path data = scratch.resolve("data");
        // A long timeout, so that a slow machine does not cause an election.
        final ClusterSpec cluster = new ClusterSpec(MEMBERS)
                .with("server.idle=BACKOFF", "cluster.election-timeout=10s")
                .init(data, MEMBERS);
        final Path log = scratch.resolve("daemon.log");
        final Process daemon = keep(
                daemon(log, cluster.endpoints(MEMBERS, ClusterSpec.DATAGRAM_PORT_OFFSET), data.resolve("member-0")));
        try (MemberFleet members = cluster.start(data, MEMBERS)) {
            final JsonNode before = await(data.toString(), log, chunk -> true);

            // when
            final int leader = Cli.run("cluster", "leader", "--json", "--dir", data.toString())
                    .json()
                    .get("member")
                    .intValue();
            members.process(leader).kill();

            // then: the new leader receives keepalives from the same chunk
            final long lastKeepAlive = before.get("lastKeepAlive").longValue();
            final JsonNode after = await(
                    data.toString(),
                    log,
                    chunk -> chunk.get("lastKeepAlive").longValue() > lastKeepAlive
                            && text(log).contains("session lost: "));
            assertThat(after.get("chunk")).isEqualTo(before.get("chunk"));
            assertThat(text(log)).containsOnlyOnce("registered as chunk ");
            assertThat(daemon.isAlive()).isTrue();
        }
    }

    @Test
    void shouldHaveTheVersionOfThisBuild() throws IOException {
        assertThat(Files.readString(SOURCES.resolve("CMakeLists.txt")))
                .contains("project(Stowage VERSION " + Version.text().replace("-SNAPSHOT", "") + " ");
    }

    private Process daemon(final Path log, final String server, final Path data) throws IOException {
        return daemon(log, server, data, scratch, 10_207);
    }

    private static Process daemon(final Path log, final String server, final Path data, final Path disk, final int port)
            throws IOException {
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
                .appendOutputTo(log)
                .start();
    }

    /** Repeats a {@code stowage} command until its JSON output has a matching row. */
    private static void awaitRow(final Path log, final Predicate<JsonNode> condition, final String... command) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        for (JsonNode rows = Cli.run(command).json();
                rows.valueStream().noneMatch(condition);
                rows = Cli.run(command).json()) {
            assertThat(System.nanoTime() - deadlineNs)
                    .as("%s%n%s", rows, text(log))
                    .isNegative();
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private static Predicate<JsonNode> isChunk(final int chunk, final int port, final String health) {
        return isAt(port, health).and(row -> row.get("chunk").intValue() == chunk);
    }

    private static Predicate<JsonNode> isAt(final int port, final String health) {
        return row -> row.get("port").intValue() == port
                && row.get("health").stringValue().equals(health);
    }

    private static ServerProcess serve(final String data, final int port) {
        return ServerProcess.serve(Program.current(), Path.of(data), port).awaitServing();
    }

    /** Polls {@code chunk list} until the only chunk is healthy and satisfies the condition, and returns its row. */
    private static JsonNode await(final String data, final Path daemonLog, final Predicate<JsonNode> condition) {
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
                    .as(() -> chunks + "\n" + text(daemonLog))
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
