package io.stowage.scenario;

import io.stowage.codecs.Priority;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Defines how the JSON form differs from the SBE schema: optional fields, {@code "ec":"4+2"}, the tiers of a keepalive,
 * and sets of widths.
 */
final class Shorthand {
    static final String EC = "ec";
    static final String EC_DATA = "ecData";
    static final String EC_PARITY = "ecParity";
    static final String REPLICAS = "replicas";

    /**
     * The name of the report field that lists the widths (segments per extent) in use: a bit set in the schema, a list
     * in JSON.
     */
    static final String WIDTHS = "widths";

    private static final String TIER = "tier";
    static final String THIN_USED = "thinUsed";
    static final String TIERS = "tiers";
    static final Set<String> TIER_FIELDS = Set.of("total", "failed", THIN_USED);
    static final List<String> PRIORITIES = Fields.namesOf(Priority.class);

    /**
     * The required fields, by plain or message-qualified name. All others are optional, so that existing scenarios stay
     * valid when a field is added.
     */
    private static final Set<String> REQUIRED = Set.of(
            "chunk",
            "node",
            "em",
            "member",
            "key",
            "value",
            "kind",
            TIER,
            "provision",
            "version",
            "on",
            "ip",
            "dataIp",
            "port",
            "replace",
            REPLICAS,
            "source",
            "destination",
            "generation",
            "seed",
            "sessionId",
            "startMinute",
            "endMinute",
            "rowCount",
            "total",
            "fence",
            "items",
            "rows",
            "members",
            "ems",
            TIERS,
            "chunks",
            "CreatePool.name",
            "RemovePool.pool",
            "MoveChunk.pool",
            "SetPoolConfig.pool",
            "ResetPoolConfig.pool",
            "HoldCapability.capabilities",
            "LeaseOwnerQuery.segments",
            "PlacementCheckQuery.chunks",
            "EmHeartbeat.unusable.bytes",
            "FreeForAllocation.segmentBytes",
            "FreeForReposition.segmentBytes",
            "UpdateProvision.rows.bytes",
            "UpdateProvision.rows.segments",
            "RemoveExtents.rows.bytes",
            "RemoveExtents.rows.segments");

    /** Fields that default to 1, because 0 makes no sense for them. */
    private static final Set<String> ONE_IF_LEFT_OUT = Set.of("extents", "firstNewChunk");

    /** The identifying fields, which come first in a JSON object, in this order. */
    private static final List<String> FIRST = List.of(
            "result",
            "chunk",
            "source",
            "destination",
            "node",
            "domain",
            "em",
            "member",
            "key",
            "dataIp",
            "ip",
            "port",
            "pool",
            "name",
            "version",
            "kind",
            "purpose",
            TIER,
            "provision",
            "priority",
            REPLICAS,
            "segments",
            "bytes");

    private Shorthand() {}

    static boolean isRequired(final String path, final String name) {
        return REQUIRED.contains(name) || REQUIRED.contains(path);
    }

    static long defaultValue(final String name) {
        return ONE_IF_LEFT_OUT.contains(name) ? 1 : 0;
    }

    /**
     * Returns the sort key of a field within its JSON object: identifying fields come first, in a fixed order, and all
     * others share the highest key.
     */
    static int rank(final String name) {
        final int place = FIRST.indexOf(name);
        return place < 0 ? FIRST.size() : place;
    }

    /** Returns the JSON field names that are permitted for an SBE message or group entry. */
    static Set<String> names(final SchemaBlock block) {
        final Set<String> names = new TreeSet<>();
        block.fields().forEach(field -> names.add(field.name()));
        block.groups().forEach(group -> names.add(group.name()));
        if (names.remove(EC_DATA) && names.remove(EC_PARITY)) {
            names.add(EC);
        }
        return names;
    }

    /**
     * Returns the fields with the JSON shorthands expanded: the {@code widths} list becomes a bit set, and
     * {@code "ec":"4+2"} becomes data and parity shard counts.
     */
    static Fields expand(final Fields given) {
        final Fields fields = given.has(WIDTHS) ? given.with(WIDTHS, given.bits(WIDTHS)) : given;
        if (!fields.has(EC)) {
            return fields;
        }
        final Resiliency resiliency = Resiliency.of(fields);
        return fields.with(REPLICAS, 0).with(EC_DATA, resiliency.ecData()).with(EC_PARITY, resiliency.ecParity());
    }

    /** Converts a keepalive's {@code tiers} object, keyed by tier name, to the schema's rows. */
    static List<Fields> tiers(final Fields keepAlive, final SchemaBlock group) {
        final List<Fields> rows = new ArrayList<>();
        final List<String> names = Fields.namesOf(Tier.class);
        keepAlive.required(group.name());
        final Fields tiers = keepAlive.object(group.name(), names);
        for (final String name : names) {
            if (tiers.has(name)) {
                Fields row = tiers.object(name, TIER_FIELDS);
                if (row.has(THIN_USED)) {
                    final Fields used = row.object(THIN_USED, PRIORITIES);
                    for (final String priority : PRIORITIES) {
                        row = row.with(thinUsed(priority), used.size(priority, 0));
                    }
                }
                rows.add(row.with(TIER, name));
            }
        }
        return rows;
    }

    /**
     * Rewrites decoded fields in place as JSON shorthands: data and parity shard counts become {@code "ec":"4+2"}, and
     * the {@code widths} bit set becomes a list.
     */
    static void shorten(final ObjectNode object) {
        if (object.has(EC_DATA) || object.has(EC_PARITY)) {
            final long data = take(object, EC_DATA);
            object.put(EC, data + "+" + take(object, EC_PARITY));
            object.remove(REPLICAS);
        }
        if (object.has(WIDTHS)) {
            final BitSet widths = BitSet.valueOf(new long[] {take(object, WIDTHS)});
            widths.stream().forEach(object.putArray(WIDTHS)::add);
        }
    }

    static ObjectNode tiers(final ArrayNode rows) {
        final ObjectNode tiers = JsonNodeFactory.instance.objectNode();
        for (final JsonNode each : rows) {
            final ObjectNode row = (ObjectNode) each;
            final ObjectNode used = JsonNodeFactory.instance.objectNode();
            for (final String priority : PRIORITIES) {
                if (row.has(thinUsed(priority))) {
                    used.set(priority, row.remove(thinUsed(priority)));
                }
            }
            if (!used.isEmpty()) {
                row.set(THIN_USED, used);
            }
            tiers.set(row.remove(TIER).stringValue(), row);
        }
        return tiers;
    }

    /**
     * Returns the name of the keepalive field with a priority's measured thin bytes, such as thinUsedNormal for NORMAL.
     */
    private static String thinUsed(final String priority) {
        return THIN_USED + priority.charAt(0) + priority.substring(1).toLowerCase(Locale.ROOT);
    }

    private static long take(final ObjectNode object, final String name) {
        return object.has(name) ? object.remove(name).longValue() : 0;
    }
}
