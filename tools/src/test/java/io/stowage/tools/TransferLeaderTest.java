package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.console.Console;
import io.stowage.engine.state.Limits;
import io.stowage.faults.FreePorts;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.tools.cli.ExitCode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests {@code cluster transfer-leader} with three in-process members: leadership moves on request, but only if another
 * member can be elected. Also checks what a follower's console shows meanwhile.
 */
@Timeout(600)
@Tag("slow")
class TransferLeaderTest {
    private static final UUID CLUSTER = new UUID(0x57, 0x0A);
    private static final int MEMBERS = 3;
    private static final int PORTS_PER_MEMBER = 10;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(120);

    @TempDir
    private Path directory;

    private final List<ClusterMember> members = new ArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private String endpoints = "";

    @BeforeEach
    void start() {
        final int port = FreePorts.inARow(MEMBERS * PORTS_PER_MEMBER);
        for (int id = 0; id < MEMBERS; id++) {
            endpoints += (id == 0 ? "" : ",") + id + "=localhost:" + (port + PORTS_PER_MEMBER * id);
        }
        for (int id = 0; id < MEMBERS; id++) {
            members.add(ClusterMember.launch(context(id)));
        }
        await(() -> members.stream().anyMatch(ClusterMember::isLeader), "no member leads");
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(members);
        http.close();
    }

    @Test
    void shouldTransferLeadershipAndShowTheClusterInAFollowersConsole() {
        // when
        final int first = leader();
        final JsonNode result = transfer("--json").json();

        // then
        final int second = result.get("to").intValue();
        assertThat(result.get("from").intValue()).isEqualTo(first);
        assertThat(result.get("milliseconds").longValue()).isPositive();
        assertThat(second).isNotEqualTo(first);
        await(() -> leader() == second, "member " + second + " does not lead");

        // when: the third member is stopped, so no other leader could be elected
        await(() -> members.get(first).leaderMember() == second, "member " + first + " did not come back");
        members.stream()
                .filter(member -> member.memberId() != first && member.memberId() != second)
                .forEach(ClusterMember::close);
        final Cli.Result refused = transfer();

        // then
        assertThat(refused.errorLine(ExitCode.FAILED))
                .isEqualTo("stowage: member " + second
                        + " remains the leader, CONFLICT: only 1 of the other members are reachable, but electing another"
                        + " leader takes 2; start the others first");
        assertThat(leader()).isEqualTo(second);
        assertThat(page(first, "/")).contains("seen by member " + first, "1 member of 3 unresponsive", "No chunks yet");
        assertThat(page(first, "/console/overview.json"))
                .containsPattern("\"member\":" + first + ",\"address\":\"[^\"]+\",\"role\":\"follower\"")
                .containsPattern("\"member\":" + second + ",\"address\":\"[^\"]+\",\"role\":\"leader\"")
                .contains("\"role\":\"unresponsive\"");
        assertThat(page(second, "/metrics")).contains("\nstowage_handshakes_refused_total 0.0\n");

        // when, then: the leader stops too, leaving only the follower
        members.get(second).close();
        await(() -> page(first, "/").contains("This member is cut off"), "the console does not say it");
        assertThat(page(first, "/")).contains("2 members of 3 unresponsive").doesNotContain("No chunks yet");
    }

    private String page(final int member, final String path) {
        final HttpRequest request = HttpRequest.newBuilder(
                        URI.create(members.get(member).adminUrl() + path))
                .header("Accept", "text/html")
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join()
                .body();
    }

    private Cli.Result transfer(final String... more) {
        final List<String> command = new ArrayList<>(
                List.of("cluster", "transfer-leader", "--connect", "cluster:" + endpoints, "--timeout", "60"));
        command.addAll(List.of("--dir", directory.toString()));
        command.addAll(List.of(more));
        return Cli.run(command.toArray(String[]::new));
    }

    private int leader() {
        return members.stream()
                .filter(ClusterMember::isLeader)
                .mapToInt(ClusterMember::memberId)
                .findFirst()
                .orElse(ClusterMember.NO_LEADER);
    }

    private ClusterMemberContext context(final int id) {
        final ClusterMemberContext context = new ClusterMemberContext()
                .directory(directory.resolve("member-" + id))
                .clusterId(CLUSTER)
                .members(endpoints)
                .memberId(id)
                .limits(Limits.small())
                .maxCommandBytes(64 << 10)
                .idleStrategy(IdleStrategyKind.BACKOFF);
        context.admin(Console.on(new AdminSettings("127.0.0.1", 0, "1.2.3"), context));
        context.elections()
                .electionTimeoutNs(TimeUnit.SECONDS.toNanos(3))
                .startupCanvassTimeoutNs(TimeUnit.SECONDS.toNanos(10));
        context.log().termLength(1 << 20).segmentBytes(1 << 20);
        context.media().termBufferLength(1 << 20).livenessTimeoutNs(TimeUnit.SECONDS.toNanos(30));
        context.sessions().maxSessions(64).responseTermBufferLength(256 << 10);
        context.journal()
                .cycleBytes(4 << 20)
                .blockBytes(1 << 20)
                .maxBatchBytes(128 << 10)
                .reserveBytes(0)
                .minFreeBytes(1 << 20);
        return context;
    }

    private static void await(final BooleanSupplier condition, final String failureMessage) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        final IdleStrategy idle = new SleepingMillisIdleStrategy(100);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError(failureMessage);
            }
            idle.idle();
        }
    }
}
