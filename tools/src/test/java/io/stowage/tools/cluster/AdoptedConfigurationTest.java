package io.stowage.tools.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.TlsFiles;
import io.stowage.common.config.Settings;
import io.stowage.faults.Authority;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.tools.Cli;
import io.stowage.tools.certificates.OldCertificates;
import io.stowage.tools.settings.ConfigurationFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how {@code cluster restore} and {@code cluster adopt} carry over the old settings and certificates. */
class AdoptedConfigurationTest {
    private static final String THREE = "0=alpha:5710,1=beta:5710,2=gamma:5710";
    private static final MemberEndpoints GROWN = MemberEndpoints.parse(THREE + ",3=delta:5710,4=delta:5720");

    @TempDir
    private Path scratch;

    @Test
    void shouldKeepEverythingForAMemberThatStaysAndMoveTheListenersOfOthers() throws IOException {
        final Settings old = settings("""
                cluster { members = "%s", member = 1, node = beta }
                media.aeron-directory = /dev/shm/own
                tls.endpoint = "beta:443"
                client.connect = "tls:alpha:443,beta:443,gamma:443"
                agent.chunk-directories = ["/data/a: b", "/data/#2"]
                """.formatted(THREE));
        final AdoptedConfiguration configuration = new AdoptedConfiguration(old, true, GROWN);

        final Settings same = settings(ConfigurationFile.text(configuration.of(GROWN, GROWN.member(1))));
        final Map<Key, String> added = configuration.of(GROWN, GROWN.member(4));

        assertThat(same.string(Key.CLUSTER_NODE)).isEqualTo("beta");
        assertThat(same.string(Key.MEDIA_AERON_DIRECTORY)).isEqualTo("/dev/shm/own");
        assertThat(same.list(Key.AGENT_CHUNK_DIRECTORIES)).containsExactly("/data/a: b", "/data/#2");
        assertThat(added)
                .containsEntry(Key.TLS_ENDPOINT, "delta:453")
                .containsEntry(Key.CLIENT_CONNECT, "tls:alpha:443,beta:443,gamma:443,delta:443,delta:453")
                .doesNotContainKeys(Key.CLUSTER_NODE, Key.MEDIA_AERON_DIRECTORY);
    }

    @Test
    void shouldNotRestoreOptionalEncryption() throws IOException {
        assertThat(new AdoptedConfiguration(settings("cluster.encryption = optional"), true, GROWN)
                        .of(GROWN, GROWN.member(1)))
                .containsEntry(Key.CLUSTER_ENCRYPTION, "required");
    }

    @Test
    void shouldEncryptAClusterThatReplacesAServerWithTls() throws IOException {
        assertThat(new AdoptedConfiguration(settings("tls.endpoint = alpha"), false, GROWN).of(GROWN, GROWN.member(1)))
                .containsEntry(Key.CLUSTER_ENCRYPTION, "required");
        assertThat(new AdoptedConfiguration(settings(""), false, GROWN).of(GROWN, GROWN.member(1)))
                .doesNotContainKey(Key.CLUSTER_ENCRYPTION);
    }

    @Test
    void shouldHaveASingleServerListenWhereItsClientsConnect() throws IOException {
        final Settings old = settings("""
                cluster { members = "%s", member = 2 }
                tls.endpoint = "gamma:5709"
                client.connect = "tls:alpha:5709,beta:5709,gamma:5709"
                """.formatted(THREE));

        assertThat(new AdoptedConfiguration(old, true, null).ofServer())
                .containsEntry(Key.TLS_ENDPOINT, "gamma:5709")
                .containsEntry(Key.CLIENT_CONNECT, "tls:gamma:5709");
    }

    @Test
    void shouldCopyOldCertificatesAndIssueThoseOfNewHosts() throws CertificateParsingException {
        final Path files = scratch.resolve("files");
        Cli.run("init", "--tls", "--members", THREE, "--dir", files.toString()).text();
        final OldCertificates certificates = oldCertificates(files);

        certificates.copyToServer(scratch.resolve("2"), GROWN.member(2));
        certificates.copyToServer(scratch.resolve("3"), GROWN.member(3));

        assertThat(scratch.resolve("2/tls.key")).hasSameTextualContentAs(files.resolve("member-2/tls.key"));
        assertThat(scratch.resolve("3/ca.crt")).hasSameTextualContentAs(files.resolve("ca/ca.crt"));
        assertThat(new TlsFiles(null, scratch.resolve("3/tls.crt"), null)
                        .chain()
                        .getFirst()
                        .getSubjectAlternativeNames())
                .contains(List.of(2, "delta"));
    }

    @Test
    void shouldNotIssueWithACaThatTheServersNoLongerUse() throws IOException {
        final Path files = scratch.resolve("files");
        Cli.run("init", "--tls", "--members", THREE, "--dir", files.toString()).text();
        Files.write(
                files.resolve("member-0/tls.crt"),
                Files.readAllBytes(
                        new Authority(scratch.resolve("other")).server().certificate()));

        oldCertificates(files).copyToServer(scratch.resolve("3"), GROWN.member(3));

        assertThat(scratch.resolve("3/tls.crt")).doesNotExist();
    }

    private static OldCertificates oldCertificates(final Path files) {
        final Path member = files.resolve("member-0");
        return new OldCertificates(Settings.ofFile(member.resolve(Settings.FILE)), List.of(member));
    }

    private Settings settings(final String text) throws IOException {
        return Settings.ofFile(Files.writeString(scratch.resolve(Settings.FILE), text));
    }
}
