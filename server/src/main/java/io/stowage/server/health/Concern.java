package io.stowage.server.health;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One whom a finding concerns.
 *
 * @param kind   as in {@code chunk}.
 * @param name   as people call it.
 * @param detail what is wrong there; empty: what the finding says.
 */
public record Concern(String kind, int id, String name, String detail) {
    public static Concern of(final String kind, final int id, final String name) {
        return new Concern(kind, id, name, "");
    }

    /** As in {@code chunk 7 (n3:10201)}. */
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
