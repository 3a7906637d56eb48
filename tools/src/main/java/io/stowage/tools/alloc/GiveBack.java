package io.stowage.tools.alloc;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.Outcome;
import io.stowage.client.space.SpaceClass;
import java.util.Arrays;

/**
 * How far a give-back came: it takes as many requests as there are segments, and the server may go in between.
 *
 * @param segments that are free again.
 * @param position log position after the last of them, bytes; 0: nothing was given back.
 * @param failure  empty, or why the others are not.
 */
record GiveBack(int segments, long position, String failure) {
    /** Nothing was to be given back. */
    static final GiveBack NOTHING = new GiveBack(0, 0, "");

    private static final int SEGMENTS_PER_REQUEST = 16_384;

    /** Gives all back, or as much as the server takes. */
    static GiveBack of(final BlockingOperator operator, final long incarnation, final Locations locations) {
        final int[] chunks =
                locations.chunks().stream().mapToInt(Integer::intValue).toArray();
        int given = 0;
        long position = 0;
        while (given < chunks.length) {
            final int end = Math.min(chunks.length, given + SEGMENTS_PER_REQUEST);
            try {
                final Outcome outcome = operator.free(
                                locations.em(),
                                incarnation,
                                locations.version(),
                                SpaceClass.of(locations.tier(), locations.provision(), locations.priority()),
                                locations.segmentBytes(),
                                Arrays.copyOfRange(chunks, given, end))
                        .orThrow();
                position = outcome.position();
            } catch (final StowageException failed) {
                return new GiveBack(given, position, String.valueOf(failed.getMessage()));
            }
            given = end;
        }
        return new GiveBack(given, position, "");
    }

    boolean isWhole() {
        return failure.isEmpty();
    }
}
