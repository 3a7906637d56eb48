package io.stowage.client.space;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A naive reference model of {@link ExtentLedger}: a list of all changes, each with its space version. */
final class LedgerModel {
    record Key(int chunk, int spaceClass) {
        /**
         * Returns this key with its space class made thick, so that thick and thin segments of one chunk, tier and
         * priority can be summed under it.
         */
        Key group() {
            return new Key(chunk, spaceClass & ~2);
        }
    }

    record Sums(long segments, long bytes, long rxSegments, long rxBytes) {
        Sums plus(final Sums other) {
            return new Sums(
                    segments + other.segments,
                    bytes + other.bytes,
                    rxSegments + other.rxSegments,
                    rxBytes + other.rxBytes);
        }

        boolean isNegative() {
            return segments < 0 || bytes < 0 || rxSegments < 0 || rxBytes < 0;
        }

        boolean isZero() {
            return segments == 0 && bytes == 0 && rxSegments == 0 && rxBytes == 0;
        }
    }

    private record Effect(long version, Key key, Sums change) {}

    private final List<Effect> effects = new ArrayList<>();

    void change(final long version, final int chunk, final int spaceClass, final long segments, final long bytes) {
        change(version, chunk, spaceClass, segments, bytes, 0, 0);
    }

    void change(
            final long version,
            final int chunk,
            final int spaceClass,
            final long segments,
            final long bytes,
            final long rxSegments,
            final long rxBytes) {
        effects.add(new Effect(version, new Key(chunk, spaceClass), new Sums(segments, bytes, rxSegments, rxBytes)));
    }

    /**
     * Sums all changes whose space version is below {@code version}, by chunk and space class. Omits rows that sum to
     * zero.
     */
    Map<Key, Sums> below(final long version) {
        final Map<Key, Sums> rows = new HashMap<>();
        for (final Effect effect : effects) {
            if (effect.version < version) {
                rows.merge(effect.key, effect.change, Sums::plus);
            }
        }
        rows.values().removeIf(Sums::isZero);
        return rows;
    }

    Map<Key, Sums> all() {
        return below(Long.MAX_VALUE);
    }

    /** Returns the rows of {@link ExtentLedger#forEachReported} as a map. */
    static Map<Key, Sums> reported(final ExtentLedger ledger) {
        final Map<Key, Sums> rows = new HashMap<>();
        ledger.forEachReported((chunk, spaceClass, segments, bytes, rxSegments, rxBytes) ->
                rows.put(new Key(chunk, spaceClass), new Sums(segments, bytes, rxSegments, rxBytes)));
        return rows;
    }

    static Map<Key, Sums> held(final ExtentLedger ledger) {
        final Map<Key, Sums> rows = new HashMap<>();
        ledger.forEach((chunk, spaceClass, segments, bytes, rxSegments, rxBytes) ->
                rows.put(new Key(chunk, spaceClass), new Sums(segments, bytes, rxSegments, rxBytes)));
        return rows;
    }
}
