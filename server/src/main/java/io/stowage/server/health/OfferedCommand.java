package io.stowage.server.health;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A command that a hint offers, between single quotes. */
public record OfferedCommand(String text) {
    /** Matches a quoted command without shell metacharacters. Its only group is the command. */
    public static final Pattern PATTERN = Pattern.compile("'(stowage [\\w .:%=/,-]+)'");

    /** Matches a word that the operator must replace. A setting's named value looks the same, but is none. */
    private static final Pattern PLACEHOLDER = Pattern.compile(
            "(?<!MIN_SPREAD )\\b(ADDRESS|BACKUP|CHUNK|DATE|EM|NAME|NODE|OPTIONS|RACK|SEGMENTS|SIZE|TIME|ZONE)\\b");

    private static final Pattern GIVES_UP_DATA =
            Pattern.compile("stowage (em (remove|accept-loss|accept-table)|cluster restore)\\b.*");

    /** Returns the commands in a hint. */
    public static List<OfferedCommand> in(final String hint) {
        return PATTERN.matcher(hint)
                .results()
                .map(found -> new OfferedCommand(found.group(1)))
                .toList();
    }

    /** Returns a hint with a warning after each command that gives up data. */
    public static String withCautions(final String hint) {
        return PATTERN.matcher(hint)
                .replaceAll(found -> Matcher.quoteReplacement(found.group())
                        + (new OfferedCommand(found.group(1)).givesUpData() ? " (gives up data)" : ""));
    }

    /** Returns whether the operator must fill in a value before the command runs. */
    public boolean needsChoice() {
        return PLACEHOLDER.matcher(text).find();
    }

    public boolean givesUpData() {
        return GIVES_UP_DATA.matcher(text).matches();
    }
}
