package io.stowage.system.cpp;

import static io.stowage.system.fixture.MemberFleet.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the production checklist with three members, four C++ storage daemons and a C++ extent manager. They then run
 * through a failover, a renewal of the certificates and a rotation of the CA without a restart.
 */
@Timeout(1200)
@Tag("long")
class CppChecklistIT {
    private static final int NODES = 4;
    private static final int CHUNKS_PER_NODE = 2;
    private static final String MANAGER = "volumes";
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(180);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(300);

    private final int firstChunkPort = FreePorts.inARow(CHUNKS_PER_NODE);
    private final Map<String, Process> programs = new TreeMap<>();

    /** The key of each named client's current certificate. */
    private final Map<String, String> keys = new HashMap<>();

    private Path scratch;
    private CppBuild build;
    private MemberFleet fleet;

    @BeforeEach
    void buildAndStartMembers(@TempDir final Path directory) throws IOException {
        Subprocess.assumeInstalled("curl");
        scratch = directory;
        build = new CppBuild(directory).make("daemon", "stowage_extent_manager");
        build.volumeService();
        fleet = MemberFleet.secure(Program.current(), directory.resolve("files"), "cluster.election-timeout=5s");
    }

    @AfterEach
    void stop() {
        programs.values().forEach(program -> program.destroyForcibly().onExit().join());
        CloseHelper.close(fleet);
    }

    @Test
    void shouldKeepCppClientsWorkingThroughTheChecklistAFailoverAndRotations() throws IOException {
        issueClients(fleet.root());
        awaitCommand("client revocations", _ -> true);
        moveDaemonsFromTheSharedSecretToNamedCertificates();
        startManager();
        assertClientsWork("first");

        // The new leader has not seen the shared secret in use, which saves waiting for two minutes.
        final int killed = killLeader();
        assertClientsWork("after-failover");
        assertThat(command("client revoke --shared").text()).doesNotContain("recently connected");
        assertClientsWork("after-revocation");
        fleet.start(killed);
        checkTheRestOfTheChecklist();

        renewCertificates();
        assertClientsWork("after-renewal");
        rotateCa();
        assertClientsWork("after-rotation");
        awaitCommand("health --check", _ -> true);

        checkTheMessagesOfRefusedDaemons();
    }

    private void moveDaemonsFromTheSharedSecretToNamedCertificates() throws IOException {
        startDaemon(1, datagramOptions());
        startDaemon(2, "--server", listeners(), "--tls-ca", client("agent") + "/ca.crt", "--secrets", agentSecrets());
        startDaemon(3, "--tls-dir", client("agent"));
        startDaemon(4, "--tls-dir", client("node4"));
        awaitKeepAlives();

        final Cli.Result refused = command("client revoke --shared");
        assertThat(refused.errorLine(ExitCode.FAILED))
                .contains(
                        "CHUNK at 127.0.0.1 (address of node node1, role secret)",
                        "certificate 'Stowage agent'",
                        "to TLS")
                .doesNotContain("node4");
        assertThat(refused.out()).contains("--role agent --node 127.0.0.1", "Stowage::tls");

        for (int node = 1; node <= 3; node++) {
            startDaemon(node, "--tls-dir", client("node" + node));
        }
    }

    private void checkTheRestOfTheChecklist() {
        awaitCommand("health --check", _ -> true);
        awaitCommand(
                "status --verbose",
                status -> Stream.of("encryption between them is on", "any 2 nodes", "free space suffices for 1 rack")
                        .allMatch(status.out()::contains));
        assertThat(command("topology show").text()).contains("rack1", "rack2", "rack3", "rack4");
        assertThat(command("config show").text()).containsPattern("MIN_SPREAD +NODE");
        final Cli.Result backup = command("cluster backup --once --to " + scratch.resolve("backup"));
        assertThat(backup.status()).as(backup.err()).isZero();
        assertThat(IntStream.range(0, MEMBERS).mapToObj(member -> scrape(member, Path.of(client("prometheus")))))
                .allMatch(metrics -> metrics.status() == 0)
                .anyMatch(metrics -> metrics.out().contains("stowage_member_disk_free_bytes"));
    }

    private void renewCertificates() {
        final long renewedAfterMs = System.currentTimeMillis() + TimeUnit.DAYS.toMillis(999);
        Cli.run(
                        "init",
                        "--renew-certificates",
                        "--days",
                        "1000",
                        "--dir",
                        fleet.root().toString())
                .text();
        for (final ServerProcess member : fleet.processes()) {
            member.await("the TLS files have changed and were reloaded");
        }
        transferLeadership();
        awaitCommand(
                "client list --json",
                clients -> clients.json()
                        .valueStream()
                        .filter(row -> row.get("expiryMs").longValue() > renewedAfterMs)
                        .map(row -> row.get("name").stringValue())
                        .toList()
                        .containsAll(programs.keySet()));
    }

    /** Follows the manual's steps. Open connections outlive them, so the leader is killed at the end. */
    private void rotateCa() throws IOException {
        final Path next = scratch.resolve("next");
        Cli.run("init", "--tls", "--members", fleet.memberList(MEMBERS), "--dir", next.toString())
                .text();
        issueClients(next);
        final List<String> holders = Stream.concat(
                        IntStream.range(0, MEMBERS).mapToObj(member -> "member-" + member),
                        keys.keySet().stream().map(name -> "clients/" + name))
                .toList();
        final Path newCa = next.resolve("ca/ca.crt");
        final Path bothCas = Files.writeString(
                scratch.resolve("both.crt"), text(newCa) + text(fleet.root().resolve("ca/ca.crt")));

        for (final String holder : holders) {
            install(bothCas, holder, "ca.crt");
        }
        for (final String holder : holders) {
            final String stem = holder.startsWith("member-") ? "tls" : "client";
            for (final String name : List.of(stem + ".key", stem + ".crt")) {
                install(next.resolve(holder).resolve(name), holder, name);
            }
        }
        // This client trusts only the new CA, and has a certificate from it.
        IntStream.range(0, MEMBERS)
                .forEach(member -> await(
                        () -> scrape(member, next.resolve("clients/prometheus")).status() == 0, fleet::outputSoFar));
        for (final String holder : holders) {
            install(newCa, holder, "ca.crt");
        }
        fleet.start(killLeader());
    }

    private void checkTheMessagesOfRefusedDaemons() throws IOException {
        assertThat(command("client revoke node4").text()).contains("certificate 'node4'", "client issue NEW-NAME");
        assertStops("node4", "the certificate of 'node4' is revoked");

        startDaemon(4, datagramOptions());
        assertStops("node4", "datagrams cannot carry a certificate");
        startDaemon(4, "--tls-dir", client("node3"));
        assertStops("node4", "the certificate is not for node 127.0.0.4");
        startDaemon(4, "--tls-dir", client(MANAGER));
        assertStops("node4", "no certificate for its role");

        command("client reinstate node4").text();
        startDaemon(4, "--tls-dir", client("node4"));
        assertClientsWork("last");
    }

    /** Checks that every program is connected with its current key, that all chunks are alive, and that allocation works. */
    private void assertClientsWork(final String volume) throws IOException {
        final List<String> wanted = programs.keySet().stream().map(keys::get).toList();
        awaitCommand(
                "client list --json",
                clients -> clients.json().findValuesAsString("key").containsAll(wanted));
        awaitKeepAlives();
        final long running =
                fleet.processes().stream().filter(ServerProcess::isAlive).count();
        IntStream.rangeClosed(1, NODES)
                .forEach(node -> await(
                        () -> tcpSockets(program("node" + node)) == running,
                        () -> "the chunks of node " + node + " do not share one connection to each member"));

        program(MANAGER).getOutputStream().write(("create " + volume + " 1\n").getBytes(StandardCharsets.US_ASCII));
        program(MANAGER).getOutputStream().flush();
        await(() -> text(log(MANAGER)).contains("created " + volume), () -> volume + " was not created");
        assertThat(programs.values()).allMatch(Process::isAlive);
    }

    /** A restarted daemon must keep its chunks' IDs, so their number never grows. */
    private void awaitKeepAlives() {
        final long before = awaitCommand("chunk list --json", _ -> true)
                .json()
                .valueStream()
                .mapToLong(chunk -> chunk.get("lastKeepAlive").longValue())
                .max()
                .orElse(0);
        awaitCommand(
                "chunk list --json",
                chunks -> chunks.json().size() == NODES * CHUNKS_PER_NODE
                        && chunks.json()
                                .valueStream()
                                .allMatch(chunk ->
                                        chunk.get("health").stringValue().equals("HEALTHY")
                                                && chunk.get("lastKeepAlive").longValue() > before));
    }

    private void assertStops(final String name, final String message) {
        await(() -> !program(name).isAlive(), () -> name + " is still running");
        assertThat(program(name).exitValue()).isOne();
        assertThat(text(log(name))).containsPattern("stopped: .*" + message);
    }

    private int killLeader() {
        final int leader = awaitCommand("cluster leader --json", _ -> true)
                .json()
                .get("member")
                .intValue();
        fleet.process(leader).kill();
        return leader;
    }

    private void transferLeadership() {
        final Cli.Result transfer = command("cluster transfer-leader");
        assertThat(transfer.status()).as(transfer.err()).isZero();
    }

    private void issueClients(final Path root) {
        issue(root, "ada", "operator");
        issue(root, "prometheus", "read-only");
        issue(root, MANAGER, "extent-manager --em 7");
        for (int node = 1; node <= NODES; node++) {
            issue(root, "node" + node, "agent --node 127.0.0." + node);
        }
    }

    private void issue(final Path root, final String name, final String role) {
        keys.put(
                name,
                Cli.run(("client issue " + name + " --json --role " + role + " --dir " + root).split(" "))
                        .json()
                        .get("key")
                        .stringValue());
    }

    private void install(final Path source, final String holder, final String name) throws IOException {
        final Path copy = Files.copy(source, scratch.resolve("copy"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.move(copy, fleet.root().resolve(holder).resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    private void startDaemon(final int node, final String... connection) throws IOException {
        final String name = "node" + node;
        final List<String> command =
                new ArrayList<>(List.of(build.program("daemon").toString()));
        command.addAll(List.of(connection));
        command.addAll(List.of("--node", name, "--rack", "rack" + node));
        command.addAll(List.of("--ip", "127.0.0." + node, "--port", Integer.toString(firstChunkPort)));
        for (int disk = 0; disk < CHUNKS_PER_NODE; disk++) {
            command.add(disk == 0 ? "--dir" : "--extra-dir");
            command.add(Files.createDirectories(scratch.resolve(name + "-disk" + disk))
                    .toString());
        }
        start(name, command);
    }

    private void startManager() throws IOException {
        final String files = client(MANAGER);
        start(
                MANAGER,
                List.of(
                        build.volumeService().toString(),
                        listeners(),
                        "7",
                        scratch.resolve("table").toString(),
                        files + "/ca.crt",
                        files + "/client.crt",
                        files + "/client.key"));
    }

    /** Starts a program, in place of any earlier one with that name. */
    private void start(final String name, final List<String> command) throws IOException {
        if (programs.containsKey(name)) {
            program(name).destroyForcibly().onExit().join();
        }
        programs.put(name, Subprocess.of(command).outputTo(log(name)).start());
    }

    private Process program(final String name) {
        return Objects.requireNonNull(programs.get(name));
    }

    private Path log(final String name) {
        return scratch.resolve(name + ".log");
    }

    private String client(final String name) {
        return fleet.root().resolve("clients").resolve(name).toString();
    }

    private String agentSecrets() {
        return client("agent") + "/secrets";
    }

    private String[] datagramOptions() {
        return new String[] {"--server", fleet.datagramChannel().replace("datagram:", ""), "--secrets", agentSecrets()};
    }

    private String listeners() {
        return IntStream.range(0, MEMBERS)
                .mapToObj(member -> "localhost:" + fleet.tlsPort(member))
                .collect(Collectors.joining(","));
    }

    private Subprocess.Result scrape(final int member, final Path client) {
        try {
            return Subprocess.of("curl", "--silent", "--show-error", "--fail", "--noproxy", "localhost")
                    .arguments("--cacert", "ca.crt", "--cert", "client.crt", "--key", "client.key")
                    .arguments("https://localhost:" + fleet.tlsPort(member) + "/metrics")
                    .in(client)
                    .run();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a command as a named operator. The fleet's own commands would use the shared secret. */
    private Cli.Result command(final String line) {
        return Cli.run((line + " --timeout 60 --dir " + client("ada")).split(" "));
    }

    /** Polls a query until it exits with 0 and its output satisfies the condition. */
    private Cli.Result awaitCommand(final String line, final Predicate<Cli.Result> condition) {
        final List<Cli.Result> results = new ArrayList<>();
        await(
                () -> {
                    results.add(command(line));
                    return results.getLast().status() == 0 && condition.test(results.getLast());
                },
                () -> line + ": " + results.getLast());
        return results.getLast();
    }

    private void await(final BooleanSupplier condition, final Supplier<String> failure) {
        final long deadlineNs = System.nanoTime() + LIMIT_NS;
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - deadlineNs)
                    .as(() -> failure.get() + logs())
                    .isNegative();
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private String logs() {
        return programs.keySet().stream()
                .map(name -> '\n' + name + ":\n" + text(log(name)))
                .collect(Collectors.joining());
    }

    /** Counts the descriptors of a process that are in the kernel's tables of TCP sockets. Returns -1 if one closed meanwhile. */
    private static long tcpSockets(final Process process) {
        final Path proc = Path.of("/proc", Long.toString(process.pid()));
        final int inodeColumn = 9;
        final Set<String> sockets = Stream.of(proc.resolve("net/tcp"), proc.resolve("net/tcp6"))
                .filter(Files::exists)
                .flatMap(table -> text(table).lines())
                .map(line -> "socket:[" + line.strip().split(" +", -1)[inodeColumn] + ']')
                .collect(Collectors.toSet());
        try (Stream<Path> descriptors = Files.list(proc.resolve("fd"))) {
            long count = 0;
            for (final Path descriptor : descriptors.toList()) {
                count += sockets.contains(Files.readSymbolicLink(descriptor).toString()) ? 1 : 0;
            }
            return count;
        } catch (final IOException closed) {
            return -1;
        }
    }

    private static String text(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
