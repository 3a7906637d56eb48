package io.stowage.tools.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.config.Settings;
import io.stowage.faults.FreePorts;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.snapshot.LimitsFile;
import io.stowage.tools.Cli;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(300)
class RaisedLimitRestoreTest {
    private final String cluster = UUID.randomUUID().toString();
    private final String members = "0=localhost:" + FreePorts.inARow(MemberEndpoints.PORTS);

    @TempDir
    private Path scratch;

    @Test
    void shouldFindTheOldLimitsInTheLog() throws IOException {
        final Path data = Files.createDirectory(scratch.resolve("data"));
        try (ClusterMember _ = launch(data, "hold", 2)) {
            createPool(data, "first").text();
            assertThat(createPool(data, "refused").status()).isNotZero();
        }
        try (ClusterMember member = launch(data, "auto", 3)) {
            while (createPool(data, "second").status() != 0) {
                assertThat(member.isRunning()).isTrue();
            }
        }
        // A backup of the log has only the raised limits, in its configuration.
        Files.delete(LimitsFile.of(data));
        IoUtil.delete(data.resolve("snapshots").toFile(), false);

        final Path restored = scratch.resolve("restored");
        Cli.run("cluster", "restore", "--from=" + data, "--dir=" + restored).text();

        assertThat(Cli.run("export", restored.toString()).text())
                .contains("first", "second")
                .doesNotContain("refused");
    }

    private Cli.Result createPool(final Path data, final String name) {
        return Cli.run("pool", "create", name, "--timeout=60", "--dir=" + data);
    }

    private ClusterMember launch(final Path data, final String level, final int pools) throws IOException {
        final Path file = Files.writeString(data.resolve(Settings.FILE), """
                server.cluster-id = "%s"
                cluster { members = "%s", member = 0, log-term-bytes = 8MiB, log-segment-bytes = 8MiB }
                upgrade.level = %s
                limits.pools = %s
                snapshot.interval-bytes = 0
                admin.endpoint = none
                media.liveness-timeout = 60s
                """.formatted(cluster, members, level, pools));
        return ClusterMember.launch(ServerSettings.memberContext(Settings.load(file, Map.of()), data, 0));
    }
}
