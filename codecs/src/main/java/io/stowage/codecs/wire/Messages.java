package io.stowage.codecs.wire;

import io.stowage.codecs.MessageHeaderDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lists the schema's messages and finds their generated decoder classes. It reads the schema and uses reflection, so
 * call it once, not for each frame. Thread-safe.
 */
public final class Messages {
    private static final String SCHEMA = "/io/stowage/codecs/stowage-schema.xml";
    private static final Pattern MESSAGE = Pattern.compile("<sbe:message name=\"(\\w+)\" id=\"(\\d+)\"");
    private static final String DECODER = "Decoder";

    private Messages() {}

    /** Returns the names of all messages, by template id. */
    public static Map<Integer, String> names() {
        final Map<Integer, String> names = new TreeMap<>();
        final Matcher messages = MESSAGE.matcher(schema());
        while (messages.find()) {
            names.put(Integer.valueOf(messages.group(2)), messages.group(1));
        }
        return names;
    }

    /** Returns the generated decoder class for a message name. */
    public static Class<?> decoder(final String name) {
        try {
            return Class.forName(MessageHeaderDecoder.class.getPackageName() + "." + name + DECODER);
        } catch (final ClassNotFoundException e) {
            throw new IllegalStateException("no codecs were generated for " + name, e);
        }
    }

    /**
     * Returns the repeating groups of a message, or those nested in a group.
     *
     * @param decoder the generated decoder class of the message or group.
     * @return their decoder classes, in wire order.
     */
    public static List<Class<?>> groups(final Class<?> decoder) {
        return Arrays.stream(decoder.getDeclaredClasses())
                .filter(nested -> nested.getSimpleName().endsWith(DECODER))
                .<Class<?>>map(nested -> nested)
                .sorted(Comparator.comparingLong(group -> fieldId(decoder, group)))
                .toList();
    }

    /**
     * Returns a group's field id. The ids increase in wire order, because the schema may not add a group to an existing
     * message.
     */
    private static long fieldId(final Class<?> decoder, final Class<?> group) {
        final String name = group.getSimpleName();
        try {
            return (long) decoder.getMethod(Character.toLowerCase(name.charAt(0)) + name.substring(1) + "Id")
                    .invoke(null);
        } catch (final NoSuchMethodException | IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException(decoder + " was not generated from the schema", e);
        }
    }

    private static String schema() {
        try (InputStream in = Messages.class.getResourceAsStream(SCHEMA)) {
            if (in == null) {
                throw new IllegalStateException("the schema is not in this program");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new UncheckedIOException("the schema in this program cannot be read", e);
        }
    }
}
