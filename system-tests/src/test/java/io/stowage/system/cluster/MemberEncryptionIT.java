package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.ClusterSpec;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.MemberNet;
import io.stowage.system.fixture.PacketCapture;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Captures, replays and alters the traffic of three members from {@code init --tls}, each in its own network namespace. */
@Tag("long")
@Timeout(900)
class MemberEncryptionIT {
    private static final List<String> NAMES =
            List.of("in-the-snapshot", "after-the-election", "in-the-copied-log", "in-the-catch-up");

    @TempDir
    private Path scratch;

    @Test
    void shouldFindEveryNameInACaptureWithoutEncryption() throws Exception {
        try (MemberNet net = network();
                PacketCapture capture = new PacketCapture(net, scratch.resolve("capture"));
                MemberFleet fleet = start(net, "cluster.encryption=off")) {
            exercise(fleet);
            assertThat(namesIn(capture)).isEqualTo(NAMES);
            assertThat(operator(fleet, "status")).contains("encryption between them is off");
        }
    }

    @Test
    void shouldRevealNoNameAndIgnoreReplayedAlteredAndForeignDatagrams() throws Exception {
        try (MemberNet net = network();
                PacketCapture capture = new PacketCapture(net, scratch.resolve("capture"));
                MemberFleet fleet = start(net)) {
            final int follower = exercise(fleet);
            assertThat(namesIn(capture)).isEmpty();
            assertThat(operator(fleet, "status")).contains("encryption between them is on");
            assertThat(operator(fleet, "status", "--json")).containsPattern("memberEncryption.: ?true");
            final String pools = operator(fleet, "pool", "list");
            final int leader = fleet.awaitLeader();

            assertThat(rejected(net, leader, "replay") + rejected(net, leader, "authentication"))
                    .isZero();
            capture.replay(false);
            assertThat(rejected(net, leader, "replay")).isPositive();
            capture.replay(true);
            assertThat(rejected(net, leader, "authentication")).isPositive();

            fleet.process(follower).stop();
            final double beforeForeign = rejected(net, leader, "authentication");
            runForeignMember(fleet, follower);
            assertThat(rejected(net, leader, "authentication")).isGreaterThan(beforeForeign);

            fleet.start(follower);
            fleet.awaitCaughtUp();
            final double beforeReplay = rejected(net, follower, "unknown_session");
            capture.replay(false);
            assertThat(rejected(net, follower, "unknown_session")).isGreaterThan(beforeReplay + 100);

            assertThat(operator(fleet, "pool", "list")).isEqualTo(pools).contains(NAMES);
            assertThat(fleet.awaitLeader()).isEqualTo(leader);
            fleet.awaitCaughtUp();
            fleet.stop();
            fleet.compareHistories();
        }
    }

    /** Also finds the names in the log's batches, which store an offset before each byte of a short request. */
    private static List<String> namesIn(final PacketCapture capture) throws IOException {
        final String text = capture.text();
        return NAMES.stream()
                .filter(name -> Pattern.compile(String.join(".?", name.split("")), Pattern.DOTALL)
                        .matcher(text)
                        .find())
                .toList();
    }

    /** Runs a snapshot, an election, a member's replacement and a backup, and returns the replaced member. */
    private int exercise(final MemberFleet fleet) {
        fleet.awaitCaughtUp();
        operator(fleet, "pool", "create", NAMES.get(0));
        operator(fleet, "cluster", "snapshot");
        final int replaced = fleet.awaitLeader();
        fleet.process(replaced).stop();
        fleet.awaitLeaderOtherThan(replaced);
        operator(fleet, "pool", "create", NAMES.get(1));
        fleet.wipe(replaced);
        operator(fleet, "pool", "create", NAMES.get(2));
        try (ServerProcess copy = fleet.runOn(
                replaced,
                "cluster",
                "replace-member",
                "" + replaced,
                "--yes",
                "--dir",
                fleet.directory(replaced).toString())) {
            copy.awaitSuccess();
        }
        operator(fleet, "pool", "create", NAMES.get(3));
        fleet.start(replaced);
        fleet.awaitCaughtUp();
        operator(
                fleet,
                "cluster",
                "backup",
                "--once",
                "--from",
                fleet.memberList(3),
                "--to",
                scratch.resolve("backup").toString());
        return replaced;
    }

    /** Runs a member with this cluster's UUID and addresses, but the CA and secrets of another {@code init}. */
    private void runForeignMember(final MemberFleet fleet, final int member) throws IOException {
        final Path root = scratch.resolve("foreign");
        fleet.command("init", "--tls", "--dir", root.toString(), "--members", fleet.memberList(3));
        final Path directory = ClusterSpec.directory(root, member);
        Files.copy(
                fleet.directory(member).resolve("stowage.conf"),
                directory.resolve("stowage.conf"),
                StandardCopyOption.REPLACE_EXISTING);
        try (ServerProcess foreign = fleet.runOn(member, "serve", "--dir", directory.toString())) {
            assertThat(foreign.awaitExit()).isOne();
            assertThat(foreign.output()).anyMatch(line -> line.contains("rejects the secret of member " + member));
        }
    }

    private MemberFleet start(final MemberNet net, final String... settings) {
        final Program program = Program.current().with(settings);
        return MemberFleet.secureInNetwork(
                program,
                net,
                scratch.resolve("files"),
                "cluster.election-timeout=10s",
                "limits.pools=8",
                "admin.login=false",
                "admin.endpoint=0.0.0.0:5700");
    }

    private static String operator(final MemberFleet fleet, final String... words) {
        return fleet.command(Stream.concat(
                        Stream.of(words),
                        Stream.of(
                                "--timeout",
                                "60",
                                "--dir",
                                fleet.root().resolve("clients/operator").toString()))
                .toArray(String[]::new));
    }

    private static double rejected(final MemberNet net, final int member, final String reason) throws IOException {
        final String prefix = "stowage_peer_rejected_total{reason=\"" + reason + "\"} ";
        try (InputStream page = URI.create("http://" + net.host(member) + ":5700/metrics")
                .toURL()
                .openConnection(Proxy.NO_PROXY)
                .getInputStream()) {
            final String line = new String(page.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(each -> each.startsWith(prefix))
                    .findFirst()
                    .orElseThrow();
            System.out.println("member " + member + ": " + line);
            return Double.parseDouble(line.substring(prefix.length()));
        }
    }

    private static MemberNet network() {
        Subprocess.assumeInstalled("tcpdump", "python3");
        try {
            return MemberNet.create(MemberFleet.MEMBERS);
        } catch (final IOException unsupported) {
            return abort("cannot create network namespaces: " + unsupported.getMessage());
        }
    }
}
