package io.stowage.tools.baseline;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import uk.co.real_logic.sbe.xml.CompositeType;
import uk.co.real_logic.sbe.xml.EncodedDataType;
import uk.co.real_logic.sbe.xml.EnumType;
import uk.co.real_logic.sbe.xml.Field;
import uk.co.real_logic.sbe.xml.Message;
import uk.co.real_logic.sbe.xml.MessageSchema;
import uk.co.real_logic.sbe.xml.Type;

/**
 * Describes what clients rely on in an SBE schema: each field's offset and type, and the meaning of each ID and enum
 * value. Adding messages, enum values, or fields at the end of a block changes none of these facts.
 */
record SchemaFacts(MessageSchema schema, InterfaceFacts facts) {
    static SchemaFacts of(final MessageSchema schema) {
        final SchemaFacts all = new SchemaFacts(schema, new InterfaceFacts());
        all.facts.add("schema", "id " + schema.id(), schema.byteOrder().toString());
        schema.types().forEach(all::add);
        schema.messages().forEach(all::add);
        return all;
    }

    private void add(final Type type) {
        if (type instanceof EnumType constants) {
            constants
                    .validValues()
                    .forEach(value -> facts.add(
                            "enumeration " + type.name() + ", value " + value.name(),
                            value.primitiveValue().toString()));
            facts.add("enumeration " + type.name(), constants.encodingType().primitiveName());
        } else if (type instanceof CompositeType composite) {
            // A composite cannot grow, because its length is part of the layout of every message that contains it.
            facts.add("composite " + type.name(), composite.encodedLength() + " bytes");
            int offset = 0;
            for (final Type member : composite.getTypeList()) {
                facts.add("composite " + type.name() + ", field " + member.name(), typeOf(member), "at byte " + offset);
                offset += Math.max(0, member.encodedLength());
            }
        }
    }

    private void add(final Message message) {
        facts.add("message " + message.name(), "id " + message.id(), variableLengthParts(message.fields()));
        facts.add("message id " + message.id(), message.name());
        add("message " + message.name(), message.fields());
    }

    private void add(final String parent, final List<Field> fields) {
        for (final Field field : fields) {
            if (field.dimensionType() != null) {
                final String group = parent + ", group " + field.name();
                facts.add(
                        group,
                        "id " + field.id(),
                        field.dimensionType().name(),
                        variableLengthParts(field.groupFields()));
                add(group, field.groupFields());
            } else {
                facts.add(
                        parent + ", field " + field.name(), "id " + field.id(), typeOf(field.type()), position(field));
            }
        }
    }

    /**
     * Describes the sequence of groups and variable-length fields that follows the fixed fields. It must not change: an
     * old client would mistake an added one for the start of the next message.
     */
    private static String variableLengthParts(final List<Field> fields) {
        final String names =
                fields.stream().filter(SchemaFacts::isVariable).map(Field::name).collect(Collectors.joining(" and "));
        return names.isEmpty() ? "without groups and texts" : "followed by " + names;
    }

    private static boolean isVariable(final Field field) {
        return field.dimensionType() != null || isText(field.type());
    }

    private static boolean isText(final Type type) {
        return type instanceof CompositeType parts && parts.getType("varData") != null;
    }

    private static String position(final Field field) {
        return isVariable(field) ? "at the end" : "at byte " + field.computedOffset();
    }

    private static String typeOf(final Type type) {
        return type instanceof EncodedDataType data
                ? data.primitiveType().primitiveName() + (data.length() == 1 ? "" : "[" + data.length() + "]")
                : type.referencedName() == null ? type.name() : type.referencedName();
    }

    /**
     * Returns a breaking change for each field that was added to a message of {@code released} without a
     * {@code sinceVersion} above that schema's version. A decoder would read such a field beyond the end of an old
     * message.
     */
    List<BreakingChange> unversionedAdditionsSince(final MessageSchema released) {
        final List<BreakingChange> unversioned = new ArrayList<>();
        for (final Message message : schema.messages()) {
            final Message old = released.getMessage(message.id());
            if (old != null) {
                compare("message " + message.name(), old.fields(), message.fields(), released.version(), unversioned);
            }
        }
        return unversioned;
    }

    private static void compare(
            final String parent,
            final List<Field> old,
            final List<Field> now,
            final int version,
            final List<BreakingChange> unversioned) {
        for (final Field field : now) {
            final Field before = old.stream()
                    .filter(other -> other.name().equals(field.name()))
                    .findFirst()
                    .orElse(null);
            if (before == null && field.sinceVersion() <= version) {
                unversioned.add(new BreakingChange(
                        parent + ", field " + field.name(),
                        "is new, but does not say so; give it sinceVersion=\"" + (version + 1)
                                + "\" and raise the schema's version to that"));
            } else if (before != null && before.groupFields() != null && field.groupFields() != null) {
                compare(
                        parent + ", group " + field.name(),
                        before.groupFields(),
                        field.groupFields(),
                        version,
                        unversioned);
            }
        }
    }
}
