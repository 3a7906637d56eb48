package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.TlsFiles;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.wire.SecretsReader;
import io.stowage.common.config.ClusterSetting;
import io.stowage.common.config.Settings;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that common mistakes in files and options are reported with their cause. A tilde represents a line break. */
class MistakenInputTest {
    @TempDir
    private Path scratch;

    private Path file(final String text) throws IOException {
        return Files.writeString(scratch.resolve("input"), text.replace('~', '\n'));
    }

    private String home() {
        return scratch.resolve("home").toString();
    }

    private Cli.Result showConfig(final String text) throws IOException {
        return Cli.run("config", "show", "--effective", "--config", file(text).toString());
    }

    @Test
    void shouldRefuseAnAmbiguousClusterSetting() {
        assertThatThrownBy(() -> ClusterSetting.value(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, "1.000"))
                .hasMessageContaining("it may mean 1000 or 1;");
    }

    @Test
    void shouldKeepTheReleasedMeaningOfAnAmbiguousProcessSetting() throws IOException {
        assertThat(Settings.ofFile(file("limits.nodes = 2.000"))
                        .count(Key.ofPath("limits.nodes").orElseThrow()))
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            limits.nodes = 2.000                         | it may mean 2000 or 2;
            agent.rack = r7 ; top row                    | :1: ';' does not start a comment
            ~agent.node-name = store#7                   | :2: '#' starts a comment
            agent.chunk-directories = [~/mnt//a~]        | :2: '//' starts a comment
            agent.chunks = 4~agent.chunks = 6            | :2: agent.chunks is also set in line 1
            agent~{~chunks: 4, rack: a }~agent.chunks=6  | :4: agent.chunks is also set in line 3
            agent = { "rack" = a }~agent { rack = b }    | :2: agent.rack is also set in line 1
            """)
    void shouldWarnAboutMisleadingConfiguration(final String text, final String warning) throws IOException {
        assertThat(showConfig(text).errorLine(0)).contains("warning: ", warning);
    }

    @Test
    void shouldCheckIncludedConfiguration() throws IOException {
        Files.writeString(scratch.resolve("site.conf"), "agent.rack = r7;");
        assertThat(showConfig("include \"site\"").errorLine(0)).contains("site.conf:1: ';'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "agent.rack = \"r#7 ; top\" # a ; b#c~#agent.rack = r8",
                "agent.rack = r7~agent.rack = ${?RACK}",
                "agent.rack = r7~agent.rack = \"r7\"",
                "agent { chunks = 4 }~limits { chunks = 6 }"
            })
    void shouldNotWarnAboutDeliberateConfiguration(final String text) throws IOException {
        assertThat(showConfig(text).err()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [agent]~rack = r7~                         | 1 | agent { ... }
            limits.nodes = 3~[agent]~rack = r7~        | 2 | agent { ... }
            agent.chunk-directories = /mnt/a,/mnt/b~   | 1 | in quotes
            agent.rack = a,b # c~~agent.zone = z~      | 1 | in quotes
            """)
    void shouldNameTheMalformedConfigurationLine(final String text, final int line, final String advice)
            throws IOException {
        assertThat(showConfig(text).errorLine(ExitCode.FAILED)).contains("input:" + line + ": ", advice);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                      | has no lines
            '\uFEFF ~~'                             | has no lines
            [~{"command":"connectEm","em":1},~{}]   | a JSON array; write one object per line
            {~"command":"status"~}                  | write one object per line
            """)
    void shouldRefuseAFileWithoutJsonLines(final String text, final String cause) throws IOException {
        final String file = file(text).toString();
        assertThat(Cli.run("scenario", file).errorLine(ExitCode.FAILED))
                .contains(cause)
                .doesNotContain("REDACTED");
        assertThat(Cli.run("import", file, "--dir", home()).errorLine(ExitCode.FAILED))
                .contains(cause);
        assertThat(Path.of(home(), "journal")).doesNotExist();
    }

    @Test
    void shouldRefuseAnImportWithALineBeyondTheLimit() throws IOException {
        final Path file = file("~" + "1".repeat((8 << 20) + 1));

        assertThat(Cli.run("import", file.toString(), "--dir", home()).errorLine(ExitCode.FAILED))
                .contains(file + ": line 2: longer than 8388608 characters");
    }

    @Test
    void shouldRefuseAnImportThatCannotBeReadTwice() {
        assertThat(Cli.run("import", "/dev/null", "--dir", home()).errorLine(ExitCode.FAILED))
                .contains("is not a regular file");
    }

    @Test
    void shouldNameTheUnknownPoolOfAnImport() throws IOException {
        final Path file = file("~{\"command\":\"registerChunk\",\"ip\":\"127.0.0.11\",\"port\":1,\"pool\":\"fsat\"}");
        assertThat(Cli.run("import", file.toString(), "--dir", home()).errorLine(ExitCode.FAILED))
                .contains("line 2: there is no pool 'fsat'")
                .doesNotContain("{");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"reslt":"OK"}                           | did you mean 'result'?
            {"result":"NOT_READY","nods":0}          | did you mean 'nodes'?
            {"result":"OKK"}                         | unknown value 'OKK'
            {"nodes":{"atLest":0}}                   | nodes.atLest
            {"rows":[]}                              | unknown field
            {"chunk":1,"tier":"CAPACITY","totl":1}   | totl
            {"not":{"not":{"reslt":"OK"}}}           | reslt
            """)
    void shouldRefuseAMisspeltNegation(final String negated, final String cause) {
        final String lines = """
                {"command":"status"}
                {"expect":{"not":{"reason":"UNKNOWN_POOL","nodes":{"atLeast":1}}}}
                {"expect":{"not":""" + negated + "}}";
        assertThat(Cli.runWithInput(lines, "scenario", "-").errorLine(ExitCode.FAILED))
                .contains("line 3: ", cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -----BEGIN CERTIFICATE-----~MIIB~                                           | -----END CERTIFICATE----- is missing
            -----BEGIN TRUSTED CERTIFICATE-----~MIIB~-----END TRUSTED CERTIFICATE-----  | openssl x509 -in FILE -out NEW
            -----BEGIN PKCS7-----~MIIB~-----END PKCS7-----                              | openssl pkcs7
            -----BEGIN CERTIFICATE REQUEST-----~MIIB~-----END CERTIFICATE REQUEST-----  | found CERTIFICATE REQUEST
            """)
    void shouldNameTheFormOfAnUnusableCertificate(final String text, final String cause) throws IOException {
        assertThatThrownBy(new TlsFiles(file(text), null, null)::read).hasMessageContaining(cause);
    }

    @Test
    void shouldExplainHowToConvertBinaryTlsFiles() throws IOException {
        Cli.run("init", "--tls", "--dir", home()).text();
        final Path certificate = Path.of(home())
                .resolve(Settings.ofFile(Path.of(home(), Settings.FILE)).string(Key.TLS_CERTIFICATE));
        final Path binary = Files.write(scratch.resolve("binary"), new byte[] {0x30, (byte) 0x82, 4, 1, 2, 1, 3});

        assertThatThrownBy(new TlsFiles(null, binary, null)::read)
                .hasMessageContaining("openssl pkcs12")
                .hasMessageNotContaining("UTF-8");
        assertThatThrownBy(new TlsFiles(null, certificate, binary)::read)
                .hasMessageContaining("openssl pkey -inform DER");
    }

    @Test
    void shouldIgnoreTheCaseOfARoleAndQuoteAnUnknownOne() throws IOException {
        final String secret = "0123456789abcdef".repeat(2);
        final Path file = file("operator = " + secret + "~Read-Only=" + secret + "~member-0=" + secret);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));

        assertThat(SecretsReader.read(file)).containsOnlyKeys("OPERATOR", "READ_ONLY", "MEMBER-0");
        assertThatThrownBy(() -> SecretsReader.read(file("export OPERATOR=" + secret)))
                .hasMessageContaining("no role 'export OPERATOR'")
                .hasMessageNotContaining(secret);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0=localhost:27020,1=127.0.0.1:27020,2=LOCALHOST:27040",
                "0=localhost:27020,1=127.0.0.1:27025,2=localhost:27040",
                "0=[::1]:27020,1=[0:0::1]:27022,2=[::1]:27040"
            })
    void shouldRefuseTwoSpellingsOfOneAddressOnlyInANewCluster(final String members) {
        assertThat(Cli.run("init", "--dir", home(), "--members", members).errorLine(ExitCode.FAILED))
                .contains("members 0 and 1 share ports", "each takes 6");
        assertThat(MemberEndpoints.parse(members).size()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0=127.0.0.1:27020,1=127.0.0.1:27025,2=127.0.0.1:27030", "0=127.0.0.1:65531"})
    void shouldWarnAboutMembersWithOnlyFivePorts(final String members) {
        assertThat(Cli.run("init", "--dir", home(), "--members", members).errorLine(0))
                .contains("warning: ", "takes 6 ports");
        assertThat(Path.of(home(), "member-0")).isDirectory();
    }
}
