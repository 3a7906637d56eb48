package io.stowage.examples;

import io.stowage.client.space.ExtentLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the locations of extents in a text file. Each line holds one extent's segment size and chunk IDs, and the
 * line's index is the extent's ID.
 */
final class ExtentTable {
    private final Path file;
    private final List<Extent> extents = new ArrayList<>();

    /**
     * An extent.
     *
     * @param version the space version of the newest request that reserved one of its segments; 0 if it was loaded from
     *     the file.
     * @param segmentBytes the nominal size on each chunk.
     * @param chunks the chunk ID of each replica.
     */
    record Extent(long version, long segmentBytes, List<Integer> chunks) {
        private static Extent parse(final String line) {
            final List<String> words = Arrays.asList(line.split(" ", -1));
            return new Extent(
                    0,
                    Long.parseLong(words.getFirst()),
                    words.stream().skip(1).map(Integer::valueOf).toList());
        }

        Extent moved(final int from, final int to, final long reservedIn) {
            return new Extent(
                    reservedIn,
                    segmentBytes,
                    chunks.stream().map(chunk -> chunk == from ? to : chunk).toList());
        }

        private String line() {
            return segmentBytes + " " + chunks.stream().map(String::valueOf).collect(Collectors.joining(" "));
        }
    }

    ExtentTable(final Path file) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            Files.readAllLines(file).forEach(line -> extents.add(Extent.parse(line)));
        }
    }

    int size() {
        return extents.size();
    }

    /** Returns the extent with this ID, or null if there is none. */
    @Nullable
    Extent extent(final long id) {
        return id < extents.size() ? extents.get((int) id) : null;
    }

    long[] extentsOn(final int chunk) {
        return IntStream.range(0, extents.size())
                .filter(id -> extents.get(id).chunks.contains(chunk))
                .asLongStream()
                .toArray();
    }

    /** Returns a mask in which bit n is set if some extent has n replicas. */
    long widths() {
        return extents.stream().mapToLong(extent -> 1L << extent.chunks.size()).reduce(0, (all, each) -> all | each);
    }

    /** Returns a ledger preloaded with the stored extents, for the client's first space report. */
    ExtentLedger ledger(final int spaceClass) {
        final ExtentLedger ledger = new ExtentLedger(4_096);
        for (final Extent extent : extents) {
            extent.chunks.forEach(chunk -> ledger.preload(chunk, spaceClass, 1, extent.segmentBytes, 0, 0));
        }
        return ledger;
    }

    void add(final List<Extent> granted) throws IOException {
        extents.addAll(granted);
        try {
            save();
        } catch (final IOException notSaved) {
            extents.removeAll(granted);
            throw notSaved;
        }
    }

    void replace(final long id, final Extent changed) throws IOException {
        final Extent before = extents.set((int) id, changed);
        try {
            save();
        } catch (final IOException notSaved) {
            extents.set((int) id, before);
            throw notSaved;
        }
    }

    Extent removeLast() throws IOException {
        final Extent removed = extents.removeLast();
        save();
        return removed;
    }

    /** Writes the table to a temporary file, which then replaces the old file atomically. */
    private void save() throws IOException {
        final Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.write(next, extents.stream().map(Extent::line).toList());
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
