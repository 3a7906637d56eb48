package io.stowage.system.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Builds the manual's first extent manager in C++ from the files on its page, and runs it against {@code stowage up}. */
@Tag("long")
@Timeout(900)
class CppManualIT {
    private static final Path PAGE = Path.of("../docs/coding/cpp-extent-manager.md");
    private static final Pattern FILE = Pattern.compile("(?ms)^`([\\w.]+)`:\n\n```\\w+\n(.*?)^```$");

    /** The first TCP port of a block is its lock. */
    private final String listener = "localhost:" + (FreePorts.inARow(2) + 1);

    @TempDir
    private Path scratch;

    @Test
    void shouldKeepItsTableAcrossRunsAndRefuseAStartWithoutIt() throws IOException {
        buildManager();
        final String data = "--dir=" + scratch.resolve("data");
        Cli.run("init", "--tls", data).text();

        try (ServerProcess server = up(data)) {
            server.await("stowage alloc");
            manager("allocate", "1").runChecked();
            assertThat(manager("allocate", "2").runChecked()).contains("extent 1 on chunks", "extent 2 on chunks");
            assertThat(manager("release", "1").runChecked()).matches("extent 2 on chunks [1-3] [1-3] [1-3]\\s*");

            assertThat(Cli.parse(Cli.run("chunk", "space", "--json", "--connect=tls:" + listener, data)
                                    .text())
                            .findValuesAsString("segments"))
                    .containsExactly("1", "1", "1");

            Files.delete(scratch.resolve("table"));
            final Subprocess.Result refused = manager("allocate", "3").run();
            assertThat(refused.out()).contains("is empty");
            assertThat(refused.status()).isEqualTo(1);
        }
    }

    private void buildManager() throws IOException {
        final Matcher file = FILE.matcher(Files.readString(PAGE));
        while (file.find()) {
            Files.writeString(scratch.resolve(file.group(1)), file.group(2).replace("localhost:5709", listener));
        }
        final CppBuild build = new CppBuild(scratch).make("daemon", "stowage_extent_manager");
        build.run("cmake", "-S.", "-Bbuild", "-DCMAKE_PREFIX_PATH=" + build.install());
        build.run("cmake", "--build", "build");
    }

    private ServerProcess up(final String data) {
        return ServerProcess.start(
                "up",
                data,
                "--port=0",
                "-Dtls.endpoint=" + listener,
                "--no-view",
                "--data-ip=127.0.0.1",
                "--chunk-dir=" + scratch.resolve("a"),
                "--chunk-dir=" + scratch.resolve("b"),
                "--chunk-dir=" + scratch.resolve("c"));
    }

    private Subprocess manager(final String command, final String extent) {
        return Subprocess.of(
                        scratch.resolve("build/manager").toString(), "data/clients/extent-manager", command, extent)
                .in(scratch);
    }
}
