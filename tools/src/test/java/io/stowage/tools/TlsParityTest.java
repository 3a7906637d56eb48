package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.config.Settings;
import io.stowage.engine.state.Limits;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Checks that every command gives the same result over TLS as over Aeron. A new command fails this test until it is
 * added to {@code LOCAL}, {@code TESTED_ELSEWHERE} or {@code SCRIPT}.
 */
@Timeout(600)
class TlsParityTest {
    /** Commands without TLS options, because they run a server or work on local files. */
    private static final Set<String> LOCAL = Set.of(
            "up",
            "init",
            "serve",
            "ready",
            "demo",
            "errors",
            "explain",
            "export",
            "import",
            "sim",
            "journal",
            "snapshot",
            "probe",
            "completion",
            "client issue",
            "cluster up",
            "cluster restore",
            "cluster adopt",
            "cluster replace-member");

    /**
     * Commands that need cluster members or an agent, or show how they connected. See {@code AuditTest}, {@code NamedClientsTest},
     * {@code SecureClusterIT}, {@code TlsCommandsTest} and
     * {@code RollIT}.
     */
    private static final Set<String> TESTED_ELSEWHERE = Set.of(
            "cluster status",
            "cluster leader",
            "cluster members",
            "cluster snapshot",
            "cluster transfer-leader",
            "cluster backup",
            "agent",
            "audit",
            "client list",
            "client revoke",
            "client reinstate",
            "client revocations",
            "node roll");

    /**
     * Commands that run in this order on two servers, one over Aeron and one over TLS. A line that starts with ! must
     * fail.
     */
    private static final List<String> SCRIPT = """
            config set CHUNK_SESSION_TIMEOUT_MS 1h
            config set EM_SESSION_TIMEOUT_MS 1h
            scenario FLEET
            config set ELEVATE_LIMIT 7
            config reset ELEVATE_LIMIT
            config show
            config describe HIGH_WATER_PPM
            pool create spare
            config set HIGH_WATER_PPM 80% --pool spare
            config show --pool spare
            config reset HIGH_WATER_PPM --pool spare
            pool list
            node register 10.0.0.9 --name n9 --zone z --rack r
            chunk register 10.0.0.9:10201
            chunk move 6 --pool spare
            node move n9 --zone z --rack r9
            node rename n9 nine
            alloc --replicas 5 --thick --count 2
            free --chunks 5 --thick
            node list
            node show n1
            chunk list
            chunk space
            chunk show 1
            chunk peers 1
            topology show
            em list
            em show 1000
            em slots
            em accept-table 1000 9-00beef --force --yes
            em accept-loss 1000 0 --yes
            recover status
            rebalance pause
            rebalance resume
            rebalance window 22:00-06:00
            rebalance exclude n1
            rebalance include n1
            rebalance status
            rebalance preview
            capability hold 3
            capability release 3
            capability list
            licence set --nodes 100 --capacity 1PB
            licence show
            load --by node
            status
            health
            top --once
            ! plan --lose n1
            em remove 1000 --yes
            node may-stop n1
            node unlock --force
            node maintenance n1 on
            node maintenance n1 off
            chunk isolate 1 on
            chunk isolate 1 off
            chunk remove 1 --yes
            chunk cancel-removal 1
            chunk drain 1 --yes --no-wait
            ! chunk declare-lost 2 --yes
            ! node declare-lost n2 --yes
            chunk replace 2 --yes --no-wait
            node drain n3 --yes --no-wait
            node replace n4 --up-to 4 --yes --no-wait
            chunk remove 5 --yes
            chunk complete-removal 5 --yes
            node remove nine --yes
            pool remove spare --yes
            ! chunk show 99
            """.lines().toList();

    @Test
    void shouldHaveEveryCommandInAList() {
        final CommandLine root = new CommandLine(CommandLine.Model.CommandSpec.create());
        Commands.addTo(root);
        final List<String> remote = new ArrayList<>();
        leafCommands(root).forEach(command -> {
            final String name = command.getCommandSpec().qualifiedName().replaceFirst("^<main class> ", "");
            final boolean isLocal = LOCAL.contains(name) || LOCAL.contains(name.split(" ", -1)[0]);
            assertThat(command.getCommandSpec().findOption("--tls-ca") == null)
                    .as("'%s' has the TLS options unless it is local", name)
                    .isEqualTo(isLocal);
            if (!isLocal && !TESTED_ELSEWHERE.contains(name)) {
                remote.add(name);
            }
        });

        assertThat(remote)
                .hasSizeGreaterThan(50)
                .allMatch(
                        name -> SCRIPT.stream().anyMatch(line -> (line.replace("! ", "") + ' ').startsWith(name + ' ')),
                        "is in the script");
    }

    @Test
    @Tag("slow")
    void shouldGiveTheSameOutputOverTlsAndAeron(@TempDir final Path scratch) throws IOException {
        final Path fleet = Files.writeString(scratch.resolve("fleet.jsonl"), fleet());
        try (StandaloneServer one = launch(scratch.resolve("one"));
                StandaloneServer other = launch(scratch.resolve("other"))) {
            final SoftAssertions softly = new SoftAssertions();
            for (final String line : SCRIPT) {
                final List<String> words = Stream.of(line.replace("! ", "").split(" ", -1))
                        .map(word -> word.equals("FLEET") ? fleet.toString() : word)
                        .toList();
                final Cli.Result aeron = run(words, one.context().directory(), "ipc");
                final Cli.Result tls = run(
                        words,
                        other.context().directory().resolve("clients/operator"),
                        "tls:localhost:" + other.tlsPort());
                softly.assertThat(tls).as(line).isEqualTo(aeron);
                softly.assertThat(tls.status() == 0).as("%s: %s", line, tls).isEqualTo(!line.startsWith("!"));
            }
            softly.assertAll();
        }
    }

    private static Stream<CommandLine> leafCommands(final CommandLine command) {
        return command.getSubcommands().isEmpty()
                ? Stream.of(command)
                : command.getSubcommands().values().stream().distinct().flatMap(TlsParityTest::leafCommands);
    }

    private static StandaloneServer launch(final Path directory) {
        Cli.run(
                        "init",
                        "--tls",
                        "--tls-name",
                        "localhost",
                        "--cluster",
                        "00000000-0000-4000-8000-000000000001",
                        "--dir",
                        directory.toString())
                .text();
        final Settings settings = Settings.load(
                directory.resolve(Settings.FILE),
                Map.of(
                        "tls.endpoint", "localhost:0",
                        "server.endpoint", "localhost:0",
                        "admin.endpoint", "none",
                        "session.timeout", "60s",
                        "session.handshake-timeout", "30s",
                        "media.liveness-timeout", "60s"));
        final StandaloneServer.Context context =
                ServerSettings.context(settings, directory).limits(Limits.small());
        return StandaloneServer.launch(context);
    }

    /** Returns a scenario that registers five nodes with one healthy chunk each. */
    private static String fleet() {
        return IntStream.rangeClosed(1, 5)
                .mapToObj(n -> """
                        {"command":"registerNode","name":"n#","dataIp":"10.0.0.#"}
                        {"command":"registerChunk","ip":"10.0.0.#","port":10201}
                        {"command":"keepAlive","chunk":#,"fence":"last","tiers":{"CAPACITY":{"total":10#000000000}}}
                        """.replace("#", Integer.toString(n)))
                .collect(Collectors.joining());
    }

    private static Cli.Result run(final List<String> words, final Path directory, final String connect) {
        final Cli.Result result = Cli.run(Stream.concat(
                        words.stream(),
                        Stream.of("--connect", connect, "--dir", directory.toString(), "--timeout", "60"))
                .toArray(String[]::new));
        return new Cli.Result(result.status(), masked(result.out()), masked(result.err()));
    }

    /**
     * Masks the output that differs between any two servers: ports, times, log positions and the random order of
     * replicas.
     */
    private static String masked(final String text) {
        return text.replaceAll("localhost:\\d+|the server of [^\\s:]+", "SERVER")
                .replaceAll("\\d(, \\d){4}", "ALL CHUNKS")
                .replaceAll("\\d{13}|[\\d,]+ commands(/s.*)?", "N")
                .replaceAll("\\d{4}-\\d\\d-\\d\\d[T ][\\d:.]+Z?|\\d\\d:\\d\\d:\\d\\d", "TIME")
                .replaceAll("\\b\\d[\\d.,]* (ms|s|min)\\b( \\d+ s)?|just now", "DURATION")
                .replaceAll("((?:position|fence)\"?:? ?)[\\d,]+", "$1N")
                .replaceAll(" +", " ");
    }
}
