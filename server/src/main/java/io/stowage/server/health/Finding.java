package io.stowage.server.health;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Something that is wrong with a cluster.
 *
 * @param code     what it is.
 * @param level    how bad it is.
 * @param summary  what is wrong here and now, in one line.
 * @param concerns whom it concerns; none: the cluster.
 */
public record Finding(HealthCode code, Level level, String summary, List<Concern> concerns) {
    /** Keeps a copy. */
    public Finding {
        concerns = List.copyOf(concerns);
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
        json.put("hint", code.hint());
        return json;
    }
}
