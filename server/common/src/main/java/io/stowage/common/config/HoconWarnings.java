package io.stowage.common.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds valid HOCON that is probably a mistake: an INI-style comment, a comment that cuts a word short, or a repeated
 * key. It scans the text, because the parser keeps no trace of these.
 */
final class HoconWarnings {
    /** Matches a quoted string, a substitution, a comment or one character. */
    private static final Pattern TOKEN =
            Pattern.compile("(?s)\"{3}.*?\"{3,}|\"(?:[^\"\\\\]++|\\\\.)*+\"|\\$\\{[^}]*+}|(?:#|//)[^\\n]*+|\\+=|.");

    private static final Pattern COMMENT_IN_WORD = Pattern.compile("[^\\s\\h\",{}\\[\\]](#|//)[^\\s\\h]");
    private static final Pattern SEMICOLON_IN_WORD = Pattern.compile("[^\\s\\h];[^\\s\\h]");

    private record Assignment(int line, String value) {}

    private final Path file;
    private final List<String> warnings = new ArrayList<>();
    private final Map<String, Assignment> assignments = new HashMap<>();
    private final List<String> sections = new ArrayList<>(List.of(""));
    private final StringBuilder pending = new StringBuilder();
    private String key = "";
    private int line = 1;
    private int listDepth;

    private HoconWarnings(final Path file) {
        this.file = file;
    }

    /** Returns the warnings for a text that the parser has accepted. */
    static List<String> of(final Path file, final String text) {
        final HoconWarnings scanner = new HoconWarnings(file);
        final String padded = ' ' + text + '\n';
        for (final Matcher token = TOKEN.matcher(padded); token.find(); ) {
            scanner.scan(padded, token.start(), token.group());
        }
        return scanner.warnings;
    }

    private void scan(final String text, final int start, final String token) {
        if (token.startsWith("#") || token.startsWith("//")) {
            final Matcher comment = COMMENT_IN_WORD.matcher(text).region(start - 1, text.length());
            if (!key.isEmpty() && comment.lookingAt()) {
                warn("'" + comment.group(1) + "' starts a comment, which cuts off the value of " + path()
                        + "; put the value in quotes");
            }
            return;
        }
        if (token.equals(";")
                && !SEMICOLON_IN_WORD
                        .matcher(text)
                        .region(start - 1, text.length())
                        .lookingAt()) {
            warn("';' does not start a comment, and is part of the value of " + path()
                    + "; write '#', or put the value in quotes");
        }
        listDepth += token.equals("[") ? 1 : token.equals("]") ? -1 : 0;
        if (listDepth > 0) {
            pending.append(token);
        } else {
            track(token);
        }
        line += (int) token.chars().filter(c -> c == '\n').count();
    }

    /** Keeps track of the current section, key and value. */
    private void track(final String token) {
        switch (token) {
            case "=", ":" -> key = takePending();
            case "+=" -> {
                key = takePending();
                pending.append("${?").append(path()).append('}');
            }
            case "{" -> {
                key += takePending();
                sections.add(key.isEmpty() ? path() : path() + '.');
                key = "";
            }
            case "}" -> {
                endAssignment();
                sections.removeLast();
            }
            case ",", "\n" -> endAssignment();
            default -> pending.append(token);
        }
    }

    private void endAssignment() {
        final String written = pending.toString().strip();
        // A value or an opening brace may follow on the next line.
        if (key.isEmpty() ? !written.startsWith("include") : written.isEmpty()) {
            return;
        }
        final String value = takePending();
        // A substitution overrides or extends an earlier value on purpose.
        if (!key.isEmpty() && !value.contains("${")) {
            final Assignment earlier = assignments.put(path(), new Assignment(line, value));
            if (earlier != null && !earlier.value.equals(value)) {
                warn(path() + " is also set in line " + earlier.line + ", which has no effect; remove one of them");
            }
        }
        key = "";
    }

    private String takePending() {
        final String text =
                pending.toString().replace("\"", "").replaceAll("\\h", " ").strip();
        pending.setLength(0);
        return text;
    }

    private String path() {
        return sections.getLast() + key;
    }

    private void warn(final String message) {
        warnings.add(file + ":" + line + ": " + message);
    }
}
