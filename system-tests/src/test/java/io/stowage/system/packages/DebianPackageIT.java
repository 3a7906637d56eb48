package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.Version;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Tests the Debian package by unpacking it, which needs neither root nor Debian's tools. */
@Timeout(600)
@DisabledIfSystemProperty(named = "assembly.skipAssembly", matches = "true", disabledReason = "no package was built")
@Tag("slow")
class DebianPackageIT {
    private static final String VERSION = Version.text().replace("-SNAPSHOT", "~snapshot");
    private static final Pattern EXEC_START = Pattern.compile("(?m)^ExecStart=stowage (.*)$");

    @TempDir
    private static Path scratch;

    @BeforeAll
    static void unpack() throws Exception {
        unpackArchive(Path.of("..", "tools", "target", "stowage_" + VERSION + "_all.deb"));
        for (final String part : List.of("control", "data")) {
            final Path directory = Files.createDirectory(scratch.resolve(part));
            Command.run("tar", "-xf", scratch.resolve(part + ".tar.gz").toString(), "-C", directory.toString());
        }
    }

    /**
     * Unpacks an {@code ar} archive. Each entry is a 60-byte header with the name and length, followed by the contents,
     * padded to an even length.
     */
    private static void unpackArchive(final Path archive) throws IOException {
        try (InputStream in = Files.newInputStream(archive)) {
            assertThat(text(in, 8)).isEqualTo("!<arch>\n");
            for (String header = text(in, 60); !header.isEmpty(); header = text(in, 60)) {
                final String name = header.substring(0, 16).strip().replace("/", "");
                final int length = Integer.parseInt(header.substring(48, 58).strip());
                Files.write(scratch.resolve(name), in.readNBytes(length));
                in.skipNBytes(length % 2);
            }
        }
    }

    private static String text(final InputStream in, final int length) throws IOException {
        return new String(in.readNBytes(length), StandardCharsets.US_ASCII);
    }

    @Test
    void shouldDeclareItsVersionAndDependencies() throws IOException {
        assertThat(Files.readAllLines(scratch.resolve("control/control")))
                .contains("Package: stowage", "Version: " + VERSION, "Architecture: all")
                .anyMatch(line -> line.startsWith("Depends: ") && line.contains("java-runtime-headless (>= 25)"));
        assertThat(Files.readString(scratch.resolve("control/conffiles"))).isEqualTo("/etc/default/stowage\n");
    }

    @Test
    void shouldContainTheRequiredChangelogs() throws Exception {
        final Path docs = scratch.resolve("data/usr/share/doc/stowage");

        assertThat(Command.run(
                        "gzip", "-dc", docs.resolve("changelog.Debian.gz").toString()))
                .startsWith("stowage (" + VERSION + ") ")
                .containsPattern("(?m)^ -- .+ <.+>  \\w{3}, \\d\\d \\w{3} \\d{4} [0-9:]{8} \\+0000$");
        assertThat(Command.run("gzip", "-dc", docs.resolve("changelog.gz").toString()))
                .startsWith("# Changelog");
    }

    @Test
    void shouldContainTheOpenApiAndSbeSchemas() {
        final Path schema = scratch.resolve("data/usr/share/stowage/schema");

        assertThat(schema.resolve("openapi.json")).content().contains("/v1/reserveForAllocation");
        assertThat(schema.resolve("openapi-extensible.json")).content().contains("/v1/reserveForAllocation");
        assertThat(schema.resolve("stowage-schema.xml")).content().contains("ReserveForAllocation");
    }

    @Test
    void shouldContainTheMessageReference() {
        assertThat(scratch.resolve("data/usr/share/doc/stowage/docs/reference").resolve("messages.md"))
                .content()
                .contains("### ReserveForAllocation (");
    }

    @Test
    void shouldHaveFilesThatOnlyRootCanWrite() throws Exception {
        final List<String> files = Command.run(
                        "tar",
                        "--numeric-owner",
                        "-tvf",
                        scratch.resolve("data.tar.gz").toString())
                .lines()
                .toList();

        assertThat(files).allMatch(file -> file.matches("(drwxr-xr-x|-rw-r--r--|-rwxr-xr-x) 0/0 .*"));
        assertThat(files.stream()
                        .filter(file -> file.startsWith("-rwx"))
                        .map(file -> file.substring(file.lastIndexOf(' ') + 1)))
                .containsExactlyInAnyOrder(
                        "./usr/bin/stowage", "./usr/bin/stowage-setup", "./usr/share/stowage/bin/stowage");
    }

    @Test
    void shouldHaveSyntacticallyValidScripts() throws Exception {
        for (final String script : List.of("postinst", "prerm", "postrm")) {
            final Path file = scratch.resolve("control").resolve(script);
            assertThat(file).isExecutable();
            Command.run("sh", "-n", file.toString());
        }
        Command.run("sh", "-n", scratch.resolve("data/usr/bin/stowage").toString());
    }

    @Test
    void shouldRunTheCommandsOfItsSystemdUnits() throws Exception {
        final String directory = scratch.resolve("served").toString();
        final String command = commandOf("stowage.service").replace("/var/lib/stowage", directory);

        assertThat(stowage("--version")).startsWith("stowage " + Version.text());
        assertThat(stowage((command + " --port 0 --seconds 0.5").split(" ")))
                .contains("serving cluster ")
                .contains(directory);
        assertThat(stowage((commandOf("stowage-agent.service") + " --help").split(" ")))
                .contains("storage node's agent");
    }

    private static String commandOf(final String unit) throws IOException {
        final Matcher command = EXEC_START.matcher(
                Files.readString(scratch.resolve("data/usr/lib/systemd/system").resolve(unit)));
        assertThat(command.find()).as("ExecStart of %s", unit).isTrue();
        return command.group(1);
    }

    private static String stowage(final String... args) throws Exception {
        final String launcher =
                scratch.resolve("data/usr/share/stowage/bin/stowage").toString();
        return Command.run(Stream.concat(Stream.of(launcher), Stream.of(args)).toArray(String[]::new));
    }
}
