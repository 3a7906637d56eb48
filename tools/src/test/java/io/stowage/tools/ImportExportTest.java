package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.wire.ReportChecksum;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code stowage import} and {@code stowage export}, which convert between JSON lines and a data directory's
 * state.
 */
@Tag("slow")
class ImportExportTest {
    private static final String VERSION = """
            {"exportVersion":2}""";
    private static final String SET_TO_ITS_DEFAULT = """
            {"command":"setConfig","key":"HIGH_WATER_PPM","value":900000}""";
    private static final List<String> STATE = List.of(VERSION, """
            {"command":"setConfig","key":"THIN_BLOCK_BYTES","value":65536}""", """
            {"command":"createPool","name":"fast"}""", """
            {"command":"registerNode","dataIp":"10.0.0.1","name":"n1","zone":"z1","rack":"r1"}""", """
            {"command":"registerNode","dataIp":"10.0.0.2","name":"n2","zone":"z1","rack":"r2"}""", """
            {"command":"registerChunk","chunk":17,"ip":"10.0.0.1","port":10201,"pool":"fast"}""", """
            {"command":"registerChunk","chunk":23,"ip":"10.0.0.2","port":10201,"pool":"default"}""", """
            {"command":"connectEm","em":7,"incarnation":1}""", """
            {"command":"reportSpace","em":7,"version":5,"rows":[{"chunk":17,"tier":"CAPACITY","provision":"THICK",\
            "priority":"NORMAL","segments":2,"bytes":536870912,"rxSegments":0,"rxBytes":0}]}""", """
            {"command":"connectEm","em":8,"incarnation":1}""", """
            {"command":"reportSpace","em":8,"version":1,"rows":[]}""");

    @TempDir
    private Path scratch;

    @Test
    void shouldExportTheImportedLines() throws IOException {
        final Path file = scratch.resolve("state.jsonl");
        final String home = scratch.resolve("home").toString();
        Files.write(file, STATE);

        assertThat(Cli.run("import", file.toString(), "--dir", home).text())
                .contains("with 2 chunks and 2 extent managers");
        assertThat(Cli.run("export", home).text().lines()).containsExactlyElementsOf(STATE);
        assertThat(Cli.run("import", file.toString(), "--dir", home).errorLine(ExitCode.FAILED))
                .contains("holds a state already");
    }

    @Test
    void shouldImportAnExportWhoseReportIsTooLongForOneLine() throws IOException {
        final int chunks = 7_500;
        final StringBuilder lines = new StringBuilder();
        for (int chunk = 1; chunk <= chunks; chunk++) {
            lines.append("{'command':'registerChunk','chunk':%d,'ip':'10.0.0.%d','port':%d}\n"
                    .formatted(chunk, 1 + chunk % 200, chunk));
        }
        lines.append(
                "{'command':'connectEm','em':7,'incarnation':1}\n{'command':'reportSpaceBegin','em':7,'version':5}\n");
        long checksum = 0;
        for (int chunk = 1; chunk <= chunks; chunk++) {
            final StringJoiner rows = new StringJoiner(",");
            for (int kind = 0; kind < 8; kind++) {
                rows.add("{'chunk':%d,'tier':'%s','provision':'%s','priority':'%s','segments':1,'bytes':%d}"
                        .formatted(
                                chunk,
                                SpaceClass.tier(kind),
                                SpaceClass.provision(kind),
                                SpaceClass.priority(kind),
                                chunk + kind));
                checksum += ReportChecksum.ofRow(chunk, kind, 1, chunk + kind, 0, 0);
            }
            lines.append("{'command':'reportSpaceRows','em':7,'version':5,'rows':[%s]}\n".formatted(rows));
        }
        lines.append("{'command':'reportSpaceEnd','em':7,'version':5,'rowCount':%d,'checksum':%d}"
                .formatted(8 * chunks, checksum));
        final String export = Cli.run(
                        "export",
                        imported("first", lines.toString().replace('\'', '"')).toString())
                .text();

        assertThat(export.split("segments", -1)).hasSize(8 * chunks + 1);
        assertThat(Cli.run("export", imported("second", export).toString())
                        .text()
                        .equals(export))
                .isTrue();
    }

    @Test
    void shouldKeepASettingThatWasSetToItsDefaultUntilItIsReset() throws IOException {
        final Path home = imported("home", VERSION + '\n' + SET_TO_ITS_DEFAULT);
        assertThat(Cli.run("export", home.toString()).text().lines()).containsExactly(VERSION, SET_TO_ITS_DEFAULT);

        try (TestServer server = TestServer.launch(home)) {
            assertThat(server.run("config", "describe", "HIGH_WATER_PPM").text())
                    .contains("90 % (changed)");
            server.run("config", "reset", "HIGH_WATER_PPM").text();
        }

        assertThat(Cli.run("export", home.toString()).text().lines()).containsExactly(VERSION);
    }

    @Test
    void shouldCountADefaultAsNotSetInAFileWithoutAVersion() throws IOException {
        final Path home = imported("home", SET_TO_ITS_DEFAULT + '\n' + STATE.get(1));

        assertThat(Cli.run("export", home.toString()).text().lines()).containsExactly(VERSION, STATE.get(1));
    }

    @Test
    void shouldRefuseAnExportOfALaterVersion() throws IOException {
        final Path file = Files.writeString(scratch.resolve("state.jsonl"), VERSION.replace('2', '3'));
        final Path home = scratch.resolve("home");

        assertThat(Cli.run("import", file.toString(), "--dir", home.toString()).errorLine(ExitCode.FAILED))
                .contains("has the exportVersion 3", "import it with the release that wrote it");
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void shouldLeaveTheDirectoryEmptyIfALineIsInvalid() throws IOException {
        final Path file = scratch.resolve("state.jsonl");
        final Path home = scratch.resolve("home");
        for (final String wrong : List.of("""
                {"command":"registerChunk","ip":"nowhere","port":1}""", """
                {"command":"connectEm",""", """
                {"command":"reportSpace","em":9,"incarnation":1,"version":1,"rows":[]}""")) {
            Files.writeString(file, STATE.getFirst() + '\n' + wrong);

            assertThat(Cli.run("import", file.toString(), "--dir", home.toString())
                            .errorLine(ExitCode.FAILED))
                    .contains("line 2");
            assertThat(home).isEmptyDirectory();
        }
    }

    @Test
    void shouldRefuseARepeatedAddressOrIdAndOpenNoListener() throws IOException {
        final Path file = scratch.resolve("state.jsonl");
        final String first = """
                {"command":"registerChunk","chunk":18,"ip":"fd00::2","port":10201}
                """;
        for (final List<String> wrong : List.of(
                List.of(first.replace("18", "19").replace("::", ":0::"), "is already the address of chunk 18 (line 1)"),
                List.of(first.replace("10201", "10202"), "chunk 18 is active at another address"))) {
            Files.writeString(file, first + wrong.getFirst());

            // There is no certificate, so a TLS listener would fail.
            assertThat(Cli.run(
                                    "import",
                                    file.toString(),
                                    "--dir",
                                    scratch.resolve("home").toString(),
                                    "-D",
                                    "tls.endpoint=localhost:0")
                            .errorLine(ExitCode.FAILED))
                    .contains("line 2: ", wrong.getLast());
        }
    }

    @Test
    void shouldKeepADisplacedChunkAndNotReuseOldIds() throws IOException {
        final Path first = imported("first", """
                {"command":"registerChunk","chunk":5,"ip":"10.0.0.1","port":65534}
                {"command":"registerChunk","chunk":6,"ip":"10.0.0.1","port":10201}""");

        final Path second =
                imported("second", Cli.run("export", first.toString()).text());

        try (TestServer server = TestServer.launch(second)) {
            assertThat(server.run("chunk", "list", "--json").json().findValuesAsString("chunk"))
                    .containsExactly("5", "6");
            assertThat(server.run("chunk", "register", "10.0.0.2:10201", "--json")
                            .json()
                            .get("chunk")
                            .intValue())
                    .isGreaterThan(1_000_000);
        }
    }

    private Path imported(final String name, final String lines) throws IOException {
        final Path file = Files.writeString(scratch.resolve(name + ".jsonl"), lines);
        Cli.run("import", file.toString(), "--dir", scratch.resolve(name).toString())
                .text();
        return scratch.resolve(name);
    }
}
