package io.stowage.system.cpp;

import static io.stowage.system.cpp.VolumesProcess.await;
import static io.stowage.system.fixture.MemberFleet.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.ChunkClient;
import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.faults.Authority;
import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.ClusterSpec;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.sdk.ExtentManagerTrial;
import io.stowage.tools.Cli;
import io.stowage.tools.Relay;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests the C++ extent manager client: compares it with the Java SDK, and runs its example volume service against a
 * server and a cluster of this build.
 */
@Timeout(900)
@Tag("slow")
class CppExtentManagerIT {
    private static final int TLS_PORT_OFFSET = 6;
    private static final int CHUNKS = 5;
    private static final int REPLICAS = 3;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The programs are built once for all tests. */
    private static CppBuild build = new CppBuild(Path.of(""));

    @TempDir
    private Path scratch = Path.of("");

    private final List<AutoCloseable> started = new ArrayList<>();

    @BeforeAll
    static void make(@TempDir final Path directory) throws Exception {
        build = new CppBuild(directory).make("puppet", "extent_manager_test");
    }

    @AfterEach
    void closeAll() {
        CloseHelper.closeAll(started.reversed());
    }

    @Test
    void shouldPassItsOwnTestsOfTlsAndBadInput() throws Exception {
        assertThat(build.run(build.program("extent_manager_test").toString())).contains("ExtentManagerClient.");
    }

    @Test
    @Tag("sized")
    void shouldMatchTheFramesAndCallbacksOfTheJavaSdk() throws IOException {
        final Set<String> wanted = Set.of(
                "reserved",
                "refused",
                "unknown",
                "givenBack",
                "reported",
                "reportRefused",
                "copy",
                "unrecoverable",
                "stopCopy",
                "movable",
                "moveRefused",
                "slots",
                "stopCommands",
                "balanceCopy",
                "spreadCopy",
                "localityCopy",
                "stopYES",
                "stopNO",
                "located",
                "poolModes",
                "noDestination",
                "capabilities",
                "chunkCapabilities");
        final Set<String> seen = new TreeSet<>();
        final int minSeeds = Boolean.getBoolean("tests.long") ? 200 : 6;
        // Try more seeds until every event has occurred, because the seeds that produce rare events change with the
        // engine's rules.
        for (long seed = 1; seed <= minSeeds || (seed <= 60 && !seen.containsAll(wanted)); seed++) {
            // given
            final int level = seed % 6 == 0 ? 1 + (int) (seed / 6 + 1) % 2 : FeatureLevel.NEWEST;
            try (ExtentManagerHistory javaHistory = new ExtentManagerHistory(seed, level);
                    ExtentManagerHistory cppHistory = new ExtentManagerHistory(seed, level);
                    CppPuppet cpp = new CppPuppet(build.program("puppet"), cppHistory)) {
                // when
                final List<String> expected = javaHistory.run(new JavaPuppet(javaHistory), 600);
                final List<String> found = cppHistory.run(cpp, 600);

                // then: every frame, report and callback is equal, and so are the engine's space totals along the way
                Transcripts.compare(seed, expected, found, seen);
                cppHistory.verify();
            }
        }
        assertThat(seen).as("events covered by the histories").containsAll(wanted);
    }

    @Test
    void shouldAllocateReportAndRebuildAndReserveNothingTwiceWhenItsConnectionIsCut() throws Exception {
        // given
        final Authority authority = new Authority(scratch.resolve("authority"));
        final int port = FreePorts.inARow(3);
        Cli.run("init", "--insecure", "--dir", data()).text();
        final String[] settings = settings(authority.server(), authority, port + 2);
        keep(ServerProcess.serve(Program.current().with(settings), Path.of(data()), port))
                .awaitServing();
        final Disks disks = new Disks("localhost:" + (port + 1), Path.of(data(), "secrets"));
        final Relay relay = keep(new Relay(port + 2));
        final Authority.Issued own = authority.client("extent-manager");
        final VolumesProcess service =
                startService("localhost:" + relay.port(), authority.ca(), own.certificate(), own.key());

        // when
        service.sendAndAwait("create first 20", "created first");
        service.sendAndAwait("create second 5", "created second");
        service.sendAndAwait("delete second", "deleted second");
        service.sendAndAwait("create huge 20000", "refused: ");

        // then
        awaitMatchingTotals(service, 20);

        // when: the server has reserved space, and the connection is cut in the middle of the reply
        relay.truncateNextResponse(200 * REPLICAS * Integer.BYTES);
        service.sendAndAwait("create third 200", "created third");

        // then
        assertThat(service.output()).contains("session lost: ");
        awaitMatchingTotals(service, 220);

        // when
        final int lost = disks.loseOne();

        // then
        await(() -> !service.bytesByChunk().containsKey(lost), service::output);
        awaitMatchingTotals(service, 220);

        // when: the service restarts with a secret instead of its certificate, and connects by IP address
        service.close();
        final VolumesProcess next = startService("127.0.0.1:" + (port + 2), authority.ca(), Path.of(data(), "secrets"));
        next.sendAndAwait("delete first", "deleted first");

        // then
        awaitMatchingTotals(next, 200);

        // and: its error messages say which certificate is not trusted
        next.close();
        final Authority untrustedCa = new Authority(scratch.resolve("stranger"));
        final Authority.Issued foreign = untrustedCa.client("extent-manager");
        startService("localhost:" + (port + 2), untrustedCa.ca(), own.certificate(), own.key())
                .awaitOutput("the server's certificate is not trusted");
        startService("localhost:" + (port + 2), authority.ca(), foreign.certificate(), foreign.key())
                .awaitOutput("the server does not take this client's certificate");
    }

    @Test
    @Tag("long")
    void shouldRebuildSpreadDrainAndFailOverInASecureCluster() throws Exception {
        // given: a named pipe, because the service exits at the end of its input
        final Path commands = scratch.resolve("commands");
        build.run("mkfifo", commands.toString());
        final String program = build.volumeService().toString();
        final RandomAccessFile input = keep(new RandomAccessFile(commands.toFile(), "rw"));
        final ExtentManagerTrial trial = keep(new ExtentManagerTrial(scratch));
        input.writeBytes("create disk " + ExtentManagerTrial.EXTENTS + "\n");

        // when, then
        trial.run(Subprocess.of(
                        program,
                        String.join(",", trial.members()),
                        "7",
                        scratch.resolve("table").toString(),
                        trial.ca().toString(),
                        trial.secrets().toString())
                .inputFrom(commands));
        assertThat(trial.output()).contains("session lost: ");

        // when: the volume is attached to a node that lacks some of its replicas; each node has the id of its chunk
        final Map<String, Long> replicas = VolumesProcess.rowsOf(scratch.resolve("table")).stream()
                .collect(Collectors.groupingBy(row -> Integer.toString(row.chunk()), Collectors.counting()));
        final String node = Collections.min(replicas.keySet(), Comparator.comparing(replicas::get));
        assertThat(replicas.get(node)).isLessThan(ExtentManagerTrial.EXTENTS);
        input.writeBytes("attach disk " + node + "\n");

        // then
        trial.await(
                "every extent has a local replica",
                () -> trial.post(Role.OPERATOR, "{'command':'spread'}")
                                .at("/rows/0/local")
                                .asInt(0)
                        == ExtentManagerTrial.EXTENTS);

        // and: the service answers stop checks for node sets whose safety can only be decided by counting extents
        final List<String> firstExtentNodes = VolumesProcess.rowsOf(scratch.resolve("table")).stream()
                .limit(REPLICAS)
                .map(row -> Integer.toString(row.chunk()))
                .toList();
        awaitStopAnswer(trial, 1, firstExtentNodes, "NO");
        awaitStopAnswer(
                trial,
                2,
                replicas.keySet().stream().filter(other -> !other.equals(node)).toList(),
                "YES");
    }

    private static void awaitStopAnswer(
            final ExtentManagerTrial trial, final int owner, final List<String> nodes, final String answer) {
        final String request = "{'command':'checkStop','owner':%d,'mode':'CHECK','durationMs':60000,'nodes':%s}"
                .formatted(owner, nodes);
        trial.await(
                "the answer " + answer + " to " + request,
                () -> trial.post(Role.OPERATOR, request)
                        .path("answer")
                        .asString("")
                        .equals(answer));
    }

    @Test
    @Tag("long")
    void shouldContinueAfterAFailover() throws Exception {
        // given
        final Authority authority = new Authority(scratch.resolve("authority"));
        final Authority.Issued memberCertificate = authority.server();
        // A long timeout, so that a slow machine does not cause an election.
        final ClusterSpec cluster = new ClusterSpec(MEMBERS).with("cluster.election-timeout=10s");
        cluster.memberSettings(
                member -> List.of(settings(memberCertificate, authority, cluster.port(member) + TLS_PORT_OFFSET)));
        final Path root = Path.of(data());
        final MemberFleet members = keep(cluster.init(root, MEMBERS).start(root, MEMBERS));
        final Path secrets = Path.of(data(), "member-0", "secrets");
        final Disks disks = new Disks(cluster.endpoints(MEMBERS, ClusterSpec.DATAGRAM_PORT_OFFSET), secrets);
        final VolumesProcess service =
                startService(cluster.endpoints(MEMBERS, TLS_PORT_OFFSET), authority.ca(), secrets);
        service.sendAndAwait("create first 50", "created first");
        final int leader = Cli.run("cluster", "leader", "--json", "--dir", data())
                .json()
                .get("member")
                .intValue();

        // when: the leader dies with requests in flight
        for (int volume = 0; volume < 300; volume++) {
            service.send("create v" + volume + " 2");
        }
        service.awaitOutput("created v10\n");
        members.process(leader).suspend();
        service.send("delete first");
        service.send("create last 30");
        members.process(leader).kill();
        service.awaitOutput("created last");

        // then
        assertThat(service.output()).contains("session lost: ");
        awaitMatchingTotals(service, 630);

        // and: rebuilds work under the new leader
        final int lost = disks.loseOne();
        await(() -> !service.bytesByChunk().containsKey(lost), service::output);
        awaitMatchingTotals(service, 630);
    }

    /**
     * Asserts the number of extents in the service's table, and waits until the server's allocated bytes on each chunk
     * equal the table's.
     */
    private void awaitMatchingTotals(final VolumesProcess service, final int extents) {
        assertThat(service.table().stream()
                        .map(row -> row.extent() + " on " + row.chunk())
                        .distinct())
                .hasSize(extents * REPLICAS);
        await(
                () -> allocatedByChunk().equals(service.bytesByChunk()),
                () -> allocatedByChunk() + " at the server, " + service.bytesByChunk() + " after\n" + service.output());
    }

    private Map<Integer, Long> allocatedByChunk() {
        final Map<Integer, Long> allocated = new TreeMap<>();
        for (final JsonNode chunk : chunks()) {
            allocated.put(
                    chunk.get("chunk").intValue(),
                    chunk.get("capacityAllocated").longValue());
        }
        allocated.values().removeIf(bytes -> bytes == 0);
        return allocated;
    }

    private JsonNode chunks() {
        return Cli.run("chunk", "list", "--json", "--dir", data(), "--timeout", "60")
                .json();
    }

    private String data() {
        return scratch.resolve("data").toString();
    }

    private static String[] settings(final Authority.Issued own, final Authority clientCa, final int tlsPort) {
        return new String[] {
            "server.idle=BACKOFF",
            "tls.endpoint=127.0.0.1:" + tlsPort,
            "tls.certificate=" + own.certificate(),
            "tls.key=" + own.key(),
            "tls.client-ca=" + clientCa.ca()
        };
    }

    private <T extends AutoCloseable> T keep(final T resource) {
        started.add(resource);
        return resource;
    }

    /** Starts the example volume service as extent manager 7. */
    private VolumesProcess startService(final String server, final Path... files) throws IOException {
        final Path table = scratch.resolve("table");
        final Subprocess command = Subprocess.of(build.volumeService().toString(), server, "7", table.toString())
                .arguments(Stream.of(files).map(Path::toString).toArray(String[]::new));
        return keep(new VolumesProcess(command, table, scratch));
    }

    /** Simulated chunks, one per node, with a thread that sends their keepalives. */
    private final class Disks implements AutoCloseable {
        private final List<ChunkClient> clients = new ArrayList<>();
        private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
        private final Thread thread;
        private volatile boolean isClosed;

        Disks(final String server, final Path secrets) {
            for (int node = 1; node <= CHUNKS; node++) {
                clients.add(ChunkClient.asyncConnect(new ChunkClient.Context()
                        .withoutStoredId()
                        .session(new SessionContext()
                                .channel("datagram:" + server)
                                .secretsFile(secrets)
                                .errorHandler(_ -> {})
                                .incarnation(1))
                        .registration(new ChunkRegistration("n" + node, "10.0.0." + node, "z", "r", "", 1, "", 0, 0))
                        .probe(measurement -> measurement.tier(Tier.CAPACITY, 1L << 40, 0, 0, 0))));
            }
            thread = Thread.ofPlatform().start(this::keepAlive);
            keep(this);
            await(
                    () -> chunks().findValuesAsString("health").stream()
                                    .filter("HEALTHY"::equals)
                                    .count()
                            == CHUNKS,
                    () -> chunks().toString());
        }

        /** Reports the first chunk's disk as gone, and returns that chunk's ID. */
        int loseOne() {
            tasks.add(() -> clients.getFirst().diskGone("pulled"));
            return clients.getFirst().chunk();
        }

        private void keepAlive() {
            while (!isClosed) {
                Stream.generate(tasks::poll).takeWhile(task -> task != null).forEach(Runnable::run);
                clients.forEach(ChunkClient::poll);
                LockSupport.parkNanos(PAUSE_NS / 5);
            }
            clients.forEach(ChunkClient::close);
        }

        @Override
        public void close() {
            isClosed = true;
            await(() -> !thread.isAlive(), () -> "the chunks go on");
        }
    }
}
