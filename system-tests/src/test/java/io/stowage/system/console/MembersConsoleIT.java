package io.stowage.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Role;
import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Opens the console and the history of a real cluster, and saves screenshots in {@code target/console}. */
@Tag("long")
@Timeout(300)
class MembersConsoleIT {
    @Test
    void shouldShowTheMembersInOneRowAndTheRecentEvents(@TempDir final Path directory) throws IOException {
        Subprocess.assumeInstalled("chromium", "chromedriver");
        try (MemberFleet fleet = MemberFleet.secure(Program.current(), directory.resolve("cluster"));
                Browser browser = Objects.requireNonNull(Browser.start(directory.resolve("browser")))) {
            final int leader = fleet.awaitLeader();
            final int follower = (leader + 1) % MemberFleet.MEMBERS;
            final int stopped = (leader + 2) % MemberFleet.MEMBERS;
            run(fleet, leader, "node", "register", "10.0.0.1", "--name", "n1", "--zone", "z", "--rack", "r1");
            run(fleet, leader, "chunk", "register", "10.0.0.1:10201");
            run(fleet, leader, "chunk", "register", "10.0.0.1:10202");
            run(fleet, leader, "chunk", "isolate", "2", "on");
            fleet.process(stopped).stop();

            browser.setViewport(1_440, 900, false);
            signIn(browser, fleet, follower);
            browser.awaitText(".members", "unresponsive");

            assertThat(browser.text(".members"))
                    .containsPattern("Member " + leader + " leader\\s+localhost:" + port(fleet, leader))
                    .containsPattern("Member " + follower + " follower\\s+localhost:" + port(fleet, follower))
                    .containsPattern("Member " + stopped + " unresponsive\\s+localhost:\\d+\\s+No current report");
            final List<Integer> tops = browser.run(
                            "return [...document.querySelectorAll('.members li')].map(member => member.offsetTop)")
                    .valueStream()
                    .map(JsonNode::intValue)
                    .toList();
            assertThat(tops).hasSize(MemberFleet.MEMBERS).containsOnly(tops.getFirst());
            assertThat(browser.bottomOf(".map")).isLessThan(900);
            assertThat(browser.text(".events"))
                    .containsPattern("Chunk 2 on n1: \\w+, isolated")
                    .contains("The operator sent Isolate")
                    .as("no client's address without authentication")
                    .doesNotContain("127.0.0.1", "ipc");
            assertThat(browser.violations()).isEmpty();
            Screenshots.save(browser, 1_440, false, "footer", Screenshots.SAVED.resolve("members.png"));
            Screenshots.save(browser, 390, false, "footer", Screenshots.SAVED.resolve("members-phone.png"));
            assertThat(browser.run("return document.documentElement.scrollWidth")
                            .intValue())
                    .isEqualTo(390);
        }
    }

    @Test
    void shouldShowTheHistoryOfAMemberAndOfBothKindsOfBackup(@TempDir final Path directory) throws IOException {
        Subprocess.assumeInstalled("chromium", "chromedriver");
        try (MemberFleet fleet = MemberFleet.secure(Program.current(), directory.resolve("cluster"));
                Browser browser = Objects.requireNonNull(Browser.start(directory.resolve("browser")))) {
            final int leader = fleet.awaitLeader();
            // Otherwise the chunk would become unresponsive before a slow machine has taken the backups.
            run(fleet, leader, "config", "set", "CHUNK_SESSION_TIMEOUT_MS", "10m");
            run(fleet, leader, "node", "register", "10.0.0.1", "--name", "n1", "--zone", "z", "--rack", "r1");
            run(fleet, leader, "chunk", "register", "10.0.0.1:10201");
            final Path log = directory.resolve("log");
            final Path snapshot = directory.resolve("snapshot");
            final Path client = fleet.root().resolve("clients").resolve("operator");
            run(fleet, leader, "cluster", "backup", "--once", "--to", log.toString());
            fleet.command(
                    "cluster",
                    "backup",
                    "--once",
                    "--to",
                    snapshot.toString(),
                    "--timeout",
                    "60",
                    "--dir",
                    client.toString());

            browser.setViewport(1_440, 900, false);
            for (final Path source : List.of(fleet.directory(leader), log, snapshot)) {
                try (ServerProcess console = ServerProcess.start("journal", "console", source.toString())) {
                    browser.open(console.await("http://"));

                    browser.awaitText(".map", "1 not seen yet");
                    assertThat(browser.text("footer")).contains("--dir " + source);
                    assertThat(browser.errors()).isEmpty();
                    final String picture = "history-" + source.getFileName() + ".png";
                    Screenshots.save(browser, 1_440, false, "footer", Screenshots.SAVED.resolve(picture));
                    console.stop();
                }
            }
        }
    }

    @Test
    void shouldNeedALoginAndFollowAFailover(@TempDir final Path directory) throws IOException {
        Subprocess.assumeInstalled("chromium", "chromedriver");
        try (MemberFleet fleet = MemberFleet.secure(Program.current(), directory.resolve("cluster"));
                Browser browser = Objects.requireNonNull(Browser.start(directory.resolve("browser")))) {
            final int leader = fleet.awaitLeader();
            final int follower = (leader + 1) % MemberFleet.MEMBERS;
            run(fleet, leader, "node", "register", "10.0.0.1", "--name", "n1", "--zone", "z", "--rack", "r1");
            assertThat(RawHttp.get(address(fleet, follower), "/", "Host: localhost", "Accept: text/html"))
                    .startsWith("HTTP/1.1 401");
            browser.setViewport(1_440, 900, false);
            signIn(browser, fleet, follower);
            browser.awaitText(".members", "Member " + leader + " leader");

            fleet.process(leader).stop();
            final int successor = fleet.awaitLeaderOtherThan(leader);
            run(fleet, successor, "node", "register", "10.0.0.2", "--name", "n2", "--zone", "z", "--rack", "r2");

            browser.awaitText(".members", "Member " + successor + " leader");
            browser.awaitText(".members", "Member " + leader + " unresponsive");
            browser.awaitText(".about", "2 nodes");
            browser.awaitText(".verdict", "MEMBER_SILENT");
            assertThat(browser.text(".age")).isEqualTo("Live");
            Screenshots.save(browser, 1_440, false, "footer", Screenshots.SAVED.resolve("failover.png"));

            fleet.process(MemberFleet.MEMBERS - leader - follower).stop();

            browser.awaitText(".stale", "old");
            assertThat(browser.text(".age")).endsWith(" old");
            Screenshots.save(browser, 390, false, "footer", Screenshots.SAVED.resolve("no-majority-phone.png"));
        }
    }

    private static void signIn(final Browser browser, final MemberFleet fleet, final int member) {
        final String login = "://ada:" + HexFormat.of().formatHex(fleet.secret(Role.READ_ONLY)) + '@';
        browser.open(address(fleet, member).replace("://", login));
    }

    private static String address(final MemberFleet fleet, final int member) {
        return "http://localhost:" + port(fleet, member) + '/';
    }

    private static int port(final MemberFleet fleet, final int member) {
        return fleet.tlsPort(member) + 1;
    }

    private static void run(final MemberFleet fleet, final int member, final String... words) {
        fleet.command(Stream.concat(
                        Stream.of(words),
                        Stream.of(
                                "--timeout",
                                "60",
                                "--dir",
                                fleet.directory(member).toString()))
                .toArray(String[]::new));
    }
}
