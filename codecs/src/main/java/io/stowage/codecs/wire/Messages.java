package io.stowage.codecs.wire;

import io.stowage.codecs.MessageHeaderDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Lists the schema's messages and finds their generated decoder classes. It looks up classes by name, so
 * call it once, not for each frame. Thread-safe.
 */
public final class Messages {
    private static final String PACKAGE = MessageHeaderDecoder.class.getPackageName() + ".";
    private static final String DECODER = "Decoder";

    /**
     * By decoder class in wire order: the template id, or 0 for a group, and the block length in each schema version.
     * The table is generated, because deriving it from the codecs slows every start.
     */
    private static final Map<String, int[]> LAYOUTS = readLayouts();

    private Messages() {}

    /** Returns the names of all messages, by template id. */
    public static Map<Integer, String> names() {
        final Map<Integer, String> names = new TreeMap<>();
        LAYOUTS.forEach((type, layout) -> {
            if (layout[0] != 0) {
                names.put(layout[0], type.substring(0, type.length() - DECODER.length()));
            }
        });
        return names;
    }

    /** Returns the generated decoder class for a message name. */
    public static Class<?> decoder(final String name) {
        try {
            return Class.forName(PACKAGE + name + DECODER);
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
        final String prefix = decoder.getName().substring(PACKAGE.length()) + '$';
        final List<Class<?>> groups = new ArrayList<>();
        for (final String type : LAYOUTS.keySet()) {
            if (type.startsWith(prefix) && type.indexOf('$', prefix.length()) < 0) {
                groups.add(decoder(type.substring(0, type.length() - DECODER.length())));
            }
        }
        return groups;
    }

    static int blockLength(final Class<?> decoder, final int version) {
        final int[] layout = LAYOUTS.get(decoder.getName().replace(PACKAGE, ""));
        if (layout == null) {
            throw new IllegalStateException(decoder + " is no message or group of the schema");
        }
        return layout[Math.clamp(version + 1L, 1, layout.length - 1)];
    }

    private static Map<String, int[]> readLayouts() {
        try (InputStream in =
                Objects.requireNonNull(Messages.class.getResourceAsStream("layouts.txt"), "layouts.txt")) {
            final Map<String, int[]> layouts = new LinkedHashMap<>();
            new String(in.readAllBytes(), StandardCharsets.US_ASCII).lines().forEach(line -> {
                final String[] words = line.split(" ", -1);
                final int[] layout = new int[words.length - 1];
                Arrays.setAll(layout, i -> Integer.parseInt(words[i + 1]));
                layouts.put(words[0], layout);
            });
            return layouts;
        } catch (final IOException e) {
            throw new UncheckedIOException("the message layouts in this program cannot be read", e);
        }
    }
}
