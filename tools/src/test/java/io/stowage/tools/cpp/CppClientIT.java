package io.stowage.tools.cpp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.faults.FreePorts;
import io.stowage.tools.Cli;
import io.stowage.tools.ServerProcess;
import io.stowage.tools.cli.Version;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The example daemon of the C++ client, built here and run against a server and a cluster of this build. */
@Timeout(600)
@Tag("slow")
class CppClientIT {
    private static final Path SOURCES = Path.of("..", "cpp");
    private static final int MEMBERS = 3;
    private static final int PORTS_APART = 10;
    private static final int DATAGRAM_PORT = 5;
    private static final long LIMIT_SECONDS = 120;

    /** The program is built once for all tests. */
    @TempDir
    private static Path built = Path.of("");

    @TempDir
    private Path scratch = Path.of("");

    @Test
    void shouldKeepTheChunkOfADaemonHealthyAlsoWhenTheServerWasStartedAgain() throws Exception {
        // given
        final Path program = build(compiler());
        final String data = scratch.resolve("data").toString();
        final int port = FreePorts.inARow(2);
        Cli.run("init", "--dir", data).text();
        final Path said = scratch.resolve("daemon.log");
        final Process daemon = daemon(program, said, "localhost:" + (port + 1), Path.of(data));
        try {
            final JsonNode before;
            try (ServerProcess server = serve(data, port)) {
                // then
                before = await(data, said, chunk -> true);
                assertThat(before.get("ip").stringValue()).isEqualTo("10.0.0.1");
                assertThat(before.get("port").intValue()).isEqualTo(10_207);
                assertThat(before.get("capacityBytes").longValue()).isPositive();
                server.kill();
            }

            // when: the server is another one
            try (ServerProcess server = serve(data, port)) {
                // then: it hears of the same chunk again
                final long heard = before.get("lastKeepAlive").longValue();
                final JsonNode after =
                        await(data, said, chunk -> chunk.get("lastKeepAlive").longValue() > heard);
                assertThat(after.get("chunk")).isEqualTo(before.get("chunk"));
                assertThat(Files.readString(said)).contains("session lost: ");
                assertThat(server.isAlive()).isTrue();
            }

            // and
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
        final Path program = build(compiler());
        final Path data = scratch.resolve("data");
        final int port = FreePorts.inARow(MEMBERS * PORTS_APART);
        Cli.run("init", "--dir", data.toString(), "--members", endpoints(member -> member + "=", port))
                .text();
        final List<ServerProcess> members = new ArrayList<>();
        final Path said = scratch.resolve("daemon.log");
        final Process daemon =
                daemon(program, said, endpoints(member -> "", port + DATAGRAM_PORT), data.resolve("member-0"));
        try {
            for (int member = 0; member < MEMBERS; member++) {
                members.add(ServerProcess.start(
                        "serve",
                        "--dir",
                        data.resolve("member-" + member).toString(),
                        "-D",
                        "server.idle=BACKOFF",
                        // Nobody may take the leader for dead because the machine is slow.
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

            // then: the next one hears of the same chunk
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

    /** All members with a port of theirs, as in {@code localhost:32505,localhost:32515}. */
    private static String endpoints(final IntFunction<String> prefix, final int port) {
        return IntStream.range(0, MEMBERS)
                .mapToObj(member -> prefix.apply(member) + "localhost:" + (port + PORTS_APART * member))
                .collect(Collectors.joining(","));
    }

    private Process daemon(final Path program, final Path said, final String server, final Path data)
            throws IOException {
        return start(
                said,
                program.toString(),
                "--server",
                server,
                "--secrets",
                data.resolve("secrets").toString(),
                "--dir",
                scratch.toString(),
                "--ip",
                "10.0.0.1",
                "--port",
                "10207");
    }

    private static String compiler() {
        final List<Path> folders = Stream.of(
                        System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(Path::of)
                .toList();
        for (final String name : List.of("g++", "c++")) {
            if (folders.stream().anyMatch(folder -> Files.isExecutable(folder.resolve(name)))) {
                return name;
            }
        }
        return abort("there is neither g++ nor c++ on the PATH: the C++ client was not tested");
    }

    private Path build(final String compiler) throws IOException, InterruptedException {
        final Path program = built.resolve("daemon");
        if (Files.exists(program)) {
            return program;
        }
        final List<String> command = new ArrayList<>(List.of(
                compiler,
                "-std=c++17",
                "-Wall",
                "-Wextra",
                "-Wpedantic",
                "-Wconversion",
                "-isystem",
                SOURCES.resolve("generated").toString(),
                "-I",
                SOURCES.resolve("include").toString(),
                "-o",
                program.toString(),
                SOURCES.resolve("examples").resolve("daemon.cpp").toString()));
        try (Stream<Path> sources = Files.list(SOURCES.resolve("src"))) {
            sources.map(Path::toString).filter(name -> name.endsWith(".cpp")).forEach(command::add);
        }
        Stream.of(System.getenv().getOrDefault("CXXFLAGS", "").split(" "))
                .filter(flag -> !flag.isEmpty())
                .forEach(command::add);
        final Path said = scratch.resolve("compiler.log");
        final int status = start(said, command.toArray(String[]::new)).waitFor();
        assertThat(status).as(() -> text(said)).isZero();
        return program;
    }

    private static Process start(final Path output, final String... command) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    private static ServerProcess serve(final String data, final int port) {
        final ServerProcess server = ServerProcess.start("serve", "--dir", data, "--port", Integer.toString(port));
        server.await("serving cluster ");
        return server;
    }

    /** Asks as an operator until the only chunk is healthy, and more. */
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
