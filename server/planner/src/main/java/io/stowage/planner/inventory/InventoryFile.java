package io.stowage.planner.inventory;

import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.text.SavedText;
import io.stowage.common.text.Text;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The contents of one input file. It may have been copied from a terminal, so prompts, warnings and colour codes are
 * tolerated.
 *
 * @param text the text with {@code \n} line endings and without colour codes.
 * @param json the JSON documents that start at the beginning of a line; empty for plain text.
 */
record InventoryFile(String name, String text, List<JsonNode> json) {
    private static final int MAX_MIB = 32;
    private static final int MAX_CHARACTERS = MAX_MIB << 20;
    private static final int MAX_LINES = 1_000_000;

    /** The maximum number of entries in a file: disks, and the buckets or nodes that contain them. */
    private static final int MAX_ENTRIES = 3 * Inventory.MAX_DISKS;

    private static final int MAX_JSON_TOKENS = 5_000_000;

    /** Longer lines are skipped, because no supported system prints them in its text output. */
    private static final int MAX_LINE_LENGTH = 2_000;

    private static final Path STANDARD_INPUT = Path.of("-");
    private static final Pattern MAIL_QUOTE = Pattern.compile("(?m)^(?:> ?){1,9}+");
    private static final Pattern PACKED = Pattern.compile("(?i).*\\.(xlsx?|ods|numbers|zip|gz)");
    private static final Pattern COLOUR = Pattern.compile("\u001B\\[[0-9;?]{0,20}[a-zA-Z]|\uFEFF");

    /**
     * Matches the start of a JSON document. A bracket alone is not enough, because prompts and warnings may start with
     * one.
     */
    private static final Pattern JSON_BEGIN =
            Pattern.compile("(?m)^[ \\t]*+(?:(?:\\[[\\[\\s]{0,200}+)?\\{\\s{0,200}+\"|\\[[\\[ ]*+\\][\\] ]*+$)");

    /** Matches the invalid JSON values that old versions of Ceph print after a division by zero. */
    private static final Pattern NOT_A_NUMBER = Pattern.compile("(\": ?)-?(?i:nan|inf|infinity)\\b");

    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxTokenCount(MAX_JSON_TOKENS)
                            .build())
                    .build())
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** A line of the text, numbered from 1. */
    record Line(int number, String text) {}

    /** Reads files, or standard input for {@code -}. The size limit is for all of them together. */
    static List<InventoryFile> read(final List<Path> paths, final Reader standardInput) {
        final List<InventoryFile> files = new ArrayList<>();
        int left = MAX_CHARACTERS;
        for (final Path path : new LinkedHashSet<>(paths)) {
            final String name = path.equals(STANDARD_INPUT) ? "standard input" : path.toString();
            final String text = textOf(name, path, standardInput, left);
            left -= text.length();
            files.add(of(name, text));
        }
        return files;
    }

    private static InventoryFile of(final String name, final String saved) {
        final String plain = COLOUR.matcher(saved)
                .replaceAll("")
                .replaceAll("\r{1,2}\n|\r", "\n")
                .replace('\u00A0', ' ');
        final String text = MAIL_QUOTE.matcher(plain).replaceAll("");
        if (text.isBlank()) {
            throw new ToolException(name + ": it is empty");
        }
        if (text.indexOf(0) >= 0) {
            throw new ToolException(name + ": " + FileErrors.NOT_TEXT);
        }
        final InventoryFile file = new InventoryFile(name, text, documents(name, text));
        if (file.json.isEmpty() && text.chars().filter(c -> c == '\n').count() > MAX_LINES) {
            throw file.fault("it has more than " + Text.count(MAX_LINES) + " lines, the most that is read");
        }
        return file;
    }

    private static String textOf(final String name, final Path path, final Reader standardInput, final int limit) {
        if (PACKED.matcher(name).matches()) {
            throw new ToolException(
                    name + ": it is not text; unpack an archive, and save a spreadsheet as CSV in UTF-8");
        }
        try {
            if (path.equals(STANDARD_INPUT)) {
                return textOf(name, standardInput, limit);
            }
            // UTF-16 has two bytes for a character, and a byte-order mark.
            if (Files.size(path) > 2L * limit + 2) {
                throw tooLarge(name, limit);
            }
            try (Reader reader = SavedText.open(path)) {
                return textOf(name, reader, limit);
            }
        } catch (final NoSuchFileException e) {
            throw new ToolException(name + ": there is no such file", e);
        } catch (final AccessDeniedException e) {
            throw new ToolException(name + ": you may not read it", e);
        } catch (final IOException e) {
            throw new ToolException(
                    name + ": "
                            + (Files.isDirectory(path)
                                    ? "it is a directory; name the files in it"
                                    : FileErrors.describe(e)),
                    e);
        }
    }

    /**
     * Reads at most {@code limit} characters and throws if there are more. It counts while reading, because a pipe's
     * length is unknown.
     */
    private static String textOf(final String name, final Reader reader, final int limit) throws IOException {
        final List<String> parts = new ArrayList<>();
        final char[] part = new char[1 << 16];
        int length = 0;
        int filled = 0;
        for (int count = 0; count >= 0; count = reader.read(part, filled, part.length - filled)) {
            length += count;
            filled += count;
            if (length > limit) {
                throw tooLarge(name, limit);
            }
            if (filled == part.length) {
                parts.add(new String(part));
                filled = 0;
            }
        }
        parts.add(new String(part, 0, filled));
        return String.join("", parts);
    }

    private static ToolException tooLarge(final String name, final int limit) {
        return new ToolException(name + ": " + (limit < MAX_CHARACTERS ? "with the files before it, " : "")
                + "it is larger than " + MAX_MIB + " MiB, the most that is read; "
                + "save JSON without indentation, or SeaweedFS's list with 'volume.list -v 4' and add --redundancy");
    }

    private static List<JsonNode> documents(final String name, final String written) {
        final String text = NOT_A_NUMBER.matcher(written).replaceAll("$1null");
        final List<JsonNode> documents = new ArrayList<>();
        final Matcher begin = JSON_BEGIN.matcher(text);
        long tokens = 0;
        for (int from = 0; from < text.length() && begin.find(from); ) {
            final int start = begin.start();
            try (JsonParser parser = MAPPER.createParser(tail(text, start))) {
                documents.add(MAPPER.readTree(parser));
                from = start + (int) Math.max(1, parser.currentLocation().getCharOffset());
                tokens += parser.currentTokenCount();
                if (tokens > MAX_JSON_TOKENS) {
                    throw new StreamConstraintsException("too many tokens");
                }
            } catch (final StreamConstraintsException e) {
                throw new ToolException(
                        name + ": the JSON is nested too deeply, or has too many or too long values for an inventory",
                        e);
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

    /** Returns the lines, except those that are blank or too long to be a row. */
    Stream<Line> lines() {
        final AtomicInteger number = new AtomicInteger();
        return text.lines()
                .map(line -> new Line(number.incrementAndGet(), line))
                .filter(line -> line.text.length() <= MAX_LINE_LENGTH && !line.text.isBlank());
    }

    Iterable<Line> eachLine() {
        return () -> lines().iterator();
    }

    /** Throws if {@code count} exceeds the entry limit, so that a reader stops early on oversized input. */
    void checkEntryLimit(final int count) {
        if (count > MAX_ENTRIES) {
            throw fault("it has more rows than the " + Text.count(Inventory.MAX_DISKS) + " disks that a plan takes");
        }
    }

    /** Returns the top-level JSON objects, unwrapped from any enclosing arrays. */
    List<JsonNode> objects() {
        return json.stream().flatMap(InventoryFile::flatten).toList();
    }

    private static Stream<JsonNode> flatten(final JsonNode value) {
        return value.isArray()
                ? value.valueStream().flatMap(InventoryFile::flatten)
                : Stream.of(value).filter(JsonNode::isObject);
    }

    ToolException fault(final String what) {
        return new ToolException(name + ": " + what);
    }

    ToolException fault(final int line, final String what) {
        return new ToolException(name + ", line " + line + ": " + what);
    }
}
