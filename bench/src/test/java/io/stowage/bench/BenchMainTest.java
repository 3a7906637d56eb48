package io.stowage.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchMainTest {
    @Test
    void shouldListTheBenchmarks() {
        final Program program = Program.run("bench");

        assertThat(program.status()).isEqualTo(2);
        assertThat(program.err())
                .isEqualToIgnoringNewLines(
                        "stowage: name a benchmark: peers, micro, load, keeper, replicas, endurance, placement, recover, rebalance, may-stop, table-rebuild, journal, replay, agent, fleet, failover, latency, commands (try 'stowage bench --help')");
    }

    @Test
    void shouldReportAMissingLauncher(@TempDir final Path directory) {
        final Program program = Program.run(
                "bench", "commands", "--launcher", directory.resolve("none").toString());

        assertThat(program.status()).isEqualTo(1);
        assertThat(program.err()).startsWith("stowage: there is no launcher " + directory.resolve("none"));
    }

    @Test
    void shouldBuildTheCommandFirstAndSayWhyItsServerExited(@TempDir final Path directory) throws IOException {
        final Path launcher = Files.writeString(directory.resolve("stowage"), """
                #!/bin/sh
                [ "$STOWAGE_BUILD" = off ] || touch "$0.built"
                [ -e "$0.built" ] || { echo 'no main class' >&2; exit 1; }
                [ "$1" != up ] || { printf 'starting\\nthe disk is full\\n\\n' >&2; exit 1; }
                """);
        assertThat(launcher.toFile().setExecutable(true)).isTrue();

        final Program program = Program.run("bench", "commands", "--launcher", launcher.toString());

        assertThat(program.status()).isEqualTo(1);
        assertThat(program.err()).isEqualToIgnoringNewLines("stowage: the server has exited: the disk is full");
    }

    @Test
    void shouldRefuseAFleetThatIsTooSmallAndLeaveNothingBehind(@TempDir final Path directory) {
        final Program program =
                Program.run("bench", "load", "--quick", "--chunks", "3", "--directory", directory.toString());

        assertThat(program.status()).isEqualTo(1);
        assertThat(directory).isEmptyDirectory();
        assertThat(program.err()).isEqualToIgnoringNewLines("stowage: chunks must be between 20 and 131072, not 3");
    }

    @Test
    void shouldRefuseAnUnknownIdleStrategy() {
        final Program program = Program.run("bench", "load", "--quick", "--idle", "nap");

        assertThat(program.status()).isEqualTo(1);
        assertThat(program.err())
                .isEqualToIgnoringNewLines(
                        "stowage: there is no idle strategy 'nap'; choose backoff, yield, spin, none or sleep");
    }

    @Test
    void shouldRefuseAMeasurementWithoutTime() {
        final Program program = Program.run("bench", "load", "--seconds", "0");

        assertThat(program.status()).isEqualTo(1);
        assertThat(program.err()).isEqualToIgnoringNewLines("stowage: seconds must be between 1 and 3600, not 0");
    }

    @Test
    void shouldRefuseAClusterThatHasNoMajority() {
        final Program program = Program.run("bench", "failover", "--members", "2");

        assertThat(program.status()).isEqualTo(1);
        assertThat(program.err()).isEqualToIgnoringNewLines("stowage: a cluster has 3 or 5 members, not 2");
    }

    @Test
    void shouldSayWhenNoBenchmarkHasThatName() {
        final Program program = Program.run("bench", "micro", "--quick", "--include", "NoSuchBenchmark");

        assertThat(program.status()).isEqualTo(1);
        assertThat(program.err())
                .isEqualToIgnoringNewLines("stowage: no benchmark matches 'NoSuchBenchmark'; run all to see them");
    }
}
