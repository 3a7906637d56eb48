package io.stowage.planner.inventory;

import io.stowage.codecs.wire.TextReader;
import io.stowage.common.text.ToolException;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A file as somebody saved it, perhaps from a terminal: with prompts, warnings and colours around what matters.
 *
 * @param text with {@code \n} as the end of each line, and without colours.
 * @param json the documents that begin on a line of it; none if it is plain text.
 */
record InventoryFile(String name, String text, List<JsonNode> json) {
    private static final int MAX_MIB = 32;
    private static final int MAX_CHARACTERS = MAX_MIB << 20;
    private static final Pattern PACKED = Pattern.compile("(?i).*\\.(xlsx?|ods|numbers|zip|gz)");
    private static final Pattern COLOUR = Pattern.compile("\u001B\\[[0-9;?]{0,20}[a-zA-Z]|\uFEFF");

    /** Not every bracket: a prompt and a warning may begin with one too. */
    private static final Pattern JSON_BEGIN =
            Pattern.compile("(?m)^[ \\t]*+(?:(?:\\[[\\[\\s]{0,200}+)?\\{\\s{0,200}+\"|\\[[\\[ ]*+\\][\\] ]*+$)");

    /** Old versions of Ceph print these where they divide by zero. */
    private static final Pattern NOT_A_NUMBER = Pattern.compile("(\": ?)-?(?i:nan|inf|infinity)\\b");

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    static InventoryFile read(final Path path) {
        final String name = path.toString();
        final String text = COLOUR.matcher(textOf(path))
                .replaceAll("")
                .replaceAll("\r{1,2}\n|\r", "\n")
                .replace('\u00A0', ' ');
        if (text.isBlank()) {
            throw new ToolException(name + ": it is empty");
        }
        if (text.indexOf(0) >= 0) {
            throw new ToolException(name + ": it is no text; save it as UTF-8");
        }
        return new InventoryFile(name, text, documents(name, text));
    }

    private static String textOf(final Path path) {
        if (PACKED.matcher(path.toString()).matches()) {
            throw new ToolException(
                    path + ": it is no text; unpack an archive, and save a spreadsheet as CSV in UTF-8");
        }
        // Counted as it comes: a pipe has no length.
        final StringBuilder text = new StringBuilder();
        final char[] part = new char[1 << 16];
        try (Reader reader = TextReader.of(Files.newInputStream(path))) {
            for (int count = reader.read(part); count >= 0; count = reader.read(part)) {
                if (text.append(part, 0, count).length() > MAX_CHARACTERS) {
                    throw new ToolException(path + ": it is larger than " + MAX_MIB + " MiB, the most that is read; "
                            + "save JSON without indentation, or SeaweedFS's list with 'volume.list -v 4'");
                }
            }
        } catch (final NoSuchFileException e) {
            throw new ToolException(path + ": there is no such file", e);
        } catch (final AccessDeniedException e) {
            throw new ToolException(path + ": you may not read it", e);
        } catch (final IOException e) {
            throw new ToolException(
                    path + ": "
                            + (Files.isDirectory(path) ? "it is a directory; name the files in it" : e.getMessage()),
                    e);
        }
        return text.toString();
    }

    private static List<JsonNode> documents(final String name, final String written) {
        final String text = NOT_A_NUMBER.matcher(written).replaceAll("$1null");
        final List<JsonNode> documents = new ArrayList<>();
        final Matcher begin = JSON_BEGIN.matcher(text);
        for (int from = 0; from < text.length() && begin.find(from); ) {
            final int start = begin.start();
            try (JsonParser parser = MAPPER.createParser(tail(text, start))) {
                documents.add(MAPPER.readTree(parser));
                from = start + (int) Math.max(1, parser.currentLocation().getCharOffset());
            } catch (final JacksonException e) {
                final long line =
                        text.substring(0, start).chars().filter(c -> c == '\n').count()
                                + (e.getLocation() == null ? 1 : e.getLocation().getLineNr());
                final String cause = String.valueOf(e.getOriginalMessage()).contains("end-of-input")
                        ? "the JSON is cut off"
                        : "the JSON is damaged ("
                                + String.valueOf(e.getOriginalMessage())
                                        .lines()
                                        .findFirst()
                                        .orElse("") + ')';
                throw new ToolException(
                        name + ", line " + line + ": " + cause + "; write the command's output to a file with >", e);
            }
        }
        return documents;
    }

    private static Reader tail(final String text, final int start) {
        final StringReader reader = new StringReader(text);
        try {
            return reader.skip(start) == start ? reader : Reader.nullReader();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The objects of its JSON, out of however many lists around them. */
    List<JsonNode> objects() {
        return json.stream().flatMap(InventoryFile::unlisted).toList();
    }

    private static Stream<JsonNode> unlisted(final JsonNode value) {
        return value.isArray()
                ? value.valueStream().flatMap(InventoryFile::unlisted)
                : Stream.of(value).filter(JsonNode::isObject);
    }

    ToolException fault(final String what) {
        return new ToolException(name + ": " + what);
    }

    ToolException fault(final int line, final String what) {
        return new ToolException(name + ", line " + line + ": " + what);
    }
}
