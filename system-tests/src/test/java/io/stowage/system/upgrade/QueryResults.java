package io.stowage.system.upgrade;

import io.stowage.tools.Cli;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** A server's replies to a list of queries, for comparing the state that two versions or runs report. */
record QueryResults(List<String> queries, List<JsonNode> replies) {
    /**
     * The fields that depend on the run instead of the stored state, and are not compared: time and log position
     * advance, members use whichever ports are free, and the feature level follows the build unless it is held. What
     * limits a rebuild is only observed, and is not stored.
     */
    private static final Set<String> IGNORED_FIELDS = Set.of(
            "position",
            "time",
            "silentMs",
            "slotsBackInMs",
            "refusedMs",
            "runningMs",
            "idleMs",
            "soonestMs",
            "latestMs",
            "plan",
            "inWindow",
            "commands",
            "endpoint",
            "lostAt",
            "level",
            "newestLevel",
            "levelHeldBy",
            "rebuildLimit",
            "rebuildRemedy",
            "limitingNode",
            "copyLimit",
            "idleSlotsMs",
            "rebuildsPerHour");

    static QueryResults of(final String queries, final String replies) {
        final List<String> queryLines = queries.lines().toList();
        final List<JsonNode> parsedReplies = replies.lines().map(Cli::parse).toList();
        if (queryLines.size() != parsedReplies.size()) {
            throw new AssertionError(queryLines.size() + " questions, " + parsedReplies.size() + " answers");
        }
        return new QueryResults(queryLines, parsedReplies);
    }

    /** Returns the reply to a query. */
    JsonNode replyTo(final String query) {
        return replies.get(queries.indexOf(query));
    }

    /**
     * Returns a line for each field that is missing or different in {@code later}, the replies to the same queries.
     * Ignores new fields and settings, fields that depend on time or environment, the fields in {@code corrections},
     * and a safety version that rose by one.
     */
    List<String> differencesIn(final QueryResults later, final Set<Correction> corrections) {
        final List<String> changes = new ArrayList<>();
        final Iterator<JsonNode> now = later.replies.iterator();
        for (int i = 0; i < replies.size(); i++) {
            final String query = Cli.parse(queries.get(i)).get("command").stringValue();
            compare(query, queries.get(i), replies.get(i), now.next(), corrections, changes);
        }
        return changes;
    }

    private static void compare(
            final String query,
            final String where,
            final JsonNode then,
            final JsonNode now,
            final Set<Correction> corrections,
            final List<String> changes) {
        if (then.isObject() && now.isObject()) {
            for (final Map.Entry<String, JsonNode> field : then.properties()) {
                final String name = field.getKey();
                if (!IGNORED_FIELDS.contains(name)
                        && corrections.stream().noneMatch(each -> each.appliesTo(query, name))) {
                    compare(query, where + ' ' + name, field.getValue(), now.path(name), corrections, changes);
                }
            }
        } else if (then.isArray()
                && (then.size() == now.size() || (query.equals("config") && then.size() < now.size()))) {
            for (int i = 0; i < then.size(); i++) {
                compare(query, where + '[' + i + ']', then.get(i), now.get(i), corrections, changes);
            }
        } else if (!then.equals(now) && !isRaisedByRestore(where, then, now)) {
            changes.add(where + ": then " + then + ", now " + now);
        }
    }

    /**
     * Returns whether the field path {@code where} names {@code safetyVersion} and its value rose by exactly one. That
     * is expected, because a server raises it once when it starts from a copied data directory.
     */
    private static boolean isRaisedByRestore(final String where, final JsonNode then, final JsonNode now) {
        return where.endsWith(" safetyVersion") && now.isNumber() && now.longValue() == then.longValue() + 1;
    }
}
