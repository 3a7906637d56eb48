package io.stowage.scenario;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Checks that an expectation uses only field names and enumeration values that a reply can have. */
final class ReplyNames {
    private static final Set<String> OPTIONAL =
            new HashSet<>(List.of("reason", "expected", "found", "message", ReplyReader.FUNNEL));
    private static final Set<String> ALL = new HashSet<>(
            List.of("result", "position", "time", Exchange.CLUSTER, ReplyReader.STATE_HASH, ReplyReader.LOCATIONS));
    private static final Map<String, Set<String>> ENUM_VALUES = new HashMap<>();
    private static final Set<String> TEXTS = new HashSet<>();

    static {
        ENUM_VALUES.put("result", new TreeSet<>(Fields.namesOf(ResultCode.class)));
        ENUM_VALUES.put("reason", new TreeSet<>(Fields.namesOf(Reason.class)));
        SchemaMessage.all().values().stream()
                .filter(message -> message.name().endsWith("Reply"))
                .forEach(message -> addBlock(message.body()));
    }

    private ReplyNames() {}

    private static void addBlock(final SchemaBlock block) {
        ALL.addAll(Shorthand.names(block));
        block.fields().forEach(ReplyNames::addField);
        block.groups().forEach(ReplyNames::addBlock);
    }

    private static void addField(final SchemaField field) {
        ALL.add(field.name());
        if (field.isOptional()) {
            OPTIONAL.add(field.name());
        }
        if (field.kind() == SchemaField.Kind.ENUM) {
            ENUM_VALUES
                    .computeIfAbsent(field.name(), name -> new TreeSet<>())
                    .addAll(field.values().keySet());
        } else if (field.kind() == SchemaField.Kind.TEXT) {
            TEXTS.add(field.name());
        }
        field.members().forEach(ReplyNames::addField);
    }

    /**
     * Throws {@link BadLine} for an unknown name.
     *
     * @param found the corresponding part of the reply; if it is missing, the names of all replies are accepted.
     */
    static void check(final String path, final JsonNode expected, final JsonNode found) {
        if (expected.isArray()) {
            for (int i = 0; i < expected.size(); i++) {
                check(path + "[" + i + "]", expected.get(i), found.path(i));
            }
        } else if (expected.isObject() && !Expectation.isBound(expected)) {
            final Set<String> known = new LinkedHashSet<>(found.isMissingNode() ? ALL : found.propertyNames());
            known.addAll(OPTIONAL);
            final Fields fields = Fields.of(expected, path + ".", known);
            for (final String name : expected.propertyNames()) {
                final Set<String> values = ENUM_VALUES.get(name);
                // The result is an enumeration at the top level, but may be text in a row.
                final boolean mayBeText = path.contains("[") && TEXTS.contains(name);
                if (values != null && !mayBeText && expected.get(name).isString()) {
                    fields.oneOf(name, values);
                }
                check(path + "." + name, expected.get(name), found.path(name));
            }
        }
    }
}
