package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.driver.SystemLimits;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.Writer;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests commands that need no server, and usage errors, which must exit with status 2 and print one helpful line. */
@Timeout(120)
class UsageTest {
    private static final Terminal NULL_TERMINAL = new Terminal(
            new PrintWriter(Writer.nullWriter()),
            new PrintWriter(Writer.nullWriter()),
            new StringReader(""),
            false,
            false,
            false);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    statsu                        | stowage: 'statsu' is not known here; did you mean 'status'? (try 'stowage --help')
                    status --jsno                 | stowage: '--jsno' is not known here; did you mean '--json'? (try 'stowage status --help')
                    alloc --count 0               | stowage: --count must be at least 1, not 0 (try 'stowage alloc --help')
                    alloc --replicas 99           | stowage: --replicas must be between 1 and 32, not 99 (try 'stowage alloc --help')
                    alloc --ec 4:2                | stowage: --ec must look like 4+2, not '4:2' (try 'stowage alloc --help')
                    alloc --replicas 3 --ec 4+2   | stowage: --replicas=N, --ec=K+M are mutually exclusive (specify only one) (try 'stowage alloc --help')
                    free                          | stowage: specify either the chunks with --chunks or a file with --from (try 'stowage free --help')
                    serve --port 70000            | stowage: --port must be between 0 and 65535, not 70000 (try 'stowage serve --help')
                    serve --seconds 0             | stowage: --seconds must be above 0, not 0.0 (try 'stowage serve --help')
                    cluster members --generation 3   | stowage: --generation requires --set N=HOST (try 'stowage cluster members --help')
                    cluster transfer-leader --wait 0 | stowage: --wait must be above 0 seconds, not 0 (try 'stowage cluster transfer-leader --help')
                    status \u2013json            | stowage: '\u2013json' is not known here; did you mean '--json'? (try 'stowage status --help')
                    alloc --exclude 1;2           | stowage: Invalid value for option '--exclude' (CHUNK): '1;2' cannot be used: it is not a whole number; write several with commas, like 1,2 (try 'stowage alloc --help')
                    alloc --segment-size much     | stowage: --segment-size 'much' cannot be used: it is not a size; write it like 256MiB or 1.5 TiB (try 'stowage alloc --help')
                    alloc --count 1,2             | stowage: Invalid value for option '--count': '1,2' cannot be used: it is not a whole number (try 'stowage alloc --help')
                    serve --seconds soon          | stowage: Invalid value for option '--seconds': 'soon' cannot be used: it is not a time; write it like 15s, 500ms or 5min (try 'stowage serve --help')
                    serve --seconds -5            | stowage: --seconds must be above 0, not -5.0 (try 'stowage serve --help')
                    journal verify                | stowage: Missing required parameter: 'DIR' (try 'stowage journal verify --help')
                    """)
    void shouldExplainAUsageErrorInOneLine(final String command, final String message) {
        final Cli.Result wrong = Cli.run(command.split(" "));

        assertThat(wrong.errorLine(ExitCode.USAGE)).isEqualTo(message);
        assertThat(wrong.out()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    localhost:x           | stowage: 'localhost:x' is not a server: it has a port that is not a number from 1 to 65535; write ipc, HOST:PORT as in localhost:5707, or the members of a cluster as in cluster:0=host0:5710,1=host1:5710,2=host2:5710
                    cluster:0=localhost   | stowage: 'cluster:0=localhost' does not name a cluster: '0=localhost' has no port; write it like cluster:0=host0:5710,1=host1:5710,2=host2:5710
                    """)
    void shouldExplainAnInvalidServerAddress(final String server, final String message) {
        final Cli.Result failed = Cli.run("status", "--timeout", "0.5", "--connect", server);

        assertThat(failed.errorLine(ExitCode.FAILED)).isEqualTo(message);
    }

    @Test
    void shouldSayThatAServerDoesNotAnswer() throws IOException {
        try (DatagramSocket unresponsive = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            final String server = "cluster:0=127.0.0.1:" + unresponsive.getLocalPort();

            final Cli.Result failed = Cli.run("status", "--timeout", "0.5", "--connect", server);

            assertThat(failed.errorLine(ExitCode.FAILED))
                    .isEqualTo("stowage: no answer from " + server
                            + " within 500 ms; check that it runs and can reach this machine, or raise --timeout");
        }
    }

    @Test
    void shouldFailIfTheDataDirectoryDoesNotExist(@TempDir final Path scratch) {
        final Path missing = scratch.resolve("missing");

        final Cli.Result failed = Cli.run("status", "--dir", missing.toString());

        assertThat(failed.errorLine(ExitCode.FAILED))
                .isEqualTo("stowage: there is no data directory " + missing
                        + "; name one with --dir or $STOWAGE_DIR, or a server with --connect");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"@", "status --@", "status --connect @", "alloc --purpose @", "alloc --count @", "config set @ 1"
            })
    void shouldTruncateALongArgumentInErrorMessages(final String command) {
        final Cli.Result wrong =
                Cli.run(command.replace("@", "x".repeat(100_000)).split(" "));

        assertThat(wrong.err().lines()).hasSize(1);
        assertThat(wrong.err()).startsWith("stowage: ").contains("xxx...").hasSizeLessThan(800);
    }

    @Test
    void shouldRefuseAConfigurationThatIsNestedTooDeeply(@TempDir final Path scratch) throws IOException {
        final Path file = Files.writeString(scratch.resolve("stowage.conf"), "a=" + "[".repeat(500_000));

        assertThat(Cli.run("config", "show", "--effective", "--config", file.toString(), "--dir", scratch.toString())
                        .errorLine(ExitCode.FAILED))
                .isEqualTo("stowage: the input is nested too deeply; check that it is the right file");
    }

    @Test
    void shouldRefuseAnExcessiveAllocCount() {
        assertThat(Cli.run("alloc", "--count", "2147483647").errorLine(ExitCode.USAGE))
                .startsWith("stowage: --count must be at most 1398101, not 2147483647: ");
    }

    @Test
    void shouldExplainTheMemberListSyntax(@TempDir final Path scratch) {
        assertThat(Cli.run("init", "--dir", scratch.toString(), "--members", "0=a:1;1=b:1")
                        .errorLine(ExitCode.FAILED))
                .isEqualTo(
                        "stowage: '0=a:1;1=b:1' in the members '0=a:1;1=b:1' is not ID=HOST:PORT: it has a host that is neither"
                                + " a name nor an address (write IPv6 in brackets); write them like"
                                + " 0=host0:5710,1=host1:5710,2=host2:5710");
        assertThat(scratch).isEmptyDirectory();
    }

    @Test
    void shouldRequireACommand() {
        assertThat(Cli.run().errorLine(ExitCode.USAGE))
                .isEqualTo("stowage: a command is required; on a new machine, start with 'stowage up'"
                        + " (try 'stowage --help')");
    }

    @Test
    void shouldPrintTheVersion() {
        assertThat(Cli.run("--version").text()).matches("(?s)stowage \\d+\\.\\d+.*");
    }

    @Test
    void shouldPrintACompletionScript() {
        assertThat(Cli.run("completion").text())
                .startsWith("#!/usr/bin/env bash")
                .contains("complete -F", "scenario");
    }

    @Test
    void shouldProbeTheLocalHardware(@TempDir final Path directory) {
        final JsonNode machine =
                Cli.run("probe", "--json", "--latency", directory.toString()).json();

        assertThat(machine.get("hostName").asString()).isNotEmpty();
        assertThat(machine.get("fileSystems").isEmpty()).isFalse();
        assertThat(machine.get("networkCards").isEmpty()).isFalse();
        assertThat(machine.propertyNames()).contains("disks", "disksBehind", "speeds", "advice");
        assertThat(machine.get("latencies")).hasSize(1);
        assertThat(machine.get("latencies").get(0).get("directory").stringValue())
                .isEqualTo(directory.toString());
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldAdviseOnAServersSettings(@TempDir final Path directory) throws IOException {
        Files.writeString(directory.resolve("stowage.conf"), "server.cpus = \"8000\"\n");

        assertThat(Cli.run("probe", "--advise", "--dir", directory.toString()).text())
                .contains("stowage.conf", "server.cpus is 8000, but the CPUs are")
                .containsPattern("rmem_max +"
                        + String.format(Locale.ROOT, "%,d", SystemLimits.read().receiveBufferBytes()));
        assertThat(Cli.run(
                                "probe",
                                "--advise",
                                "--dir",
                                directory.resolve("typo").toString())
                        .err())
                .contains("there is no data directory");
        assertThat(Cli.run("probe", "--advise", "-d", directory.toString(), "-D", "server.cpus=x")
                        .err())
                .contains("server.cpus");
        assertThat(Cli.run("probe", "--timeout", "0").err()).contains("--timeout takes from 0.001 to 120 seconds");
    }

    /**
     * Each command's name appears both in the table that selects the class to instantiate and in that class's
     * annotation. The two must match.
     */
    @Test
    void shouldRegisterEachCommandUnderItsAnnotatedName() {
        Stowage.commandLine(NULL_TERMINAL)
                .getSubcommands()
                .forEach((name, command) -> assertThat(name)
                        .isEqualTo(command.getCommand()
                                .getClass()
                                .getAnnotation(picocli.CommandLine.Command.class)
                                .name()));
    }

    @Test
    void shouldDefaultToTheOnlySubcommandOfAGroup() {
        assertThat(Commands.withDefaultSubcommand("topology")).containsExactly("topology", "show");
        assertThat(Commands.withDefaultSubcommand("--verbose", "topology", "--json"))
                .containsExactly("--verbose", "topology", "show", "--json");
        assertThat(Commands.withDefaultSubcommand("-D", "client.timeout=1s", "topology"))
                .containsExactly("-D", "client.timeout=1s", "topology", "show");
        assertThat(Commands.withDefaultSubcommand("topology", "show", "--json"))
                .containsExactly("topology", "show", "--json");
        assertThat(Commands.withDefaultSubcommand("topology", "shwo")).containsExactly("topology", "shwo");
        assertThat(Commands.withDefaultSubcommand("recover", "--help")).containsExactly("recover", "--help");
        assertThat(Commands.withDefaultSubcommand("chunk")).containsExactly("chunk");
        assertThat(Commands.withDefaultSubcommand()).isEmpty();
    }

    @Test
    void shouldListEachCommandOnOneLineUnderItsTask() {
        final String help = Cli.run("--help").text();

        assertThat(help)
                .startsWith("Usage: stowage [OPTIONS] COMMAND")
                .contains("\nMonitor:\n  status ", "stowage bench");
        assertThat(Stowage.commandLine(NULL_TERMINAL).getSubcommands().keySet())
                .allSatisfy(name -> assertThat(help).containsPattern("\n  " + name + " .{10,66}\n"));
        assertThat(Cli.run("pool", "--help").text()).contains("Commands:").doesNotContain("Monitor:");
    }

    @Test
    void shouldTrainTheClassCacheWithOnlyTheConnectionOptions() {
        final String command = "-D a=b alloc -n 3 -chost:1 --tls --thick --tls-ca ca.pem --dir=x --pool p -Dc=d";

        assertThat(String.join(" ", ClassCacheTraining.connectionOptions(command.split(" ", -1))))
                .isEqualTo("-D a=b -chost:1 --tls --tls-ca ca.pem --dir=x -Dc=d");
    }

    @Test
    void shouldFindACommandAfterGlobalOptions() {
        assertThat(Cli.run("--verbose", "status", "--help").text()).startsWith("Usage: stowage status");
        assertThat(Cli.run("-D", "client.connect=ipc", "status", "--help").text())
                .startsWith("Usage: stowage status");
        assertThat(Cli.run("completion").text()).contains("topology", "capability");
    }

    @Test
    void shouldApplySettingsGivenBeforeAndAfterTheCommand() {
        final String shown = Cli.run(
                        "-D",
                        "upgrade.level=hold",
                        "-D",
                        "server.idle=sleep",
                        "config",
                        "-D",
                        "session.max-sessions=77",
                        "show",
                        "--effective",
                        "-D",
                        "server.idle=yield")
                .text();
        assertThat(shown.lines())
                .anyMatch(line -> line.contains("upgrade.level") && line.contains("hold"))
                .anyMatch(line -> line.contains("session.max-sessions") && line.contains("77"))
                .anyMatch(line -> line.contains("server.idle") && line.contains("yield"));
    }
}
