package io.stowage.codecs.wire;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class TextReaderTest {
    /** Text longer than any buffer, in which characters of one to four bytes occur at every alignment. */
    private static final String LONG = "a\u00FC\u20AC\uD83D\uDE00\n".repeat(9_001);

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "x", "ab", "\uFEFF", "\uFEFFx", "\uFEFFone\ntwo"})
    void shouldReadTextInEveryEncoding(final String text) throws IOException {
        for (final Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            assertThat(read(text.getBytes(charset))).as(charset.name()).isEqualTo(text.replace("\uFEFF", ""));
            assertThat(read((text + LONG).getBytes(charset))).isEqualTo(text.replace("\uFEFF", "") + LONG);
        }
    }

    @Test
    void shouldReportTheLineWithInvalidUtf8() {
        final byte[] bytes = (LONG + "Z\u00FCrich").getBytes(UTF_8);
        bytes[bytes.length - 6] = (byte) 0xFC;

        assertThatThrownBy(() -> read(bytes))
                .isInstanceOf(IOException.class)
                .hasMessage("line 9002 is not in UTF-8; save the text as UTF-8");
        assertThatThrownBy(() -> read(new byte[] {'a', '\n', (byte) 0xC3}))
                .hasMessage("line 2 is not in UTF-8; save the text as UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "y", "\u00FC"})
    void shouldNotBlockAfterACompleteLine(final String line) throws IOException {
        try (PipedOutputStream pipe = new PipedOutputStream();
                BufferedReader reader = TextReader.of(new PipedInputStream(pipe))) {
            pipe.write((line + "\n").getBytes(UTF_8));

            assertThat(reader.readLine()).isEqualTo(line);

            pipe.write("next\n".getBytes(UTF_8));
            assertThat(reader.readLine()).isEqualTo("next");
        }
    }

    private static String read(final byte[] bytes) throws IOException {
        try (BufferedReader reader = TextReader.of(new ByteArrayInputStream(bytes))) {
            return reader.readAllAsString();
        }
    }

    @Test
    void shouldHonourTheOffsetInBulkReads() throws IOException {
        final char[] text = new char[20_000];
        int length = 0;
        try (BufferedReader reader =
                TextReader.of(new ByteArrayInputStream("ab\n".repeat(5_000).getBytes(UTF_8)))) {
            for (int count; (count = reader.read(text, length, text.length - length)) > 0; ) {
                length += count;
            }
        }
        assertThat(new String(text, 0, length)).isEqualTo("ab\n".repeat(5_000));
    }

    @Test
    void shouldRefuseAFileThatIsFarTooLarge(@TempDir final Path directory) throws IOException {
        final Path file = Files.writeString(directory.resolve("secrets"), "#".repeat(TextReader.MAX_CHARACTERS));
        assertThat(TextReader.read(file)).hasSize(TextReader.MAX_CHARACTERS);

        Files.writeString(file, "#", StandardOpenOption.APPEND);

        assertThatThrownBy(() -> TextReader.read(file)).hasMessage("it exceeds the limit of 1 MiB");
    }

    @Test
    void shouldTakeLittleMemoryForASmallFile(@TempDir final Path directory) throws IOException {
        final Path file = Files.writeString(directory.resolve("small"), "CHUNK=00\n");
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        assertThat(TextReader.read(file)).isEqualTo("CHUNK=00\n");

        final long before = threads.getCurrentThreadAllocatedBytes();
        TextReader.read(file);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(64 << 10);
    }
}
