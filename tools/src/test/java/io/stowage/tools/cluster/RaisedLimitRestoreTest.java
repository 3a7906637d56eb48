package io.stowage.tools.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.config.Settings;
import io.stowage.faults.FreePorts;
import io.stowage.faults.ZipFiles;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.snapshot.LimitsFile;
import io.stowage.tools.Cli;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(300)
class RaisedLimitRestoreTest {
    private static final String CLUSTER = "00000000-0000-0001-0000-000000000002";

    private final String members = "0=localhost:" + FreePorts.inARow(MemberEndpoints.PORTS);

    @TempDir
    private Path scratch;

    /** Version 0.8 recorded the member at level 1 with {@code limits.pools = 2}, and the pools "first" and "refused". */
    @Test
    void shouldFindTheOldLimitsInTheLog() throws IOException {
        final Path data = Files.createDirectory(scratch.resolve("data"));
        ZipFiles.unpack(Path.of("src/test/resources/member-with-two-pools.zip"), data);
        try (ClusterMember member = launch(data)) {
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

    private ClusterMember launch(final Path data) throws IOException {
        final Path file = Files.writeString(data.resolve(Settings.FILE), """
                server.cluster-id = "%s"
                cluster { members = "%s", member = 0, log-term-bytes = 8MiB, log-segment-bytes = 8MiB }
                limits.pools = 3
                snapshot.interval-bytes = 0
                admin.endpoint = none
                media.liveness-timeout = 60s
                """.formatted(CLUSTER, members));
        return ClusterMember.launch(ServerSettings.memberContext(Settings.load(file, Map.of()), data, 0));
    }
}
