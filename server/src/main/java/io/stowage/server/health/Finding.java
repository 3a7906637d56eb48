package io.stowage.server.health;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A problem that {@code stowage health} reports.
 *
 * @param code the kind of problem.
 * @param level its severity.
 * @param summary a one-line description of this occurrence.
 * @param concerns the affected objects; empty for the cluster as a whole.
 * @param hint what to do. The placeholders CHUNK, NODE and EM are filled in with the first such object.
 * @param cause the code of the finding that fully explains this one, or null.
 */
public record Finding(
        HealthCode code,
        Level level,
        String summary,
        List<Concern> concerns,
        String hint,
        @Nullable HealthCode cause) {
    private static final String LIKEWISE = "; likewise for the others";

    /**
     * Copies the list of affected objects, and replaces CHUNK, NODE or EM in the hint by the first of its kind.
     */
    public Finding {
        concerns = List.copyOf(concerns);
        hint = named(hint, "CHUNK", ofKind(concerns, "chunk", chunk -> Integer.toUnsignedString(chunk.id())));
        hint = named(hint, "NODE", ofKind(concerns, "node", node -> inCommand(node.name(), node.id())));
        hint = named(hint, "EM", ofKind(concerns, "extent manager", em -> Integer.toUnsignedString(em.id())));
    }

    /** Creates a finding that is not attributed to another finding. */
    public Finding(
            final HealthCode code,
            final Level level,
            final String summary,
            final List<Concern> concerns,
            final String hint) {
        this(code, level, summary, concerns, hint, null);
    }

    /** Creates a finding with its code's default hint. */
    public Finding(final HealthCode code, final Level level, final String summary, final List<Concern> concerns) {
        this(code, level, summary, concerns, code.hint());
    }

    /**
     * Returns the name to use in a suggested command, or the ID if the name needs shell quoting or looks like an option
     * or a number.
     */
    static String inCommand(final String name, final int id) {
        return name.matches("[A-Za-z_][\\w.:-]*|\\d+(\\.\\d+){3}|[0-9a-f]*:[0-9a-f:.]+")
                ? name
                : Integer.toUnsignedString(id);
    }

    private static List<String> ofKind(
            final List<Concern> concerns, final String kind, final Function<Concern, String> name) {
        return concerns.stream()
                .filter(each -> each.kind().equals(kind))
                .map(name)
                .toList();
    }

    private static String named(final String hint, final String word, final List<String> names) {
        final Pattern placeholder = Pattern.compile("(?<!MIN_SPREAD )\\b" + word + "\\b");
        if (names.isEmpty() || !placeholder.matcher(hint).find()) {
            return hint;
        }
        return placeholder.matcher(hint).replaceAll(Matcher.quoteReplacement(names.getFirst()))
                + (names.size() == 1 || hint.endsWith(LIKEWISE) ? "" : LIKEWISE);
    }

    /** Returns a copy with a more specific hint. */
    Finding withHint(final String other) {
        return new Finding(code, level, summary, concerns, other, cause);
    }

    Finding causedBy(final @Nullable HealthCode other) {
        return new Finding(code, level, summary, concerns, hint, other);
    }

    /**
     * Returns a copy whose hint has the placeholder {@code word} replaced by the first of {@code names}; with
     * none, the hint is unchanged. This is for objects that the finding does not list, such as the node of
     * its chunks.
     */
    Finding naming(final String word, final List<String> names) {
        return withHint(named(hint, word, names));
    }

    /** Creates a finding with its code's default hint, and the lowest severity that the code allows. */
    public static Finding of(final HealthCode code, final String summary, final List<Concern> concerns) {
        return new Finding(code, code.levels().getFirst(), summary, concerns);
    }

    /** Returns the code and summary, such as {@code CHUNK_LOST: 2 chunks lost}. */
    public String text() {
        return code + ": " + summary;
    }

    /** Returns the fields for JSON output. */
    Map<String, Object> json() {
        final Map<String, Object> json = new LinkedHashMap<>();
        json.put("code", code);
        json.put("level", level);
        json.put("summary", summary);
        json.put("concerns", concerns.stream().map(Concern::json).toList());
        json.put("hint", hint);
        return json;
    }
}
