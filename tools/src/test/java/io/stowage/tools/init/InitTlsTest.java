package io.stowage.tools.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.TlsFiles;
import io.stowage.common.config.Settings;
import io.stowage.faults.Authority;
import io.stowage.server.config.Key;
import io.stowage.tools.Cli;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the certificates that {@code init --tls} creates, verifying them with the real {@code openssl}. */
@Tag("slow")
class InitTlsTest {
    private static final String MEMBERS = "0=alpha:5710,1=10.0.0.2:5710,2=[fd00::3]:6710";

    private Path scratch;
    private Path root;
    private Authority existing;

    @BeforeEach
    void prepare(@TempDir final Path directory) throws IOException {
        scratch = directory.toRealPath();
        root = scratch.resolve("files");
        existing = new Authority(scratch.resolve("existing"));
    }

    @Test
    void shouldWriteEverythingThatMembersAndClientsNeed() throws IOException, CertificateParsingException {
        assertThat(init("--tls-name", "lb.example.org").text()).contains("clients/agent", "ca/ca.key");

        verify("ca/ca.crt", "sslserver -verify_hostname alpha", "member-0/tls.crt");
        verify("member-1/ca.crt", "sslserver -verify_ip 10.0.0.2", "member-1/tls.crt");
        verify(
                "clients/agent/ca.crt",
                "sslserver -verify_ip fd00::3 -verify_hostname lb.example.org",
                "member-2/tls.crt");
        verify("member-0/ca.crt", "sslclient", "clients/agent/client.crt");
        assertThat(certificate("clients/agent/client.crt")
                        .getSubjectX500Principal()
                        .getName())
                .contains("OU=agent");
        assertThat(certificate("clients/agent/client.crt").getExtendedKeyUsage())
                .as("a client cannot pose as a server")
                .containsExactly("1.3.6.1.5.5.7.3.2");
        assertThat(settings("member-2").string(Key.TLS_ENDPOINT)).isEqualTo("0.0.0.0:6709");
        assertThat(settings("clients/operator").string(Key.CLIENT_CONNECT))
                .isEqualTo("tls:alpha:5709,10.0.0.2:5709,[fd00::3]:6709");
        assertThat(root.resolve("clients/agent/secrets")).hasSameTextualContentAs(root.resolve("secrets.agent"));
        for (final String key : List.of("ca/ca.key", "member-0/tls.key", "clients/operator/client.key")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve(key))))
                    .isEqualTo("rw-------");
        }
        assertThat(init().errorLine(ExitCode.FAILED)).contains("already exists");
    }

    @Test
    void shouldSendTheClientsToTheGivenListener() {
        Cli.run("init", "--dir", root.toString(), "-Dtls.endpoint=10.0.0.7:6000")
                .text();

        assertThat(settings("").string(Key.TLS_ENDPOINT)).isEqualTo("10.0.0.7:6000");
        assertThat(settings("").string(Key.CLIENT_CONNECT)).isEqualTo("tls:10.0.0.7:6000");
        assertThat(settings("clients/agent").string(Key.CLIENT_CONNECT)).isEqualTo("tls:10.0.0.7:6000");
        verify("ca.crt", "sslserver -verify_ip 10.0.0.7", "tls.crt");
        assertThat(init("-Dtls.endpoint=10.0.0.7:6000").errorLine(ExitCode.USAGE))
                .contains("single server");
    }

    @Test
    void shouldRenewWithTheSameKeysAndNamesAndLeaveForeignCertificates() throws IOException {
        init("--days", "1").text();
        final X509Certificate before = certificate("member-1/tls.crt");
        Files.write(
                root.resolve("member-2/tls.crt"),
                Files.readAllBytes(existing.server().certificate()));

        final String output = Cli.run("init", "--renew-certificates", "--dir", root.toString())
                .text();

        assertThat(output.lines().filter(line -> line.startsWith("renewed"))).hasSize(7);
        assertThat(output).contains("skipped        " + root.resolve("member-2/tls.crt"));
        assertThat(certificate("member-1/tls.crt").getPublicKey()).isEqualTo(before.getPublicKey());
        final String later = "-attime " + (System.currentTimeMillis() / 1_000 + 700 * 86_400);
        verify("ca/ca.crt", "sslserver -verify_ip 10.0.0.2 " + later, "member-1/tls.crt");
        verify("ca/ca.crt", "sslclient " + later, "clients/operator/client.crt");
        assertThat(Cli.run(
                                "init",
                                "--renew-certificates",
                                "--dir",
                                root.resolve("member-0").toString())
                        .errorLine(ExitCode.FAILED))
                .contains("ca/ca.key", "--ca-key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa:2048", "ed25519", "ec -pkeyopt ec_paramgen_curve:P-384"})
    void shouldSignWithAnExistingIntermediateCa(final String kind) {
        existing.openssl(
                "req -x509 -newkey " + kind + " -nodes -days 20 -subj /O=firm/CN=issuing -CA ca.crt -CAkey ca.key"
                        + " -addext keyUsage=keyCertSign -keyout new.key -out issuing.crt");
        existing.openssl("pkey -in new.key -out issuing.key" + (kind.equals("ed25519") ? "" : " -traditional"));

        init("--ca-cert", existingCaFile("issuing.crt"), "--ca-key", existingCaFile("issuing.key"))
                .text();

        verify(
                existingCaFile("ca.crt"),
                "sslserver -verify_hostname alpha -untrusted " + root.resolve("member-0/tls.crt"),
                "member-0/tls.crt");
        assertThat(certificate("member-0/tls.crt").getNotAfter())
                .isEqualTo(certificate(existingCaFile("issuing.crt")).getNotAfter());
        assertThat(settings("member-0").string(Key.TLS_CLIENT_CA))
                .as("other certificates of that CA must grant no role")
                .isEmpty();
        assertThat(root.resolve("ca")).doesNotExist();
    }

    @Test
    void shouldListTheFilesThatAnExistingCaHasToSupply() {
        assertThat(init("--ca-cert", existingCaFile("ca.crt")).text())
                .contains("still needed   " + root.resolve("member-1/tls.key"));
        assertThat(root.resolve("clients/agent/ca.crt")).hasSameTextualContentAs(existing.ca());
    }

    @ParameterizedTest
    @CsvSource({
        "--tls-name lb:443,                            cannot be named in a certificate",
        "--days 0,                                     --days must be from 1",
        "--ca-key @ca.key,                             --ca-key needs --ca-cert",
        "--ca-cert @server.crt --ca-key @server.key,   is not a CA certificate",
        "--ca-cert @ca.crt --ca-key @server.key,       does not match",
        "--ca-cert @missing.crt,                       there is no file",
    })
    void shouldRefuseWrongInputBeforeWritingAnything(final String options, final String message) {
        existing.server();

        final Cli.Result refused = init(Stream.of(options.split(" "))
                .map(word -> word.startsWith("@") ? existingCaFile(word.substring(1)) : word)
                .toArray(String[]::new));

        assertThat(refused.status()).isNotZero();
        assertThat(refused.err()).contains(message);
        assertThat(root.resolve("member-0")).doesNotExist();
    }

    @Test
    void shouldFindCertificatesBesideASymlinkedConfigurationAsOnDebian() throws IOException {
        init().text();
        final Path data = Files.createDirectory(scratch.resolve("var"));
        final Path link = Files.createSymbolicLink(data.resolve("stowage.conf"), root.resolve("member-0/stowage.conf"));

        assertThat(ServerSettings.memberContext(Settings.ofFile(link), data, null)
                        .config()
                        .text(Key.TLS_KEY))
                .isEqualTo(root.resolve("member-0/tls.key").toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "permitted;DNS:ALPHA,permitted;DNS:.example.org | false",
                "excluded;DNS:localhost | false",
                "permitted;IP:10.0.0.0/255.0.0.0,permitted;IP:fd00::/ffff:: | true",
                "excluded;DNS:pha | true",
                // Permits only subjects below O=firm.
                "DER:3017a0153013a411300f310d300b060355040a0c046669726d | true",
            })
    void shouldKeepWithinTheNameConstraintsOfTheWholeChain(final String constraints, final boolean hasLocalhost)
            throws IOException, CertificateParsingException {
        initBelow("nameConstraints=critical," + constraints).text();

        verifyMemberZero();
        assertThat(certificate("member-0/tls.crt").getSubjectAlternativeNames().contains(List.of(2, "localhost")))
                .isEqualTo(hasLocalhost);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nameConstraints=permitted;DNS:example.org | 'alpha'",
                "nameConstraints=permitted;DNS:alpha | 'lb.example.org'",
                "nameConstraints=permitted;IP:10.0.0.0/255.0.0.0 | 'fd00::3'",
                "nameConstraints=excluded;IP:10.0.0.0/255.255.255.0 | '10.0.0.2'",
                "extendedKeyUsage=clientAuth | serverAuth",
                "keyUsage=digitalSignature | keyCertSign",
                "basicConstraints=CA:TRUE,pathlen:0 | path length",
            })
    void shouldRefuseACaWhoseCertificatesWouldNotVerify(final String extension, final String message)
            throws IOException {
        assertThat(initBelow(extension).errorLine(ExitCode.FAILED)).contains("CN=upper", message);
        assertThat(root.resolve("member-0")).doesNotExist();
    }

    @Test
    void shouldDropAForbiddenLocalhostOnRenewal() throws IOException {
        initBelow("nameConstraints=excluded;DNS:localhost").text();
        existing.openssl(
                "req -x509 -key " + root.resolve("member-0/tls.key") + " -subj /CN=old -CA team.crt -CAkey team.key"
                        + " -addext subjectAltName=DNS:alpha,DNS:localhost -out " + root.resolve("member-0/tls.crt"));

        Cli.run(
                        "init",
                        "--renew-certificates",
                        "--dir",
                        root.toString(),
                        "--ca-cert",
                        existingCaFile("chain.crt"),
                        "--ca-key",
                        existingCaFile("team.key"))
                .text();

        verifyMemberZero();
    }

    /** Runs {@code init} with a signing CA whose issuer has the given extension. */
    private Cli.Result initBelow(final String extension) throws IOException {
        final String create = "req -x509 -newkey ed25519 -nodes -days 20 -subj /O=firm/CN=";
        existing.openssl(
                create + "upper -CA ca.crt -CAkey ca.key -keyout upper.key -out upper.crt -addext " + extension);
        existing.openssl(create + "team -CA upper.crt -CAkey upper.key -keyout team.key -out team.crt");
        Files.writeString(
                Path.of(existingCaFile("chain.crt")),
                Files.readString(Path.of(existingCaFile("team.crt")))
                        + Files.readString(Path.of(existingCaFile("upper.crt"))));
        return init(
                "--tls-name",
                "lb.example.org",
                "--ca-cert",
                existingCaFile("chain.crt"),
                "--ca-key",
                existingCaFile("team.key"));
    }

    private void verifyMemberZero() {
        verify(
                existingCaFile("ca.crt"),
                "sslserver -verify_hostname alpha -untrusted " + root.resolve("member-0/tls.crt"),
                "member-0/tls.crt");
    }

    private Cli.Result init(final String... more) {
        return Cli.run(Stream.concat(
                        Stream.of("init", "--tls", "--dir", root.toString(), "--members", MEMBERS), Stream.of(more))
                .toArray(String[]::new));
    }

    private void verify(final String ca, final String purpose, final String file) {
        existing.openssl("verify " + (Path.of(ca).isAbsolute() ? "" : "-x509_strict ") + "-CAfile " + root.resolve(ca)
                + " -purpose " + purpose + ' ' + root.resolve(file));
    }

    private String existingCaFile(final String name) {
        return existing.ca().resolveSibling(name).toString();
    }

    private X509Certificate certificate(final String file) {
        return new TlsFiles(null, root.resolve(file), null).chain().getFirst();
    }

    private Settings settings(final String directory) {
        return Settings.ofFile(root.resolve(directory).resolve(Settings.FILE));
    }
}
