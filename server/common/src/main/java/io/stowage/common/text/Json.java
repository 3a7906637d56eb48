package io.stowage.common.text;

import io.stowage.probe.Reading;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes the tools' JSON output. Maps and records keep their order, an unavailable reading becomes {@code
 * {"unavailable": reason}}, and unknown types become strings. A top-level list has one element per line, so that it
 * works with diff and grep.
 */
public final class Json {
    private static final JsonFactory FACTORY = new JsonFactory();

    private Json() {}

    /** An ordered JSON object that is built by chained calls. */
    public static final class Fields extends LinkedHashMap<String, @Nullable Object> {
        private static final long serialVersionUID = 1L;

        private Fields() {}

        public Fields with(final String name, final @Nullable Object value) {
            put(name, value);
            return this;
        }
    }

    /** Starts an object with its first field. */
    public static Fields with(final String name, final @Nullable Object value) {
        return new Fields().with(name, value);
    }

    /** Builds an ordered JSON object from alternating names and values. */
    public static Map<String, @Nullable Object> object(final @Nullable Object... namesAndValues) {
        final Map<String, @Nullable Object> object = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            object.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return object;
    }

    /**
     * Serialises a value on one line.
     *
     * @param value a map, record, iterable, number, string or null.
     */
    public static String line(final @Nullable Object value) {
        final StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(tools.jackson.core.ObjectWriteContext.empty(), text)) {
            write(json, value);
        }
        // Remaining unprintable characters can only be inside strings, where these escapes are valid JSON.
        return Printable.of(text.toString());
    }

    /**
     * Serialises a list with one element per line, and any other value on one line.
     *
     * @param value a map, record, iterable, number, string or null.
     */
    public static String page(final @Nullable Object value) {
        if (!(value instanceof Iterable<?> elements)) {
            return line(value);
        }
        final StringBuilder page = new StringBuilder("[");
        String separator = "\n";
        for (final Object element : elements) {
            page.append(separator).append(line(element));
            separator = ",\n";
        }
        return page.append(page.length() == 1 ? "]" : "\n]").toString();
    }

    private static void write(final JsonGenerator json, final @Nullable Object value) {
        switch (value) {
            case null -> json.writeNull();
            case Map<?, ?> map -> {
                json.writeStartObject();
                map.forEach((name, member) -> {
                    json.writeName(String.valueOf(name));
                    write(json, member);
                });
                json.writeEndObject();
            }
            case Iterable<?> elements
            when !(value instanceof java.nio.file.Path) -> {
                json.writeStartArray();
                elements.forEach(element -> write(json, element));
                json.writeEndArray();
            }
            case Reading.Measured<?>(Object measured) -> write(json, measured);
            case Reading.Unavailable<?>(String reason) -> write(json, object("unavailable", reason));
            case Record components -> write(json, members(components));
            case Boolean truth -> json.writeBoolean(truth);
            case Integer number -> json.writeNumber(number);
            case Long number -> json.writeNumber(number);
            case Double number -> json.writeNumber(number);
            default -> json.writeString(value.toString());
        }
    }

    private static Map<String, @Nullable Object> members(final Record components) {
        final Map<String, @Nullable Object> members = new LinkedHashMap<>();
        for (final RecordComponent component : components.getClass().getRecordComponents()) {
            try {
                members.put(component.getName(), component.getAccessor().invoke(components));
            } catch (final IllegalAccessException | InvocationTargetException e) {
                throw new IllegalStateException("cannot read " + component + " of " + components.getClass(), e);
            }
        }
        return members;
    }
}
