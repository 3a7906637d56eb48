package io.stowage.common.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.common.text.ToolException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests reading configuration files: encodings and line endings from various editors, includes, and error messages. */
class HoconFileTest {
    private static final String TEXT = "# Halle Z\u00FCrich\nagent {\n  zone = \"Z\u00FCrich\"\n  chunks = 7\n}\n";

    @TempDir
    private Path directory = Path.of("");

    static Stream<Arguments> forms() {
        return Stream.of(
                Arguments.of("as we write it", TEXT, UTF_8),
                Arguments.of("with a mark, as some editors do", "\uFEFF" + TEXT, UTF_8),
                Arguments.of("as Notepad's 'Unicode'", "\uFEFF" + TEXT, UTF_16LE),
                Arguments.of("big-endian", "\uFEFF" + TEXT, UTF_16BE),
                Arguments.of("with the line ends of Windows", TEXT.replace("\n", " \r\n"), UTF_8),
                Arguments.of("with those of old Macs", TEXT.replace('\n', '\r'), UTF_8),
                Arguments.of("with blanks that do not break", TEXT.replace(' ', '\u00A0'), UTF_8));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("forms")
    void shouldReadCommonEncodingsAndLineEndings(final String form, final String text, final Charset charset)
            throws IOException {
        final Path file = Files.write(directory.resolve("stowage.conf"), text.getBytes(charset));

        assertThat(HoconFile.read(file, new ArrayList<>()).getString("agent.zone"))
                .isEqualTo("Z\u00FCrich");
        assertThat(HoconFile.read(file, new ArrayList<>()).getInt("agent.chunks"))
                .isEqualTo(7);
    }

    static Stream<Arguments> otherEncodings() {
        return Stream.of(
                Arguments.of("a code page", TEXT.getBytes(ISO_8859_1)),
                Arguments.of("UTF-16 without a mark", "agent.chunks = 7".getBytes(UTF_16LE)),
                Arguments.of("UTF-16 that is cut off", new byte[] {(byte) 0xFF, (byte) 0xFE, '#', 0, 'a'}));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("otherEncodings")
    void shouldNameTheFileThatIsInAnotherEncoding(final String form, final byte[] bytes) throws IOException {
        final Path file = Files.write(directory.resolve("stowage.conf"), bytes);

        assertThatThrownBy(() -> HoconFile.read(file, new ArrayList<>()))
                .isInstanceOf(ToolException.class)
                .hasMessage(
                        "the configuration file " + file + " cannot be read: it is not UTF-8 text; save it as UTF-8");
    }

    @Test
    void shouldPointOutTypographicQuotes() throws IOException {
        final Path file = Files.writeString(
                directory.resolve("stowage.conf"), "agent.chunks = 7\nserver.endpoint = \u201Clocalhost:1\u201D\n");

        assertThatThrownBy(() -> HoconFile.read(file, new ArrayList<>()))
                .isInstanceOf(ToolException.class)
                .hasMessageStartingWith("the configuration file is not well formed: " + file + ": 2: ")
                .hasMessageEndingWith("; the quotes in that line are typographic, write \"");
    }

    @Test
    void shouldReadIncludedFiles() throws IOException {
        Files.writeString(directory.resolve("site.conf"), "agent { zone = east, rack = r1 }");
        Files.createDirectory(directory.resolve("more"));
        Files.writeString(directory.resolve("more/all.conf"), "include \"../site\"\nlimits.nodes = 3");
        final Path file =
                Files.writeString(directory.resolve("stowage.conf"), "include \"more/all.conf\"\nagent.rack = r2");

        assertThat(HoconFile.read(file, new ArrayList<>()).getString("agent.zone"))
                .isEqualTo("east");
        assertThat(HoconFile.read(file, new ArrayList<>()).getString("agent.rack"))
                .isEqualTo("r2");
        assertThat(HoconFile.read(file, new ArrayList<>()).getInt("limits.nodes"))
                .isEqualTo(3);
    }

    @Test
    void shouldParseIncludesByExtensionAndTheMainFileAsHocon() throws IOException {
        Files.writeString(directory.resolve("site.properties"), "server.endpoint=localhost:1");
        final Path file =
                Files.writeString(directory.resolve("main.properties"), "include \"site\"\nagent { chunks = 7 }");

        assertThat(HoconFile.read(file, new ArrayList<>()).getString("server.endpoint"))
                .isEqualTo("localhost:1");
        assertThat(HoconFile.read(file, new ArrayList<>()).getInt("agent.chunks"))
                .isEqualTo(7);
    }

    @Test
    void shouldRefuseAFileThatIncludesItself() throws IOException {
        final Path file = Files.writeString(directory.resolve("stowage.conf"), "include \"stowage\"");

        assertThatThrownBy(() -> HoconFile.read(file, new ArrayList<>()))
                .isInstanceOf(ToolException.class)
                .hasMessage("the configuration file " + file + " includes itself");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "agent {\n  zone =\n  rack = r1\n}\n",
                "agent {\n  zone = # later\n\n  # Rack of this node.\n  #rack = r1\n}\n",
                "agent.chunks = 7\r\nagent.zone :\r\nserver { idle = spin }\r\n",
                "agent.chunks = 7\nagent.zone =\nagent.rack =\nagent.brick = b\n",
                "agent.chunks = 7\nagent.zone = "
            })
    void shouldReportTheLineWithAMissingValue(final String text) throws IOException {
        final Path file = Files.writeString(directory.resolve("stowage.conf"), text);

        assertThatThrownBy(() -> HoconFile.read(file, new ArrayList<>()))
                .hasMessageStartingWith(file + ":2: '")
                .hasMessageContaining("has no value");
    }

    @Test
    void shouldNotReportAValueOnTheNextLineAsMissing() throws IOException {
        final Path file =
                Files.writeString(directory.resolve("stowage.conf"), "agent.zone =\n  east\nagent.rack = a,b\n");

        assertThatThrownBy(() -> HoconFile.read(file, new ArrayList<>())).hasMessageContaining("not well formed");
    }
}
