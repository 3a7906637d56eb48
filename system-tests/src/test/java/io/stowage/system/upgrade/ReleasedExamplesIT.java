package io.stowage.system.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Role;
import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import io.stowage.system.blockstore.NbdClient;
import io.stowage.system.cpp.CppBuild;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ReleasedProgram;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.packages.TutorialProject;
import io.stowage.system.sdk.ExtentManagerTrial;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Random;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the last release's tutorial and examples, after the upgrade steps, with this build's SDKs and servers. */
@Tag("long")
@Timeout(900)
class ReleasedExamplesIT {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    @TempDir
    private Path scratch;

    private ReleasedManual manual;

    @BeforeEach
    void applyTheUpgradeSteps() throws IOException {
        manual = ReleasedManual.upgradedIn(scratch.resolve("manual"));
    }

    /** Without the upgrade steps, which replace its storage: only its test needs that. */
    @Test
    void shouldRunTheTutorial() throws Exception {
        final Path released = scratch.resolve("released");
        ReleasedProgram.extract(released, "docs/coding/tutorial.md");
        final Path project = scratch.resolve("project");
        try (TutorialProject tutorial = new TutorialProject(released.resolve("docs/coding/tutorial.md"), project)) {
            ReleasedManual.compile(project.resolve("src/main"), project.resolve("target/classes"));
            copyTheSdkInto(project.resolve("target/dependency"));

            tutorial.run(writeLauncher().toString());
        }
    }

    @Test
    void shouldRunGettingStartedAndTheSmallExamples() throws IOException {
        final Program examples =
                ReleasedManual.compile(manual.file("examples/src/main/java"), scratch.resolve("classes"));
        final int port = FreePorts.inARow(3) + 1;
        final String channel = "aeron:udp?endpoint=localhost:" + port;
        final Path data = scratch.resolve("data");
        try (ServerProcess up = ServerProcess.start(
                "up",
                "--dir=" + data,
                "--port=" + port,
                "--no-view",
                "--data-ip=127.0.0.1",
                "--chunk-dir=" + scratch.resolve("a"),
                "--chunk-dir=" + scratch.resolve("b"),
                "--chunk-dir=" + scratch.resolve("c"))) {
            up.await("stowage alloc");
            runCommandsOf("Allocate space", data);

            runToEnd(examples, "FirstProgram", "chunks [", channel);
            runToEnd(examples, "LowLevelProgram", "OK [[", channel);
            runToEnd(examples, "JournalFollower", "ReserveForAllocation", data.toString());
            final String disk = Files.createDirectory(scratch.resolve("d")).toString();
            final String table = scratch.resolve("table").toString();
            try (ServerProcess daemon = start(
                            examples, "ChunkDaemon", "datagram:localhost:" + (port + 1), disk, "127.0.0.2", "9000");
                    ServerProcess manager = start(examples, "ExtentManager", channel, "7", table, "5")) {
                daemon.await(" is HEALTHY");
                manager.await("has 5");
            }
        }
    }

    @Test
    void shouldRunTheBlockStore() throws IOException {
        final Path classes = scratch.resolve("classes");
        ReleasedManual.compile(manual.file("examples/src/main/java"), classes);
        // The example's script expects a built checkout around it.
        final Path jar = copyTheSdkInto(manual.file("examples/target/lib")).resolve("examples.jar");
        ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "-cf", jar.toString(), "-C", classes.toString(), ".");
        Files.createSymbolicLink(manual.file(".mvn"), ROOT.resolve(".mvn"));
        Files.createSymbolicLink(manual.file("tools"), ROOT.resolve("tools"));
        writeLauncher();
        final int port = FreePorts.inARow(20) + 1;
        final byte[] data = new byte[1 << 20];
        new Random(1).nextBytes(data);

        try (ServerProcess script = ServerProcess.start(
                Subprocess.of(manual.file("examples/blockstore").toString(), scratch + "/store")
                        .environment("STOWAGE_BUILD", "off")
                        .environment("BLOCKSTORE_PORT", Integer.toString(port)))) {
            try {
                script.await("is a thin volume");
                try (NbdClient volume = new NbdClient(port, "disk")) {
                    volume.write(0, data);
                    assertThat(volume.read(0, data.length)).isEqualTo(data);
                }
            } finally {
                // Only SIGTERM lets the script end its parts.
                script.stop();
            }
        }
    }

    @Test
    void shouldRunThePythonExample() {
        Subprocess.assumeInstalled("python3");
        try (ExtentManagerTrial trial = new ExtentManagerTrial(scratch)) {
            trial.run(Subprocess.of(
                    "python3",
                    manual.file("examples/src/main/python/extent_manager.py").toString(),
                    "--members=" + String.join(",", trial.members()),
                    "--ca=" + trial.ca(),
                    "--secrets=" + trial.secrets(),
                    "--em=7",
                    "--data=" + scratch.resolve("data"),
                    "--extents=" + ExtentManagerTrial.EXTENTS));
        }
    }

    @Test
    void shouldRunTheCppExamples() throws IOException {
        final CppBuild build = new CppBuild(scratch).make("daemon", "stowage_extent_manager");
        // The daemon has no project of its own, so it joins that of the volume service.
        Files.writeString(
                manual.file("cpp/examples/volumes/CMakeLists.txt"),
                "add_executable(daemon ../daemon.cpp)\ntarget_link_libraries(daemon PRIVATE Stowage::tls)\n",
                StandardOpenOption.APPEND);
        build.run(
                "cmake",
                "-S" + manual.file("cpp/examples/volumes"),
                "-Bbuild",
                "-DCMAKE_PREFIX_PATH=" + build.install());
        build.run("cmake", "--build", "build");
        final Path commands =
                Files.writeString(scratch.resolve("commands"), "create disk " + ExtentManagerTrial.EXTENTS + '\n');

        try (ExtentManagerTrial trial = new ExtentManagerTrial(scratch)) {
            // The service ends with its input, which tail keeps open.
            trial.run(Subprocess.of("bash", "-c", "exec \"$@\" < <(tail -f --pid $$ \"$0\")", commands.toString())
                    .arguments(scratch + "/build/volumes", String.join(",", trial.members()), "7")
                    .arguments(
                            scratch + "/table",
                            trial.ca().toString(),
                            trial.secrets().toString()));
            runCppDaemon(trial);
        }
    }

    private void runCppDaemon(final ExtentManagerTrial trial) throws IOException {
        final int port = FreePorts.inARow(1);
        trial.launch(Subprocess.of(scratch + "/build/daemon", "--ip", "127.0.0.1", "--port", Integer.toString(port))
                .arguments("--server", trial.fleet().datagramChannel().replace("datagram:", ""))
                .arguments(
                        "--secrets",
                        trial.fleet().directory(0).resolve("secrets").toString())
                .arguments(
                        "--dir", Files.createDirectory(scratch.resolve("disk")).toString()));
        trial.await(
                "the daemon's chunk is healthy",
                () -> trial.get(Role.OPERATOR, "/v1/chunks")
                        .get("rows")
                        .valueStream()
                        .anyMatch(row -> row.get("port").intValue() == port
                                && row.get("health").stringValue().equals("HEALTHY")));
    }

    /** Runs the command lines in a section of the page "Getting started". */
    private void runCommandsOf(final String heading, final Path data) throws IOException {
        final String section = Files.readString(manual.file("docs/start.md"))
                .split("## " + heading, -1)[1]
                .split("\n## ", -1)[0];
        assertThat(ManualCommandLines.in(section)).hasSizeGreaterThan(3).allSatisfy(line -> {
            final Cli.Result result = Cli.run(
                    Stream.concat(line.stream(), Stream.of("--dir=" + data)).toArray(String[]::new));
            assertThat(result.status()).as(result.err()).isZero();
        });
    }

    private static void runToEnd(
            final Program examples, final String name, final String expected, final String argument) {
        try (ServerProcess example = start(examples, name, argument)) {
            example.await(expected);
            example.awaitSuccess();
        }
    }

    private static ServerProcess start(final Program examples, final String name, final String... arguments) {
        return ServerProcess.start(List.of(), List.of(), examples, "io.stowage.examples." + name, arguments);
    }

    /** Gives a directory the libraries that this build's examples run with, and returns it. */
    private static Path copyTheSdkInto(final Path directory) throws IOException {
        Files.createDirectories(directory);
        for (final Path jar : ReleasedManual.find(ROOT.resolve("examples/target/lib"), ".jar")) {
            if (!jar.getFileName().toString().startsWith("stowage-examples-")) {
                Files.copy(jar, directory.resolve(jar.getFileName()));
            }
        }
        return directory;
    }

    /** Puts a launcher of this build where the manual expects it. It must not rebuild the code under test. */
    private Path writeLauncher() throws IOException {
        final Path launcher = Files.writeString(
                manual.file("stowage"),
                "#!/bin/sh\nSTOWAGE_BUILD=off STOWAGE_CACHE=off exec '" + ROOT + "/stowage' \"$@\"\n");
        return Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
    }
}
