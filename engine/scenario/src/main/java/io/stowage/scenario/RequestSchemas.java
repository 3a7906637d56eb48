package io.stowage.scenario;

import static io.stowage.scenario.JsonSchemas.add;
import static io.stowage.scenario.SchemaComponents.entryName;
import static io.stowage.scenario.SchemaComponents.int64;
import static io.stowage.scenario.SchemaComponents.list;
import static io.stowage.scenario.SchemaComponents.type;

import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.Protocol;
import io.stowage.codecs.wire.Templates;
import tools.jackson.databind.node.ObjectNode;

/** Builds the JSON Schemas for the input of {@link RequestLine} and {@link FrameWriter}. */
final class RequestSchemas {
    /** No enumeration that filters rows can have more values. */
    private static final int MAX_FILTER_VALUES = 256;

    private final SchemaComponents components;

    RequestSchemas(final SchemaComponents components) {
        this.components = components;
    }

    ObjectNode of(final String name, final SchemaMessage message) {
        final boolean isQuery = Templates.isQuery(message.templateId());
        final ObjectNode schema = closedObject("The fields of " + name);
        final Sender sender = Sender.of(message.templateId());
        if (sender == Sender.EXTENT_MANAGER) {
            add(schema, Exchange.EM, id("ID of the extent manager", 1), true);
        }
        addFields(schema, SchemaComponents.capitalised(name), message.body(), isQuery);
        if (name.equals(SpecialCommands.REPORT_SPACE)) {
            add(schema, Shorthand.WIDTHS, widths(), false);
        } else if (message.templateId() == RegisterChunkDecoder.TEMPLATE_ID) {
            add(schema, Exchange.CHUNK, id("The ID that is stored on the disk; 0: none", 0), false);
            add(
                    schema,
                    Exchange.INCARNATION,
                    int64("The incarnation in the chunk's keepalives. Give it together with keepsId"),
                    false);
        }
        for (final SchemaField state : RowFilter.fieldsOf(message)) {
            add(
                    schema,
                    state.name(),
                    list(components.enumeration(state), "Only rows with one of these values")
                            .put("maxItems", MAX_FILTER_VALUES),
                    false);
        }
        if (sender == Sender.EXTENT_MANAGER || sender == Sender.CHUNK) {
            add(schema, Exchange.INCARNATION, int64("Increase it when a new process takes over. Default: 1"), false);
        }
        if (!isQuery) {
            final ObjectNode cluster = type("string").put("description", "If given, must be the cluster's UUID");
            add(schema, Exchange.CLUSTER, cluster, false);
        }
        return schema;
    }

    private void addFields(final ObjectNode schema, final String name, final SchemaBlock block, final boolean isQuery) {
        for (final SchemaField field : block.fields()) {
            switch (field.name()) {
                case Shorthand.EC_PARITY -> {}
                case Shorthand.EC_DATA -> add(schema, Shorthand.EC, erasureCode(), false);
                case Shorthand.REPLICAS ->
                    add(schema, field.name(), value(field).put("description", "Replicas. Give this or ec"), false);
                case Shorthand.WIDTHS -> add(schema, field.name(), widths(), false);
                case Paging.AFTER ->
                    add(schema, field.name(), id("Asks for one page: 0, then the previous page's next", 0), false);
                default -> {
                    // In a listing, the chunk is an optional filter.
                    final boolean selects =
                            block.has(Paging.AFTER) && field.name().equals(Exchange.CHUNK);
                    add(schema, field.name(), value(field), field.isRequired() && !selects);
                }
            }
        }
        for (final SchemaBlock group : block.groups()) {
            // Lists are optional in queries, because a URL cannot express an empty list.
            add(schema, group.name(), group(name, group), group.isRequired() && !isQuery);
        }
    }

    private ObjectNode group(final String parent, final SchemaBlock group) {
        if (group.name().equals(Shorthand.TIERS)) {
            return tiers(group);
        }
        final ObjectNode entry;
        if (group.isPlainList()) {
            entry = value(group.fields().getFirst());
        } else {
            final ObjectNode object = closedObject(group.description());
            addFields(object, entryName(parent, group), group, false);
            entry = components.define(entryName(parent, group), object);
        }
        return list(entry, group.description()).put("maxItems", Protocol.MAX_GROUP_ENTRIES);
    }

    private ObjectNode tiers(final SchemaBlock group) {
        final ObjectNode used = closedObject("Measured bytes of thin segments, by priority");
        Shorthand.PRIORITIES.forEach(
                priority -> add(used, priority, int64("Bytes").put("minimum", 0), false));
        final ObjectNode tier = closedObject("The space of one tier of a chunk");
        for (final SchemaField field : group.fields()) {
            if (Shorthand.TIER_FIELDS.contains(field.name())) {
                add(tier, field.name(), value(field), field.isRequired());
            }
        }
        add(tier, Shorthand.THIN_USED, components.define("ThinUsed", used), false);
        final ObjectNode tiers = closedObject(group.description());
        Fields.namesOf(Tier.class).forEach(name -> add(tiers, name, components.define("TierSpace", tier), false));
        return components.define("Tiers", tiers);
    }

    private ObjectNode value(final SchemaField field) {
        if (field.kind() == SchemaField.Kind.OBJECT) {
            final ObjectNode object = closedObject("As " + field.typeName() + "; a missing field is 0");
            field.members().forEach(member -> add(object, member.name(), value(member), member.isRequired()));
            return components.define(field.typeName() + "Input", object).put("description", field.description());
        }
        final ObjectNode schema = components.value(field);
        if (field.kind() == SchemaField.Kind.TEXT) {
            schema.put("maxLength", field.length());
        }
        if (field.kind() == SchemaField.Kind.NUMBER && field.minimum() != Long.MIN_VALUE) {
            schema.put("minimum", field.minimum());
        }
        if (field.kind() == SchemaField.Kind.NUMBER && field.maximum() != Long.MAX_VALUE) {
            schema.put("maximum", field.maximum());
        }
        // Avoid the keyword 'default', which makes some generators treat the field as mandatory.
        if (!field.isRequired() && !field.isOptional()) {
            if (field.kind() == SchemaField.Kind.ENUM && field.values().containsValue(0L)) {
                schema.put("description", field.description() + ". Default: " + field.nameOf(0));
            } else if (field.defaultValue() != 0) {
                schema.put("description", field.description() + ". Default: " + field.defaultValue());
            }
        }
        return schema;
    }

    private static ObjectNode erasureCode() {
        return type("string")
                .put("pattern", "^[0-9]{1,3}\\+[0-9]{1,3}$")
                .put("description", "Data and parity shards, as in 4+2. Give this or replicas");
    }

    private static ObjectNode widths() {
        return list(
                type("integer").put("format", "int32").put("minimum", 0).put("maximum", Long.SIZE - 1),
                "The numbers of segments that the extents have, as in [3, 6]");
    }

    private static ObjectNode id(final String description, final int minimum) {
        return int64(description).put("minimum", minimum).put("maximum", Fields.UINT32_MAX);
    }

    private static ObjectNode closedObject(final String description) {
        return JsonSchemas.object(description).put("additionalProperties", false);
    }
}
