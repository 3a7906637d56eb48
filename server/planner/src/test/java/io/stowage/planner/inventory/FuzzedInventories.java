package io.stowage.planner.inventory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.stowage.common.text.ToolException;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/**
 * A Jazzer target for the inventory readers. The files must be refused with a {@link ToolException} that names the
 * cause, or give an inventory that passes {@link InventoryInvariants}. Either must take bounded memory.
 *
 * <p>The first byte of the input chooses the options. The rest is up to three files, with form feeds between them.
 */
public final class FuzzedInventories {
    private static final Path EXAMPLES = Path.of("src/test/resources/inventories");
    private static final Path TEXTS = Path.of("src/test/resources/fuzz/inventory-texts.txt");
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final int MAX_FILES = 3;

    /** A short table may describe the most disks that an inventory can have. They fit into this, garbage included. */
    private static final long MAX_ALLOCATED_BYTES = 1L << 30;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** What shows in a message that passes on a failure of the code, in place of a fault of the file. */
    private static final Pattern INTERNALS =
            Pattern.compile("\\bnull\\b|\\w(Exception|Error)\\b|\\bjava\\.|For input string|out of bounds");

    private static final List<Hints> OPTIONS = List.of(
            new Hints(),
            new Hints(new Redundancy(4, 6), 600_000L, true, null, null, null, Map.of(), null, null, null),
            new Hints(null, null, false, "none", "none", "default", Map.of(), "TB", "%", Hints.DecimalMark.POINT),
            new Hints(null, null, false, "rack", null, null, Map.of(), "GiB", "fraction", Hints.DecimalMark.COMMA),
            new Hints(null, 0L, false, null, null, null, Map.of("disk-size", "size", "state", "none"), "B", "B", null));

    private FuzzedInventories() {}

    /** Returns the example files, a small cluster in each format, and texts with what neither has. */
    public static List<byte[]> corpus() throws IOException {
        final List<String> texts = new ArrayList<>();
        try (Stream<Path> files = Files.list(EXAMPLES)) {
            for (final Path file : files.sorted().toList()) {
                // The short listing is refused without an option.
                if (!file.toString().matches(".*(\\.answer\\.json|README\\.md|-short\\.listing)")) {
                    texts.add(Files.readString(file));
                }
            }
        }
        for (final SampleFormat format : SampleFormat.values()) {
            texts.add(format.of(Cluster.of(format.listsDisks() ? 2 : 1, 4_000, 1_000, 1_100, -1)));
        }
        texts.addAll(List.of(Files.readString(TEXTS).split("(?m)^%%\n", -1)));

        final List<byte[]> inputs = new ArrayList<>();
        texts.forEach(text -> inputs.add(withoutOptions(text.getBytes(UTF_8))));
        inputs.add(withoutOptions((texts.getFirst() + '\f' + texts.getFirst()).getBytes(UTF_8)));
        inputs.add(withoutOptions("node,size\nn1,4 TB\n".getBytes(UTF_16)));
        return inputs;
    }

    /** Loads the readers' classes. Jazzer instruments them on this thread, which would count as their memory. */
    public static void fuzzerInitialize() throws IOException {
        corpus().forEach(FuzzedInventories::read);
    }

    public static void fuzzerTestOneInput(final byte[] input) {
        final long before = THREADS.getCurrentThreadAllocatedBytes();
        final Inventory inventory = read(input);
        assertThat(THREADS.getCurrentThreadAllocatedBytes() - before)
                .as("allocated bytes")
                .isLessThan(MAX_ALLOCATED_BYTES);
        if (inventory != null) {
            InventoryInvariants.check(inventory);
        }
    }

    /** Returns null if the input is refused as it should be. */
    static @Nullable Inventory read(final byte[] input) {
        if (input.length == 0) {
            return null;
        }
        final Hints hints = OPTIONS.get(Byte.toUnsignedInt(input[0]) % OPTIONS.size());
        final String contents = new String(input, 1, input.length - 1, ISO_8859_1);
        try {
            final Path directory = Files.isWritable(MEMORY)
                    ? Files.createTempDirectory(MEMORY, "stowage-fuzz-")
                    : Files.createTempDirectory("stowage-fuzz-");
            try {
                final List<Path> files = new ArrayList<>();
                for (final String content : contents.split("\f", MAX_FILES)) {
                    files.add(Files.writeString(directory.resolve("file" + files.size()), content, ISO_8859_1));
                }
                return read(files, hints, contents);
            } finally {
                IoUtil.delete(directory.toFile(), false);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable Inventory read(final List<Path> files, final Hints hints, final String contents) {
        try {
            return Inventories.read(files, Reader.nullReader(), hints);
        } catch (final ToolException refused) {
            checkMessage(String.valueOf(refused.getMessage()), contents);
            return null;
        }
    }

    private static void checkMessage(final String message, final String contents) {
        assertThat(message).as("a sentence, and not only the file's name").containsPattern("[a-z] [a-z]+ [a-z]");
        // It may quote the file, and Jackson names the values that JSON allows.
        final boolean mayQuote = message.contains("the JSON is damaged")
                || contents.contains("\\u")
                || INTERNALS.matcher(contents).find();
        if (!mayQuote) {
            assertThat(message.replaceAll("'[^']*'", "")).doesNotContainPattern(INTERNALS);
        }
    }

    private static byte[] withoutOptions(final byte[] files) {
        final byte[] input = new byte[1 + files.length];
        System.arraycopy(files, 0, input, 1, files.length);
        return input;
    }
}
