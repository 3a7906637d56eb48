package io.stowage.codecs.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SmallFilesTest {
    private static final String TEXT = "# Z\u00FCrich\nCHUNK=00\n";

    @TempDir
    private Path directory = Path.of("");

    @Test
    void shouldNameAFileThatIsNotUtf8() throws IOException {
        final Path file = Files.writeString(directory.resolve("identity"), TEXT);
        assertThat(SmallFiles.read(file)).isEqualTo(TEXT);

        Files.writeString(file, TEXT, ISO_8859_1);

        assertThatThrownBy(() -> SmallFiles.read(file)).hasMessage(file + ": it is not UTF-8 text; save it as UTF-8");
    }

    @Test
    void shouldReadCredentialsInUtf16OnlyWithAByteOrderMark() throws IOException {
        for (final Charset charset : List.of(UTF_16LE, UTF_16BE)) {
            final Path file = Files.writeString(directory.resolve("secrets"), '\uFEFF' + TEXT, charset);
            assertThat(SmallFiles.readCredentials(file)).isEqualTo(TEXT);

            Files.writeString(file, "CHUNK=00", charset);

            assertThatThrownBy(() -> SmallFiles.readCredentials(file)).hasMessageEndingWith("save it as UTF-8");
        }
    }

    @Test
    void shouldRefuseALargeFile() throws IOException {
        final Path file = Files.writeString(directory.resolve("secrets"), "#".repeat(SmallFiles.MAX_BYTES));
        assertThat(SmallFiles.read(file)).hasSize(SmallFiles.MAX_BYTES);

        Files.writeString(file, "#", StandardOpenOption.APPEND);

        assertThatThrownBy(() -> SmallFiles.read(file)).hasMessage(file + ": it exceeds the limit of 1 MiB");
    }
}
