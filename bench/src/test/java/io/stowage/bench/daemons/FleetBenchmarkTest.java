package io.stowage.bench.daemons;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a small fleet over TLS, with a launcher that records how it is called. */
@Tag("long")
class FleetBenchmarkTest {
    @Test
    void shouldBuildTheCommandBeforeTheMembersStartAndNothingWhileItMeasures(@TempDir final Path directory)
            throws IOException {
        final Path launcher = Files.writeString(directory.resolve("stowage"), """
                #!/bin/sh
                members=none
                [ -z "$(ls "${0%/*}/runs")" ] || members=started
                echo "$1 members=$members build=${STOWAGE_BUILD:-on} cache=${STOWAGE_CACHE:-on}" >>"$0.calls"
                """);
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        final Path runs = Files.createDirectory(directory.resolve("runs"));

        final FleetReport report = FleetBenchmark.run(
                new FleetOptions(100, 0, 0, false, true, 3, 0, runs),
                launcher,
                new PrintStream(OutputStream.nullOutputStream()));

        assertThat(report.scale()).isNotNull();
        assertThat(Files.readAllLines(directory.resolve("stowage.calls")))
                .satisfiesExactly(
                        build -> assertThat(build).startsWith("--version members=none"),
                        timed -> assertThat(timed).isEqualTo("status members=started build=off cache=off"));
    }
}
