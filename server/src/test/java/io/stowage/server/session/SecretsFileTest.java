package io.stowage.server.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.Role;
import io.stowage.codecs.wire.SmallFiles;
import io.stowage.server.lifecycle.ServerException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretsFileTest {
    private static final String SECRET = "00112233445566778899aabbccddeeff";
    private static final String NEW_SECRET = "ffeeddccbbaa99887766554433221100";

    @TempDir
    private Path directory;

    private Path file;

    @BeforeEach
    void name() {
        file = directory.resolve("secrets");
    }

    @Test
    void shouldRoundTripRoleSecrets() throws IOException {
        // given
        final Secrets secrets = Secrets.generate(new SecureRandom());

        // when
        SecretsFile.write(file, secrets);

        // then
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        final Secrets read = SecretsFile.read(file);
        for (final Role role : new Role[] {Role.EXTENT_MANAGER, Role.CHUNK, Role.SERVICE_MANAGER, Role.OPERATOR}) {
            assertThat(read.of(role)).isEqualTo(secrets.of(role)).hasSize(Secrets.GENERATED_LENGTH);
        }
        assertThat(read.of(Role.CHUNK)).isNotEqualTo(read.of(Role.OPERATOR));
    }

    @Test
    void shouldNeverReplaceAFile() {
        SecretsFile.write(file, Secrets.generate(new SecureRandom()));
        assertThatThrownBy(() -> SecretsFile.write(file, Secrets.generate(new SecureRandom())))
                .isInstanceOf(ServerException.class)
                .hasMessage(
                        "the secrets file " + file + " exists already; remove it first if its secrets are to change");
    }

    @Test
    void shouldIgnoreCommentsAndSpaces() throws IOException {
        write("# who reads this\n\n  OPERATOR = " + SECRET + "  \n");
        assertThat(SecretsFile.read(file).of(Role.OPERATOR)).hasSize(16);
        assertThat(SecretsFile.read(file).of(Role.CHUNK)).isNull();
        assertThat(SecretsFile.read(file)).hasToString("of [OPERATOR]");
    }

    @Test
    void shouldAcceptByteOrderMarkSmartQuotesAndUtf16() throws IOException {
        final String line = "OPERATOR = \u201C" + SECRET.toUpperCase(Locale.ROOT) + "\u201D\u00A0 # Z\u00FCrich\r\n";
        for (final Charset charset : new Charset[] {StandardCharsets.UTF_8, StandardCharsets.UTF_16LE}) {
            write("");
            Files.write(file, ("\uFEFF" + line).getBytes(charset));

            assertThat(SecretsFile.read(file).of(Role.OPERATOR))
                    .isEqualTo(HexFormat.of().parseHex(SECRET));
        }
    }

    @Test
    void shouldNameTheFileWithInvalidBytes() throws IOException {
        write("");
        Files.write(file, ("OPERATOR=" + SECRET + "\n# Z\u00FCrich\n").getBytes(StandardCharsets.ISO_8859_1));

        assertRefused("cannot read the secrets file " + file + ": it is not UTF-8 text; save it as UTF-8");
    }

    @Test
    void shouldAcceptMode440OnlyIfRootOwnsTheFile() throws IOException {
        write("OPERATOR=" + SECRET);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
        if (Files.getAttribute(file, "unix:uid").equals(0)) {
            assertThat(SecretsFile.read(file).of(Role.OPERATOR)).isNotNull();
            Files.setAttribute(file, "unix:uid", 5707);
        }

        assertThatThrownBy(() -> SecretsFile.read(file)).hasMessageContaining("chmod 600");
    }

    @Test
    void shouldRefuseAFileThatOthersMayRead() throws IOException {
        for (final String mode : new String[] {"rw-r-----", "rw----r--", "rw--w----", "rwx------"}) {
            write("OPERATOR=" + SECRET);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
            assertRefused("the secrets file " + file + " has the mode " + mode
                    + ", so that others may use it; run 'chmod 600 " + file
                    + "', and create new secrets if they may have been read");
        }
    }

    @Test
    void shouldReportMissingOrEmptyFile() throws IOException {
        assertRefused("there is no secrets file " + file + "; create one with 'stowage init'");
        write("# nothing\n");
        assertRefused("the secrets file " + file + " holds no secret; create one with 'stowage init'");
    }

    @Test
    void shouldNameTheCauseOfAFailedWrite() {
        final Path nested = directory.resolve("missing/secrets");

        assertThatThrownBy(() -> SecretsFile.write(nested, Secrets.generate(new SecureRandom())))
                .hasMessage("cannot write the secrets file " + nested + ": no such file or directory");
    }

    /** A loop stands in for a directory without search permission, which would not stop root. */
    @Test
    void shouldNotCallAnUnreachableFileMissing() throws IOException {
        Files.createSymbolicLink(file, file);

        assertThatThrownBy(() -> SecretsFile.read(file))
                .hasMessageStartingWith("cannot read the secrets file " + file + ": Too many levels");
    }

    @Test
    void shouldReportInvalidLineWithoutPrintingSecret() throws IOException {
        final String where = "the secrets file " + file + ", line 2: ";
        write("OPERATOR=" + SECRET + "\nCHUNK " + SECRET);
        assertRefused(where + "write it like EXTENT_MANAGER=<hex>");
        write("OPERATOR=" + SECRET + "\nBOSS=" + SECRET);
        assertRefused(
                where + "there is no role 'BOSS';"
                        + " the roles are EXTENT_MANAGER, CHUNK, SERVICE_MANAGER, OPERATOR, READ_ONLY and MEMBER, or MEMBER-0 for one member");
        write("OPERATOR=" + SECRET + "\nCHUNK=secret");
        assertRefused(where + "the secret of CHUNK is not a hexadecimal number");
        write("OPERATOR=" + SECRET + "\nCHUNK=0011");
        assertRefused(where + "the secret of CHUNK has 2 bytes; at least 16 are needed");
    }

    @Test
    void shouldAcceptOldAndNewSecretsDuringRotation() throws IOException {
        write("CHUNK=" + NEW_SECRET + "\nCHUNK=" + SECRET + "\n");
        final Secrets secrets = SecretsFile.read(file);

        assertThat(secrets.accepted(Role.CHUNK, 0))
                .containsExactly(
                        HexFormat.of().parseHex(NEW_SECRET), HexFormat.of().parseHex(SECRET));
        assertThat(secrets.of(Role.CHUNK)).isEqualTo(HexFormat.of().parseHex(NEW_SECRET));

        write(("CHUNK=" + SECRET + "\n").repeat(5));
        assertRefused("the secrets file " + file
                + ", line 5: CHUNK has more than 4 secrets; remove those that are no longer in use");
    }

    @Test
    void shouldKeepSeparateSecretsPerMember() throws IOException {
        write("MEMBER-0=" + SECRET + "\nMEMBER-1=" + NEW_SECRET + "\n");
        final Secrets secrets = SecretsFile.read(file);

        assertThat(secrets.accepted(Role.MEMBER, Secrets.senderOf(0)))
                .containsExactly(HexFormat.of().parseHex(SECRET));
        assertThat(secrets.accepted(Role.MEMBER, Secrets.senderOf(1)))
                .containsExactly(HexFormat.of().parseHex(NEW_SECRET));
        assertThat(secrets.accepted(Role.MEMBER, Secrets.senderOf(2))).isEmpty();
        assertThat(secrets.isSharedByMembers()).isFalse();
    }

    @Test
    void shouldRoundTripMemberSecrets() {
        final Secrets secrets = Secrets.generate(new SecureRandom()).withMembers(new SecureRandom(), List.of(0, 2));
        SecretsFile.write(file, secrets);

        assertThat(SecretsFile.read(file))
                .hasToString("of [CHUNK, EXTENT_MANAGER, MEMBER-0, MEMBER-2, OPERATOR, SERVICE_MANAGER]");
        assertThat(SecretsFile.read(file).accepted(Role.MEMBER, Secrets.senderOf(2)))
                .containsExactly(
                        secrets.accepted(Role.MEMBER, Secrets.senderOf(2)).getFirst());
    }

    @Test
    void shouldNotPrintSecretSwappedWithRole() throws IOException {
        write(SECRET + "=OPERATOR");

        assertThatThrownBy(() -> SecretsFile.read(file))
                .hasMessageContaining("line 1: expected a role before the '='; the roles are")
                .hasMessageNotContaining(SECRET);
    }

    @Test
    void shouldRefuseOversizedFile() throws IOException {
        write("OPERATOR=" + SECRET + "\n" + "#".repeat(SmallFiles.MAX_BYTES));
        assertRefused("cannot read the secrets file " + file + ": it exceeds the limit of 1 MiB");
    }

    private void write(final String text) throws IOException {
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    private void assertRefused(final String message) {
        assertThatThrownBy(() -> SecretsFile.read(file))
                .isInstanceOf(ServerException.class)
                .hasMessage(message);
    }
}
