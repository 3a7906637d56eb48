package io.stowage.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.examples.FirstProgram;
import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import io.stowage.server.driver.MediaContext;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Stowage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the owner of {@code up} needs no further step, and that another user of the machine gets nothing. */
@Tag("slow")
@Timeout(600)
class SecondUserIT {
    private static final List<String> NOBODY = List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups");

    @TempDir
    private Path scratch;

    @Test
    void shouldAdmitOnlyTheOwner() throws IOException {
        Subprocess.assumeInstalled("setpriv", "curl");
        assumeTrue(asNobody("true").status() == 0, "needs root");
        final Program shared = readableCopy();
        // As mkdir leaves it.
        final Path data = Files.createDirectory(scratch.resolve("data"));
        Subprocess.of("chmod", "-R", "a+rX", scratch.toString()).runChecked();
        final int port = FreePorts.inARow(6) + 1;
        final String server = "localhost:" + port;
        final String channel = "aeron:udp?endpoint=" + server;

        try (ServerProcess up = ServerProcess.start(
                "up",
                "--dir=" + data,
                "--port=" + port,
                "--first-port=" + (port + 2),
                "--data-ip=127.0.0.1",
                "--no-view",
                "--chunk-dir=" + data.resolve("a"),
                "--chunk-dir=" + data.resolve("b"),
                "--chunk-dir=" + data.resolve("c"))) {
            final String console = up.await("Console in a browser:").replaceFirst(".* ", "");

            try (ServerProcess first = ServerProcess.start(Program.current(), FirstProgram.class, channel)) {
                first.await("chunks [");
            }
            assertThat(curl(console + "console/status.json").runChecked()).contains("\"chunks\"");

            assertRefused(shared, FirstProgram.class, channel);
            assertRefused(shared, Stowage.class, "pool", "create", "mine", "--connect=" + server, "--timeout=60");
            final String admin = "http://" + server;
            for (final String path : List.of("/", "/console/status.json", "/console/overview.json", "/metrics")) {
                assertThat(asNobody("curl", "-si", "--noproxy", "*", admin + path)
                                .out())
                        .as(path)
                        .startsWith("HTTP/1.1 401");
            }
            assertThat(asNobody("curl", "-s", "--noproxy", "*", admin + "/readyz")
                            .out())
                    .isEqualTo("ready\n");
            final List<String> files =
                    new ArrayList<>(List.of(data.toString(), MediaContext.defaultAeronDirectoryName(data)));
            files.addAll(Subprocess.of("grep", "-ls", data.toString(), "-r", "/dev/shm", "--include=stowage-server-*")
                    .run()
                    .out()
                    .lines()
                    .toList());
            assertThat(files).hasSize(3);
            for (final String file : files) {
                assertThat(Path.of(file)).exists();
                assertThat(asNobody("test", "-r", file, "-o", "-w", file, "-o", "-x", file)
                                .status())
                        .as(file)
                        .isOne();
            }
            up.stop();
            assertThat(Path.of(files.getLast())).doesNotExist();
            assertThat(Files.readString(data.resolve("stowage.log")))
                    .doesNotContain(console.replaceAll(".*:(\\w+)@.*", "$1"));
        }
    }

    private static void assertRefused(final Program program, final Class<?> main, final String... args) {
        // That user cannot write a class archive, and the attempt would change the exit status.
        final List<String> options = List.of("-XX:-AutoCreateSharedArchive");
        try (ServerProcess client = ServerProcess.start(NOBODY, options, program, main.getName(), args)) {
            assertThat(client.awaitExit()).isOne();
            assertThat(client.output()).anyMatch(line -> line.contains("the server refused the session"));
        }
    }

    /** Copies this build, because its libraries are usually in a private home directory. */
    private Program readableCopy() throws IOException {
        final Program current = Program.current();
        final Path tools = scratch.resolve("tools");
        final Path options = Path.of("src/main/launcher/jvm.options");
        Files.createDirectories(tools.resolve(options).getParent());
        Files.copy(current.tools().resolve(options), tools.resolve(options));
        final List<String> present = current.classPath().stream()
                .map(entry -> Path.of(entry).toAbsolutePath().normalize())
                .filter(Files::exists)
                .map(Path::toString)
                .distinct()
                .toList();
        Subprocess.of("cp", "-rL", "--parents", "-t", tools.toString())
                .arguments(present.toArray(String[]::new))
                .runChecked();
        return new Program(tools, present.stream().map(entry -> tools + entry).toList(), List.of());
    }

    private static Subprocess curl(final String url) {
        return Subprocess.of("curl", "-sf", "--noproxy", "*", url);
    }

    private static Subprocess.Result asNobody(final String... command) throws IOException {
        return Subprocess.of(NOBODY).arguments(command).run();
    }
}
