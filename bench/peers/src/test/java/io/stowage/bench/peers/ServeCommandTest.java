package io.stowage.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

@Timeout(180)
final class ServeCommandTest {
    @TempDir
    private Path directory = Path.of("");

    /** Uses a separate process, as the benchmark does, because Ozone's metrics can be registered only once per JVM. */
    @Test
    void shouldAnswerEachLineAndEndWithItsInput() throws IOException, InterruptedException {
        final Path errors = directory.resolve("errors");
        final Process process = new ProcessBuilder(
                        "unshare",
                        "-rn",
                        "sh",
                        "-c",
                        "ip link set lo up && exec \"$@\"",
                        "sh",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        PeerMain.class.getName(),
                        "serve",
                        "--peer=ozone-scm",
                        "--cluster=" + PeerMainTest.clusterFile(directory),
                        "--directory=" + directory.resolve("log"))
                .redirectInput(Files.writeString(directory.resolve("turns"), "1 1 0\n8 500 0\n")
                        .toFile())
                .redirectOutput(directory.resolve("answers").toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            final int status = process.waitFor();
            assertThat(status).as(Files.readString(errors)).isZero();
        } finally {
            process.destroyForcibly();
        }

        final List<ServiceTurn> turns = Files.readAllLines(directory.resolve("answers")).stream()
                .map(line -> new JsonMapper().readValue(line, ServiceTurn.class))
                .toList();
        assertThat(turns).extracting(ServiceTurn::extents).containsExactly(1L, 4_000L);
        assertThat(turns.getLast().syncs())
                .as("it logs ids by the thousand, and no blocks: the benchmark calls it not durable")
                .isBetween(4L, 20L);
    }

    @Test
    void shouldNotFormatAnExistingDirectory() {
        final StringWriter output = new StringWriter();
        final PrintWriter both = new PrintWriter(output, true);

        assertThat(PeerMain.run(
                        both, both, "serve", "--peer=hdfs-namenode", "--cluster=none", "--directory=" + directory))
                .isOne();
        assertThat(output.toString()).contains("exists; choose a new directory");
    }
}
