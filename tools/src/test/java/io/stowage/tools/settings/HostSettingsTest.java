package io.stowage.tools.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.common.config.Settings;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.config.ElectionContext;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that configured values reach the context of a standalone server or cluster member, and that values out of
 * range are refused.
 */
class HostSettingsTest {
    @TempDir
    private Path directory;

    @Test
    void shouldShowAndUseDerivedElectionTimeouts() {
        final Settings settings = Settings.load(null, Map.of("cluster.heartbeat-interval", "1500ms"));

        assertThat(new ElectionContext(settings.config(Key.ofHosts())).electionTimeoutNs())
                .isEqualTo(2_000_000_000L);
        assertThat(settings.effectiveText(Key.CLUSTER_ELECTION_TIMEOUT)).isEqualTo("2000ms");
        assertThat(settings.effectiveText(Key.CLUSTER_CANDIDATE_TIMEOUT)).isEqualTo("200ms");
        assertThat(Settings.load(null, Map.of("cluster.heartbeat-interval", "soon"))
                        .effectiveText(Key.CLUSTER_ELECTION_TIMEOUT))
                .isEqualTo("1s");
    }

    @Test
    void shouldParseEachDefaultToItsDeclaredValueWithinRange() {
        final HostConfig read = Settings.load(null, Map.of()).config(Key.ofHosts());

        read.conclude();

        assertThat(read).hasToString(new HostConfig().toString());
    }

    @Test
    void shouldPassValuesOfEachKindToTheMemberContext() {
        final ClusterMemberContext member = member(Map.of(
                "session.max-sessions", "7",
                "cluster.log-keep-bytes", "3GiB",
                "server.tick-interval", "2s",
                "cluster.journal", "off",
                "cluster.node", "beta",
                "journal.sync", "Process",
                "server.datagram-port", "None"));

        assertThat(member.sessions().maxSessions()).isEqualTo(7);
        assertThat(member.log().keepBytes()).isEqualTo(3L << 30);
        assertThat(member.tickIntervalMs()).isEqualTo(2_000);
        assertThat(member.isJournalOn()).isFalse();
        assertThat(member.node()).isEqualTo("beta");
        assertThat(member.syncLevel()).isEqualTo(SyncLevel.PROCESS);
        assertThat(member.takesDatagrams()).isFalse();
    }

    @Test
    void shouldIgnoreInvalidValuesOfUnusedSettings() {
        final Settings settings =
                Settings.load(null, Map.of("cluster.election-timeout", "soon", "agent.chunks", "some"));

        final StandaloneServer.Context server =
                ServerSettings.context(settings, directory).conclude();

        assertThat(server.limits()).isEqualTo(StandaloneServer.Context.LIMITS_DEFAULT);
        assertThat(member(Map.of("server.max-batch-commands", "0")).memberId()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            server.tick-interval        | 500us | tickIntervalMs must be positive: 0
            media.liveness-timeout      | 1ms   | livenessTimeoutNs must be at least a second: 1000000
            cluster.hash-interval-bytes | 1KiB  | hashIntervalBytes must be 0 or at least 4096: 1024
            cluster.log-term-bytes      | 3MiB  | termLength of the log must be a power of two from 64 KiB to 1 GiB: 3145728
            """)
    void shouldRefuseAValueOutsideItsRange(final String key, final String value, final String message) {
        assertThatThrownBy(() -> member(Map.of(key, value)))
                .isInstanceOf(ServerException.class)
                .hasMessage(message);
    }

    @Test
    void shouldRefuseASizeThatOverflowsAnIntSetting() {
        assertThatThrownBy(() -> member(Map.of("media.term-bytes", "2GiB")))
                .hasMessageEndingWith("cannot be used: it is larger than 2147483647 bytes");
    }

    @Test
    void shouldNotTakeALinkToMissingSecretsForNoSecrets() throws IOException {
        Files.createSymbolicLink(directory.resolve("secrets"), directory.resolve("not-mounted/secrets"));

        assertThatThrownBy(() -> member(Map.of())).hasMessageContaining("secrets file");
    }

    private ClusterMemberContext member(final Map<String, String> overrides) {
        final Map<String, String> all = new HashMap<>(overrides);
        all.put("server.cluster-id", new UUID(1, 2).toString());
        all.put("cluster.members", "0=localhost:5710");
        return ServerSettings.memberContext(Settings.load(null, all), directory, 0)
                .conclude();
    }
}
