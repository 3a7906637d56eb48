package io.stowage.system.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Role;
import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.ReleasedProgram;
import io.stowage.system.sdk.ExtentManagerTrial;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the C++ examples of each release against this build's cluster, with their own libraries and with today's. */
@Tag("long")
@Timeout(900)
class ReleasedCppProgramsIT {
    @TempDir
    private static Path scratch;

    @AutoClose
    private static ExtentManagerTrial trial;

    @BeforeAll
    static void startCluster() {
        trial = new ExtentManagerTrial(scratch);
    }

    /** Version 0.1 has no C++ SDK, and 0.2 has none for extent managers. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "V0_1")
    void shouldRunUnchanged(final ReleasedProgram release, @TempDir final Path directory) throws IOException {
        final Path sources = release.sources().resolve("cpp");
        final CppBuild build = new CppBuild(directory);
        build.run("cmake", "-S" + sources, "-Bown", "-DBUILD_TESTING=OFF");
        build.run("cmake", "--build", "own");
        runDaemon(directory.resolve("own/daemon"));
        runDaemon(build.link(sources.resolve("examples/daemon.cpp")));

        if (release != ReleasedProgram.V0_2) {
            final Path prefix = directory.resolve("own-installed");
            build.run("cmake", "--install", "own", "--prefix", prefix.toString());
            for (final Path libraries : List.of(prefix, build.install())) {
                final Path example = Files.createTempDirectory(directory, "example");
                build.run(
                        "cmake",
                        "-S" + sources.resolve("examples/volumes"),
                        "-B" + example,
                        "-DCMAKE_PREFIX_PATH=" + libraries);
                build.run("cmake", "--build", example.toString());
                runManager(example.resolve("volumes"));
            }
        }
    }

    private static void runDaemon(final Path program) throws IOException {
        final int port = FreePorts.inARow(1);
        trial.launch(Subprocess.of(program.toString(), "--ip", "127.0.0.1", "--port", Integer.toString(port))
                .arguments("--server", trial.fleet().datagramChannel().replace("datagram:", ""))
                .arguments(
                        "--secrets",
                        trial.fleet().directory(0).resolve("secrets").toString())
                .arguments("--dir", Files.createTempDirectory(scratch, "disk").toString()));
        trial.await("the daemon's chunk is healthy", () -> healthyChunk(port).isPresent());
        trial.stopManager();

        final int chunk = healthyChunk(port).orElseThrow();
        trial.post(Role.OPERATOR, "{'command':'removeChunk','chunk':" + chunk + "}");
        trial.post(Role.OPERATOR, "{'command':'completeRemoval','chunk':" + chunk + "}");
    }

    private static Optional<Integer> healthyChunk(final int port) {
        return trial.get(Role.OPERATOR, "/v1/chunks")
                .get("rows")
                .valueStream()
                .filter(row -> row.get("port").intValue() == port
                        && row.get("health").stringValue().equals("HEALTHY"))
                .map(row -> row.get("chunk").intValue())
                .findFirst();
    }

    /** Starts the manager twice on one table, and has each process allocate. */
    private static void runManager(final Path program) throws IOException {
        final Subprocess command = Subprocess.of(program.toString(), String.join(",", trial.members()), "7")
                .arguments(
                        program.resolveSibling("table").toString(),
                        trial.ca().toString(),
                        trial.secrets().toString());
        for (final int segments : List.of(30, 60)) {
            final Writer input = trial.launch(command).outputWriter();
            input.write("create disk 10\n");
            input.flush();
            trial.await(
                    "all extents are reported",
                    () -> IntStream.of(trial.segments()).sum() == segments);
        }
        assertThat(trial.get(Role.OPERATOR, "/v1/troubles").get("rows").toString())
                .doesNotContain("TABLE_INCOMPLETE");
        trial.stopManager();
        trial.post(Role.OPERATOR, "{'command':'removeEm','em':7}");
    }
}
