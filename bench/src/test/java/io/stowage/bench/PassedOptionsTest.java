package io.stowage.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class PassedOptionsTest {
    @Test
    void shouldTakeSystemPropertiesAsMemberOptions() {
        final CommandLine.ParseResult peers = BenchMain.commandLine()
                .parseArgs("bench", "peers", "--member-option", "-Da=1", "--member-option=-Db=2", "-Dc=3")
                .subcommand()
                .subcommand();

        assertThat(peers.matchedOption("--member-option").stringValues()).containsExactly("-Da=1", "-Db=2");
        assertThat(peers.matchedOption("-D").stringValues()).containsExactly("c=3");
    }

    @ParameterizedTest
    @CsvSource({"-nonsense, 1, JMH does not accept", "-bm, thrpt, nanoseconds", "-tu, ms, nanoseconds"})
    void shouldRefuseJmhOptionsThatItCannotReport(final String option, final String value, final String message) {
        final Program program = Program.run("bench", "micro", "--", option, value);

        assertThat(program.status()).isNotZero();
        assertThat(program.err()).contains(message);
    }

    @Test
    @Tag("slow")
    void shouldPassOptionsToJmh(@TempDir final Path directory) {
        final Path results = directory.resolve("results.json");

        final Program program = Program.run(
                "bench",
                "micro",
                "--quick",
                "--",
                "FrameCopyBenchmark.copy",
                "-i",
                "2",
                "-prof",
                "gc",
                "-prof",
                "comp",
                "-rf",
                "json",
                "-rff",
                results.toString());

        assertThat(program.status()).as(program.err()).isZero();
        assertThat(results)
                .content()
                .contains("compiler.time.total", "\"measurementIterations\" : 2")
                .doesNotContain("ReserveBenchmark");
    }
}
