package io.stowage.system.blockstore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The successive layouts and locations of each extent of one {@link BlockStore} volume, read from the append-only
 * extent table.
 */
record TableHistory(long firstExtent, Map<Long, List<State>> extents) {
    private static final int INDEX_BITS = 20;

    /**
     * The layout and location of an extent at one time.
     *
     * @param chunks the chunk IDs in shard order, including those of stale segments.
     */
    record State(String layout, List<Integer> chunks) {}

    static TableHistory of(final BlockStore store, final String volume) {
        final String text;
        try {
            text = Files.readString(store.table());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        long id = 0;
        final Map<Long, List<State>> extents = new TreeMap<>();
        for (final String line :
                text.substring(0, text.lastIndexOf('\n')).lines().toList()) {
            final String[] words = line.split(" ", -1);
            if (words[0].equals("volume") && words[2].equals(volume)) {
                id = Long.parseLong(words[1]);
            } else if (words[0].equals("extent") && Long.parseLong(words[1]) >> INDEX_BITS == id) {
                final State state = new State(
                        words[2],
                        Stream.of(words)
                                .skip(4)
                                .map(chunk -> Math.abs(Integer.parseInt(chunk)))
                                .toList());
                final List<State> states = extents.computeIfAbsent(Long.parseLong(words[1]), _ -> new ArrayList<>());
                if (states.isEmpty() || !states.getLast().equals(state)) {
                    states.add(state);
                }
            }
        }
        return new TableHistory(id << INDEX_BITS, extents);
    }

    State now(final long extent) {
        return Objects.requireNonNull(extents.get(extent)).getLast();
    }

    /**
     * Returns the extent ID of each change from layout {@code from} to layout {@code to}. If the layouts are equal,
     * these changes are moves.
     */
    List<Long> changes(final String from, final String to) {
        final List<Long> changed = new ArrayList<>();
        extents.forEach((id, states) -> {
            for (int i = 1; i < states.size(); i++) {
                if (states.get(i - 1).layout.equals(from)
                        && states.get(i).layout.equals(to)) {
                    changed.add(id);
                }
            }
        });
        return changed;
    }
}
