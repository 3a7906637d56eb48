package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.config.Settings;
import io.stowage.faults.FreePorts;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.cluster.members.LeaderWatch;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.settings.ServerSettings;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Runs ordered tests on one in-process cluster of three members that never receives a command: a follower restarts, a
 * backup is restored, the majority is lost, and a new cluster adopts the remaining member's state.
 */
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class ReturningMembersTest {
    private static final int MEMBERS = 3;
    private static final int PORTS_PER_MEMBER = MemberEndpoints.PORTS + 1;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(120);
    private static final Map<String, String> SMALL = Map.of(
            "server.idle", "sleep",
            "server.max-command-bytes", "64KiB",
            "session.max-sessions", "64",
            "media.term-bytes", "1MiB",
            "media.liveness-timeout", "30s",
            "cluster.election-timeout", "3s",
            "cluster.log-term-bytes", "1MiB",
            "cluster.log-segment-bytes", "1MiB",
            "journal.block-bytes", "8MiB",
            "journal.reserve-bytes", "0");
    private static final Map<String, String> LIMITS = Map.of(
            "limits.chunks", "64",
            "limits.space-rows", "1024",
            "limits.staged-rows", "1024",
            "limits.reservation-rows", "1024");

    private final int port = FreePorts.inARow(MEMBERS * PORTS_PER_MEMBER);
    private final String endpoints = IntStream.range(0, MEMBERS)
            .mapToObj(id -> id + "=127.0.0.1:" + (port + PORTS_PER_MEMBER * id))
            .collect(Collectors.joining(","));
    private final List<ClusterMember> members = new ArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private Path scratch = Path.of("");

    @BeforeAll
    void start(@TempDir final Path tempDirectory) {
        scratch = tempDirectory;
        Cli.run("init", "--insecure", "--dir", scratch.resolve("old").toString(), "--members", endpoints)
                .text();
        IntStream.range(0, MEMBERS).forEach(id -> members.add(launch(id)));
        await(() -> members.stream().anyMatch(ClusterMember::isLeader), "no member leads");
    }

    @AfterAll
    void stop() {
        http.close();
        CloseHelper.closeAll(members);
    }

    @Test
    @Order(1)
    void shouldBeReadyAndKnowTheLeaderAfterRestartFromACurrentTermSnapshot() {
        // given
        final ClusterMember leader =
                members.stream().filter(ClusterMember::isLeader).findFirst().orElseThrow();
        final int id = (leader.memberId() + 1) % MEMBERS;
        await(() -> members.get(id).leaderMember() == leader.memberId(), "it does not follow");
        await(leader::takeSnapshot, "no snapshot is begun");
        await(() -> members.get(id).snapshotCount() > 0, "the follower takes no snapshot");

        // when
        members.get(id).close();
        members.set(id, launch(id));

        // then
        await(() -> isReady(id), "the follower is not ready");
        await(() -> members.get(id).leaderMember() == leader.memberId(), "the follower knows no leader");
    }

    @Test
    @Order(2)
    @Tag("long")
    void shouldRestoreABackupWithNothingButTheSecrets() {
        final String backup = scratch.resolve("backup").toString();
        final Path secrets = directory("old", 0).resolve("secrets");
        final List<String> command = new ArrayList<>(List.of("cluster", "backup", "--once", "--to", backup));
        command.addAll(List.of("--dir", directory("old", 0).toString()));
        small().forEach((key, value) -> command.add("-D" + key + '=' + value));
        final Cli.Result copy = Cli.run(command.toArray(String[]::new));
        assertThat(copy.status()).as(copy.err()).isZero();
        await(
                () -> IntStream.range(0, MEMBERS)
                        .allMatch(id -> Files.exists(directory("old", id).resolve("last-backup"))),
                "not every member learns of the backup");

        final JsonNode restored = Cli.run(
                        "cluster",
                        "restore",
                        "--json",
                        "--from",
                        backup,
                        "--secrets",
                        secrets.toString(),
                        "--dir",
                        scratch.resolve("restored").toString(),
                        "--members",
                        endpoints)
                .json();

        assertThat(restored.get("cluster").asString())
                .isEqualTo(members.getFirst().context().clusterId().toString());
        assertThat(restored.get("directories")).hasSize(MEMBERS);
        assertThat(restored.get("newSecrets").asBoolean()).isFalse();
        assertThat(scratch.resolve("restored/secrets.agent"))
                .hasSameTextualContentAs(scratch.resolve("old/secrets.agent"));
    }

    @Test
    @Order(3)
    void shouldReportUnresponsiveMembersAndWhenTheMajorityWasLost() {
        // given: no earlier election is still in progress
        final Instant before = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        final String driver = members.getFirst().context().media().aeronDirectoryName();
        await(() -> isReady(0) && LeaderWatch.noLeaderSince(driver) == null, "it has no leader");

        // when
        members.get(1).close();
        members.get(2).close();
        await(() -> !isReady(0), "it is ready without a majority");

        // then: the remaining member serves no clients, but is not listed as unresponsive
        final JsonNode[] found = new JsonNode[1];
        await(
                () -> {
                    found[0] = finding();
                    return found[0].get("concerns").size() == 2
                            && found[0].get("summary").asString().contains(" since ");
                },
                "the silent ones are not named");
        final JsonNode finding = found[0];
        assertThat(finding.get("code").asString()).isEqualTo("MEMBER_SILENT");
        assertThat(finding.get("concerns").findValues("id"))
                .map(JsonNode::asInt)
                .containsExactly(1, 2);
        assertThat(finding.get("hint").asString()).startsWith("start the members that are down");
        final String summary = finding.get("summary").asString();
        assertThat(summary).startsWith("2 members of 3 unresponsive; no majority is left; member 0 knows no leader");
        assertThat(Instant.parse(summary.replaceAll(".* since (\\S+).*", "$1"))).isBetween(before, Instant.now());
    }

    @Test
    @Order(4)
    void shouldReportAllMembersUnresponsiveIfNoneRuns() {
        CloseHelper.closeAll(members);

        final JsonNode finding = finding();

        assertThat(finding.get("summary").asString()).isEqualTo("3 members of 3 unresponsive; no majority is left");
    }

    @Test
    @Order(5)
    void shouldAdoptAClusterThatNeverHadACommandWithAnAdminEndpointForEachMember() {
        // given: an admin endpoint with another machine's address, which cannot be bound here
        CloseHelper.closeAll(members);
        final List<String> command = new ArrayList<>(List.of("cluster", "adopt", "--json"));
        command.addAll(List.of("--from", directory("old", 0).toString()));
        command.addAll(List.of("--dir", scratch.resolve("new").toString()));
        command.addAll(List.of("--members", "0=alpha:5710,1=beta:5710,2=gamma:5710"));
        command.addAll(List.of("-Dadmin.endpoint=192.0.2.7:9707", "-Dagent.node-name=old"));
        small().forEach((key, value) -> command.add("-D" + key + '=' + value));

        // when
        final JsonNode adopted = Cli.run(command.toArray(String[]::new)).json();

        // then
        assertThat(adopted.get("cluster").asString())
                .isEqualTo(members.getFirst().context().clusterId().toString());
        final List<Settings> written = IntStream.range(0, MEMBERS)
                .mapToObj(id -> Settings.load(directory("new", id).resolve("stowage.conf"), Map.of()))
                .toList();
        assertThat(written)
                .map(settings -> settings.string(Key.ADMIN_ENDPOINT))
                .containsExactly("alpha:9707", "beta:9707", "gamma:9707");
        assertThat(written).noneMatch(settings -> settings.isSet(Key.AGENT_NODE_NAME));
    }

    private boolean isReady(final int id) {
        final HttpRequest request = HttpRequest.newBuilder(
                        URI.create(members.get(id).adminUrl() + "/readyz"))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                        .join()
                        .statusCode()
                == 200;
    }

    /** Runs {@code stowage health} against the unavailable cluster, and returns its first finding. */
    private JsonNode finding() {
        final Cli.Result health = Cli.run(
                "health",
                "--json",
                "--timeout",
                "0.2",
                "--dir",
                directory("old", 0).toString());
        assertThat(health.errorLine(ExitCode.FAILED)).startsWith("stowage: no answer from cluster:");
        final JsonNode page = Cli.parse(health.out());
        assertThat(page.path("health").asString()).isEqualTo("error");
        return page.get("findings").get(0);
    }

    private ClusterMember launch(final int id) {
        final Path directory = directory("old", id);
        final Map<String, String> overrides = small();
        overrides.put("admin.endpoint", "127.0.0.1:0");
        return ClusterMember.launch(ServerSettings.memberContext(
                Settings.load(directory.resolve("stowage.conf"), overrides), directory, id));
    }

    private static Map<String, String> small() {
        final Map<String, String> settings = new HashMap<>(SMALL);
        settings.putAll(LIMITS);
        return settings;
    }

    private Path directory(final String cluster, final int id) {
        return scratch.resolve(cluster).resolve("member-" + id);
    }

    private void await(final BooleanSupplier condition, final String failureMessage) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        final IdleStrategy idle = new SleepingMillisIdleStrategy(50);
        while (!condition.getAsBoolean()) {
            members.forEach(member -> assertThat(member.failure()).isNull());
            assertThat(System.nanoTime() - deadlineNs).as(failureMessage).isNegative();
            idle.idle();
        }
    }
}
