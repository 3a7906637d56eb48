package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code stowage serve --config-dir}. */
@Timeout(120)
class ConfigurationDirectoryTest {
    @TempDir
    private Path scratch;

    @Test
    void shouldServeWithFilesFromElsewhereAndFollowThemWhenTheyMove() throws IOException {
        final String cluster = init("etc");
        assertThat(serve("etc").text()).startsWith("serving cluster " + cluster);

        Files.move(scratch.resolve("etc"), scratch.resolve("moved"));

        assertThat(serve("moved").text()).startsWith("serving cluster " + cluster);
        assertThat(Files.readSymbolicLink(scratch.resolve("data/secrets"))).isEqualTo(scratch.resolve("moved/secrets"));
    }

    @Test
    void shouldCreateSecretsBesideAConfigurationThatHasNone() throws IOException {
        Files.createFile(Files.createDirectory(scratch.resolve("etc")).resolve("stowage.conf"));

        assertThat(serve("etc").text()).startsWith("serving cluster ");
        assertThat(scratch.resolve("etc/secrets")).isRegularFile();
    }

    @Test
    void shouldNotServeIfTheConfigurationLinksToSecretsThatAreNotMounted() throws IOException {
        Files.createFile(Files.createDirectory(scratch.resolve("etc")).resolve("stowage.conf"));
        Files.createSymbolicLink(scratch.resolve("etc/secrets"), scratch.resolve("not-mounted/secrets"));

        assertThat(serve("etc").errorLine(ExitCode.FAILED)).contains("there is no secrets file");
    }

    @Test
    void shouldNotStartANewClusterIfTheConfigurationIsMissing() throws IOException {
        Files.createDirectory(scratch.resolve("etc"));

        assertThat(serve("etc").errorLine(ExitCode.FAILED)).contains("etc/stowage.conf cannot be read");
        assertThat(scratch.resolve("data")).doesNotExist();
    }

    @Test
    void shouldNotReplaceTheDataDirectorysOwnFiles() throws IOException {
        init("etc");
        final Path data = Files.createDirectory(scratch.resolve("data"));
        Files.writeString(data.resolve("stowage.conf"), "# own");

        assertThat(serve("etc").errorLine(ExitCode.FAILED)).contains("data/stowage.conf conflicts with --config-dir");
        assertThat(data.resolve("stowage.conf")).hasContent("# own");
        assertThat(data.resolve("secrets")).doesNotExist();
    }

    @Test
    void shouldNotServeOnAnEmptyVolumeUntilTheOperatorStartsAfresh() throws IOException {
        final String cluster = init("etc");
        serve("etc").text();
        Files.move(scratch.resolve("data"), scratch.resolve("unmounted"));

        assertThat(serve("etc").errorLine(ExitCode.FAILED)).contains("holds no state", "has served before");
        assertThat(serve("etc").status()).as("after the supervisor's restart").isEqualTo(ExitCode.FAILED);
        assertThat(scratch.resolve("data/journal")).doesNotExist();

        assertThat(serve("etc", "--afresh=1").out()).startsWith("serving cluster " + cluster);
    }

    @Test
    void shouldIgnoreTheRecordOfAnotherCluster() throws IOException {
        final String cluster = init("etc");
        Files.writeString(scratch.resolve("etc/started"), UUID.randomUUID() + "\n");

        assertThat(serve("etc").text()).startsWith("serving cluster " + cluster);
        assertThat(scratch.resolve("etc/started")).hasContent(cluster);
    }

    private String init(final String name) {
        return Cli.run("init", "--insecure", "--dir=" + scratch.resolve(name), "--json")
                .json()
                .get("cluster")
                .stringValue();
    }

    private Cli.Result serve(final String configuration, final String... options) {
        final Stream<String> command = Stream.of(
                "serve",
                "--dir=" + scratch.resolve("data"),
                "--config-dir=" + scratch.resolve(configuration),
                "--port=0",
                "--seconds=0.1",
                "-Dsession.max-sessions=16");
        return Cli.run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }
}
