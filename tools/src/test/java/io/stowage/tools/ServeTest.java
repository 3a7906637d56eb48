package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.wire.HostPort;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests {@code stowage init} and {@code stowage serve}, including the errors when a server cannot start or is not
 * running.
 */
@Timeout(300)
class ServeTest {
    @TempDir
    private Path scratch;

    @Test
    void shouldServeThePreparedCluster() throws IOException {
        // given
        final String directory = scratch.resolve("data").toString();
        final JsonNode prepared =
                Cli.run("init", "--insecure", "--dir", directory, "--json").json();
        final String cluster = prepared.get("cluster").stringValue();
        assertThat(UUID.fromString(cluster)).isNotNull();
        final Path secrets = Path.of(prepared.get("secrets").stringValue());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secrets)))
                .isEqualTo("rw-------");

        // when
        final Cli.Result served = Cli.run("serve", "--dir", directory, "--port", "0", "--seconds", "0.5");

        // then
        assertThat(served.text())
                .matches("\\Qserving cluster " + cluster + " from "
                        + prepared.get("directory").stringValue() + "\\E on shared memory and UDP \\S+:\\d+\n");
    }

    /** The Debian package creates such symbolic links, from the data directory to /etc. */
    @Test
    void shouldWriteInitialFilesThroughSymbolicLinks() throws IOException {
        // given
        final Path directory = Files.createDirectory(scratch.resolve("data"));
        final Path etc = Files.createDirectory(scratch.resolve("etc"));
        for (final String name : new String[] {"stowage.conf", "secrets"}) {
            Files.createSymbolicLink(directory.resolve(name), etc.resolve(name));
        }

        // when
        final JsonNode prepared = Cli.run("init", "--insecure", "--dir", directory.toString(), "--json")
                .json();

        // then
        assertThat(prepared.get("configuration").stringValue())
                .isEqualTo(etc.resolve("stowage.conf").toString());
        assertThat(etc.resolve("secrets")).isRegularFile();
        assertThat(Cli.run("serve", "--dir", directory.toString(), "--port", "0", "--seconds", "0.5")
                        .text())
                .startsWith("serving cluster " + prepared.get("cluster").stringValue() + " from " + directory);
    }

    @Test
    void shouldPrepareADirectoryOnlyOnce() {
        final Path directory = scratch.resolve("data");
        Cli.run("init", "--insecure", "--dir", directory.toString()).text();

        assertThat(Cli.run("init", "--insecure", "--dir", directory.toString()).errorLine(ExitCode.FAILED))
                .isEqualTo("stowage: " + directory.resolve("stowage.conf")
                        + " already exists and was not changed; choose another directory with --dir, or move it away");
    }

    @Test
    void shouldRefuseASecondServerOnOneDirectory() {
        try (TestServer first = TestServer.launch(scratch)) {
            for (final String command : new String[] {"serve", "up"}) {
                assertThat(Cli.run(command, "--dir", scratch.toString(), "--port", "0", "--seconds", "1")
                                .errorLine(ExitCode.FAILED))
                        .matches("stowage: \\Q" + scratch + "\\E is in use by process \\d+ since \\S+;"
                                + " stop it, or choose another --dir");
            }
            assertThat(first.run("status", "--json").json().get("cluster").stringValue())
                    .isEqualTo(first.clusterId());
        }
    }

    @Test
    void shouldRefuseAPortInUse() {
        try (TestServer first = TestServer.launch(scratch.resolve("first"))) {
            final String port =
                    Integer.toString(HostPort.parse(first.endpoint()).port());
            final String second = scratch.resolve("second").toString();

            assertThat(Cli.run("serve", "--dir", second, "--port", port, "--seconds", "1")
                            .errorLine(ExitCode.FAILED))
                    .startsWith("stowage: UDP port " + port + " of ")
                    .contains(" is in use; stop what uses it (another server?), or choose another port")
                    .endsWith("takes this one for datagrams, unless its server.datagram-port names another");
        }
    }

    @Test
    void shouldRefuseADirectoryThatCannotBeMade() throws IOException {
        // Root ignores permission bits, so use a regular file as the parent to make the creation fail for every user.
        final Path file = Files.writeString(scratch.resolve("file"), "not a directory");

        assertThat(Cli.run("serve", "--dir", file.resolve("data").toString(), "--port", "0", "--seconds", "1")
                        .errorLine(ExitCode.FAILED))
                .startsWith("stowage: the data directory " + file.resolve("data") + " cannot be created (")
                .endsWith("); choose another with --dir, or make its parent writable");
        assertThat(file).hasContent("not a directory");
    }

    @Test
    void shouldRefuseADirectoryOfAnotherCluster() {
        try (TestServer first = TestServer.launch(scratch)) {
            assertThat(first.run("status").text()).contains(first.clusterId());
        }
        final String other = "00000000-0000-0001-0000-000000000002";

        assertThat(Cli.run("serve", "--dir", scratch.toString(), "--port", "0", "-D", "server.cluster-id=" + other)
                        .errorLine(ExitCode.FAILED))
                .startsWith("stowage: the directory " + scratch + " belongs to cluster ")
                .contains(", not " + other);
    }

    @Test
    void shouldReportInJsonThatNoServerRuns() {
        final Cli.Result health = Cli.run("health", "--json", "--dir", scratch.toString(), "--connect", "ipc");

        assertThat(health.errorLine(ExitCode.FAILED)).startsWith("stowage: no server runs on ");
        assertThat(Cli.parse(health.out()).at("/health").asString()).isEqualTo("error");
        assertThat(Cli.parse(health.out()).at("/findings/0/code").asString()).isEqualTo("NO_ANSWER");
    }

    @Test
    void shouldNotMistakeAnotherServerForTheDirectorysOwn() throws IOException {
        final Path stopped = scratch.resolve("stopped");
        final Path client = Files.createDirectory(scratch.resolve("client"));
        final String cluster;
        try (TestServer own = TestServer.launch(stopped)) {
            cluster = own.clusterId();
        }
        try (TestServer other = TestServer.launch(scratch.resolve("other"))) {
            final String endpointSetting = "server.endpoint = \"" + other.endpoint() + "\"\n";
            Files.writeString(stopped.resolve("stowage.conf"), endpointSetting);
            Files.writeString(client.resolve("stowage.conf"), endpointSetting);
            final String[] status = {"status", "--timeout", "60", "--dir", client.toString()};

            assertThat(Cli.run("status", "--dir", stopped.toString()).errorLine(ExitCode.FAILED))
                    .startsWith("stowage: the server of " + stopped + " is not running; start it");
            // A directory without a server of its own, such as an agent's, may connect to the other server.
            assertThat(Cli.run(status).text()).contains(other.clusterId());

            Files.writeString(
                    client.resolve("stowage.conf"), endpointSetting + "server.cluster-id = \"" + cluster + '"');
            assertThat(Cli.run(status).errorLine(ExitCode.FAILED)).contains(cluster);
        }
    }

    @Test
    void shouldSayThatNoServerRuns() {
        assertThat(Cli.run("status", "--dir", scratch.toString(), "--connect", "ipc")
                        .errorLine(ExitCode.FAILED))
                .isEqualTo(
                        "stowage: no server runs on " + scratch + "; start one with 'stowage up' or 'stowage serve'");
    }
}
