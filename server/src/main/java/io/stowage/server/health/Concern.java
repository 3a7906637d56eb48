package io.stowage.server.health;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An object that a finding affects, such as a chunk or a pool.
 *
 * @param kind the type of object, such as {@code chunk}.
 * @param name its display name.
 * @param detail what is wrong with it; empty if the finding's summary is enough.
 */
public record Concern(String kind, int id, String name, String detail) {
    public static Concern of(final String kind, final int id, final String name) {
        return new Concern(kind, id, name, "");
    }

    /** Returns a description such as {@code chunk 7 (n3:10201)}, followed by any detail. */
    public String text() {
        return kind + ' ' + id + (name.isEmpty() ? "" : " (" + name + ')') + (detail.isEmpty() ? "" : ": " + detail);
    }

    Map<String, Object> json() {
        final Map<String, Object> json = new LinkedHashMap<>();
        json.put("kind", kind);
        json.put("id", id);
        json.put("name", name);
        json.put("detail", detail);
        return json;
    }
}
