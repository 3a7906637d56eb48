package io.stowage.tools.journal.diff;

import io.stowage.engine.Engine;
import io.stowage.tools.journal.source.StateListing;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Computes which rows were added, removed or changed between two engine states. */
final class StateChanges {
    /** The last-contact timestamps. They are ignored, because they change with every keepalive or heartbeat. */
    private static final Set<String> LAST_CONTACT_FIELDS = Set.of("lastKeepAlive", "lastSeen");

    private StateChanges() {}

    /** How a row changed. */
    enum Change {
        ADDED,
        REMOVED,
        CHANGED
    }

    /**
     * The old and new value of a field.
     *
     * @param before empty if the field was absent.
     * @param after empty if the field is now absent.
     */
    record Values(String before, String after) {}

    /**
     * A row that differs between the two states.
     *
     * @param key the row's identifier within its kind.
     * @param fields the changed fields, or all fields of an added or removed row.
     */
    record Row(StateListing.Kind kind, String key, Change change, Map<String, Values> fields) {}

    /** Returns the engine's current rows as field maps, by kind and key. */
    static Map<StateListing.Kind, Map<String, Map<String, String>>> capture(
            final StateListing listing, final Engine engine) {
        final Map<StateListing.Kind, Map<String, Map<String, String>>> state = new EnumMap<>(StateListing.Kind.class);
        for (final StateListing.Kind kind : StateListing.Kind.values()) {
            state.put(kind, listing.rows(engine, kind));
        }
        return state;
    }

    /** Returns the rows that differ between two states, grouped by kind. */
    static List<Row> between(
            final Map<StateListing.Kind, Map<String, Map<String, String>>> before,
            final Map<StateListing.Kind, Map<String, Map<String, String>>> after) {
        final List<Row> changes = new ArrayList<>();
        for (final StateListing.Kind kind : StateListing.Kind.values()) {
            final Map<String, Map<String, String>> then = before.getOrDefault(kind, Map.of());
            final Map<String, Map<String, String>> now = after.getOrDefault(kind, Map.of());
            then.forEach((key, row) -> {
                if (!now.containsKey(key)) {
                    changes.add(new Row(kind, key, Change.REMOVED, fields(row, Map.of())));
                }
            });
            now.forEach((key, row) -> {
                final Map<String, Values> fields = fields(then.getOrDefault(key, Map.of()), row);
                if (!then.containsKey(key)) {
                    changes.add(new Row(kind, key, Change.ADDED, fields));
                } else if (!fields.isEmpty()) {
                    changes.add(new Row(kind, key, Change.CHANGED, fields));
                }
            });
        }
        return changes;
    }

    private static Map<String, Values> fields(final Map<String, String> before, final Map<String, String> after) {
        final Map<String, Values> fields = new LinkedHashMap<>();
        final Map<String, String> all = new LinkedHashMap<>(before);
        all.putAll(after);
        for (final String name : all.keySet()) {
            final Values values = new Values(before.getOrDefault(name, ""), after.getOrDefault(name, ""));
            if (!values.before().equals(values.after()) && !LAST_CONTACT_FIELDS.contains(name)) {
                fields.put(name, values);
            }
        }
        return fields;
    }
}
