package io.stowage.server.health;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/**
 * Something that is wrong with a cluster.
 *
 * @param code     what it is.
 * @param level    how bad it is.
 * @param summary  what is wrong here and now, in one line.
 * @param concerns whom it concerns; none: the cluster.
 * @param hint     what to do. CHUNK, NODE and EM in it become the one that it concerns, where there is just one.
 * @param cause    the code of the finding that fully explains this one; null: none does.
 */
public record Finding(
        HealthCode code,
        Level level,
        String summary,
        List<Concern> concerns,
        String hint,
        @Nullable HealthCode cause) {
    /** Keeps a copy. */
    public Finding {
        concerns = List.copyOf(concerns);
        hint = named(hint, "CHUNK", only(concerns, "chunk", chunk -> Integer.toUnsignedString(chunk.id())));
        hint = named(hint, "NODE", only(concerns, "node", node -> inCommand(node.name(), node.id())));
        hint = named(hint, "EM", only(concerns, "extent manager", em -> Integer.toUnsignedString(em.id())));
    }

    /** Without a cause. */
    public Finding(
            final HealthCode code,
            final Level level,
            final String summary,
            final List<Concern> concerns,
            final String hint) {
        this(code, level, summary, concerns, hint, null);
    }

    /** With the hint of its code. */
    public Finding(final HealthCode code, final Level level, final String summary, final List<Concern> concerns) {
        this(code, level, summary, concerns, code.hint());
    }

    /** People copy commands: a name that a shell would read otherwise, or the command as an option or a number, gives way to the id. */
    static String inCommand(final String name, final int id) {
        return name.matches("[A-Za-z_][\\w.:-]*|\\d+(\\.\\d+){3}|[0-9a-f]*:[0-9a-f:.]+")
                ? name
                : Integer.toUnsignedString(id);
    }

    private static List<String> only(
            final List<Concern> concerns, final String kind, final Function<Concern, String> name) {
        return concerns.stream()
                .filter(each -> each.kind().equals(kind))
                .map(name)
                .toList();
    }

    private static String named(final String hint, final String word, final List<String> names) {
        return names.size() == 1
                ? hint.replaceAll("\\b" + word + "\\b", Matcher.quoteReplacement(names.getFirst()))
                : hint;
    }

    /** Where the next step depends on more than the code. */
    Finding withHint(final String other) {
        return new Finding(code, level, summary, concerns, other, cause);
    }

    Finding causedBy(final @Nullable HealthCode other) {
        return new Finding(code, level, summary, concerns, hint, other);
    }

    /** Where the hint speaks of another kind than the finding concerns: the node of its chunks, for one. */
    Finding naming(final String word, final List<String> names) {
        return withHint(named(hint, word, names));
    }

    /** Of a code that has one level. */
    public static Finding of(final HealthCode code, final String summary, final List<Concern> concerns) {
        return new Finding(code, code.levels().getFirst(), summary, concerns);
    }

    /** As in {@code CHUNK_LOST: 2 chunks are lost}. */
    public String text() {
        return code + ": " + summary;
    }

    /** For programs, with what helps. */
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
