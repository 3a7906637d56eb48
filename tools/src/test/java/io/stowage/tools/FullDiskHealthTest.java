package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.engine.state.Limits;
import io.stowage.faults.FreePorts;
import io.stowage.faults.SmallDisk;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.journal.Journal;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the health output and metrics while a server's disk is full. Uses a small in-memory file system, and is skipped
 * without permission to mount one.
 */
@Timeout(300)
@Tag("slow")
class FullDiskHealthTest {
    /** A member's archive needs this much free space. Only what is written, mainly the filler file, consumes memory. */
    private static final long DISK_BYTES = 256 << 20;

    private static final long NEEDED_BYTES = 224 << 20;
    private static final AdminSettings ADMIN = new AdminSettings("127.0.0.1", 0, "1.2.3");

    @TempDir
    private Path scratch;

    private SmallDisk disk;

    @BeforeEach
    void mount() {
        try {
            disk = SmallDisk.mount(scratch, DISK_BYTES);
        } catch (final IOException mountFailure) {
            abort("no full disk can be made here: " + mountFailure.getMessage());
        }
    }

    @AfterEach
    void unmount() throws IOException {
        if (disk != null) {
            disk.close();
        }
    }

    @Test
    void shouldReportTheFullDiskOfAServer() throws IOException {
        final int port = FreePorts.inARow(2);
        final StandaloneServer.Context context = new StandaloneServer.Context()
                .directory(disk.root().resolve("data"))
                .endpoint("localhost:" + port)
                .limits(Limits.small())
                .maxCommandBytes(64 << 10)
                .admin(ADMIN);
        shrink(context.journal());
        try (StandaloneServer server = StandaloneServer.launch(context)) {
            assertFullDiskReported(
                    server.adminUrl(),
                    "localhost:" + port,
                    "all commands are refused",
                    "free      no space is granted");
        }
    }

    @Test
    void shouldReportTheFullDiskOfAMember() throws IOException {
        final String members = "0=localhost:" + FreePorts.inARow(10);
        final ClusterMemberContext context = new ClusterMemberContext()
                .directory(disk.root().resolve("data"))
                .clusterId(new UUID(0x57, 0x0D))
                .members(members)
                .memberId(0)
                .limits(Limits.small())
                .maxCommandBytes(64 << 10)
                .idleStrategy(IdleStrategyKind.BACKOFF)
                .admin(ADMIN);
        context.log().termLength(1 << 20).segmentBytes(1 << 20);
        context.media().termBufferLength(1 << 20).livenessTimeoutNs(TimeUnit.SECONDS.toNanos(30));
        context.sessions().maxSessions(64).responseTermBufferLength(256 << 10);
        shrink(context.journal());
        try (ClusterMember member = ClusterMember.launch(context)) {
            assertFullDiskReported(
                    member.adminUrl(),
                    "cluster:" + members,
                    "member 0 is about to stop",
                    "free      space is granted only until");
        }
    }

    private void assertFullDiskReported(
            final @Nullable String admin, final String address, final String effect, final String freeSpaceText)
            throws IOException {
        final String finding = "stowage_finding{code=\"SERVER_DISK_FULL\",level=\"error\"} ";
        assertThat(Cli.run("status", "--timeout", "60", "--connect", address).text())
                .doesNotContain(effect, freeSpaceText);
        awaitMetric(admin, finding + "0.0");

        // when
        disk.fillUpTo(NEEDED_BYTES - (8 << 20));
        awaitMetric(admin, finding + "1.0");
        awaitMetric(admin, "stowage_journal_disk_full 1.0");

        // then
        final Cli.Result health = Cli.run("health", "--check", "--timeout", "60", "--connect", address);
        assertThat(health.status()).isNotZero();
        assertThat(health.out().replaceAll("\\s+", " "))
                .contains(
                        "SERVER_DISK_FULL",
                        effect + ": the disk of " + disk.root().resolve("data"),
                        "free space on that disk")
                // The server may have measured while the disk was being filled, so any value up to the limit is valid.
                .containsPattern("has (2[01][0-9]|22[0-4])(\\.[0-9])? MiB free, 224(\\.0)? MiB are needed");
        assertThat(Cli.run("status", "--timeout", "60", "--connect", address)
                        .out()
                        .replaceAll("\\s+", " "))
                .contains(effect, freeSpaceText.replaceAll("\\s+", " "));

        // when
        disk.free();
        awaitMetric(admin, finding + "0.0");
        awaitMetric(admin, "stowage_journal_disk_full 0.0");
    }

    private static void shrink(final Journal.Context journal) {
        journal.cycleBytes(4 << 20)
                .blockBytes(1 << 20)
                .maxBatchBytes(128 << 10)
                .reserveBytes(0)
                .minFreeBytes(NEEDED_BYTES);
    }

    private static void awaitMetric(final @Nullable String admin, final String line) throws IOException {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(200);
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (true) {
            try (InputStream page = URI.create(admin + "/metrics").toURL().openStream()) {
                if (new String(page.readAllBytes(), StandardCharsets.UTF_8).contains('\n' + line + '\n')) {
                    return;
                }
            }
            assertThat(System.nanoTime() - deadlineNs).as("waits for %s", line).isNegative();
            idle.idle();
        }
    }
}
