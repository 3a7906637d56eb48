package io.stowage.tools.cluster;

import io.stowage.tools.output.Json;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One whom a finding concerns.
 *
 * @param kind   as in {@code chunk}.
 * @param name   as people call it.
 * @param detail what is wrong there; empty: what the finding says.
 */
record Concern(String kind, int id, String name, String detail) {
    static Concern of(final String kind, final int id, final String name) {
        return new Concern(kind, id, name, "");
    }

    /** As in {@code chunk 7 (n3:10201)}. */
    String text() {
        return kind + ' ' + id + (name.isEmpty() ? "" : " (" + name + ')') + (detail.isEmpty() ? "" : ": " + detail);
    }

    Map<String, @Nullable Object> json() {
        return Json.object("kind", kind, "id", id, "name", name, "detail", detail);
    }
}
