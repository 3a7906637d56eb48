package io.stowage.tools.alloc;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.Outcome;
import io.stowage.client.space.SpaceClass;
import java.util.Arrays;

/**
 * The result of releasing reserved segments. It can be partial, because many segments need several requests and the
 * server may fail between them.
 *
 * @param segments the number of segments released.
 * @param position the log position after the last release, in bytes; 0 if nothing was released.
 * @param failure why the remaining segments were not released; empty on success.
 */
record ReleaseResult(int segments, long position, String failure) {
    /** The result when there was nothing to release. */
    static final ReleaseResult NOTHING = new ReleaseResult(0, 0, "");

    private static final int SEGMENTS_PER_REQUEST = 16_384;

    /**
     * Releases the reserved segments in batches. Stops at the first failure, which is returned in the result instead of
     * thrown.
     *
     * @param incarnation the current restart number of the extent manager that owns them.
     */
    static ReleaseResult release(final BlockingOperator operator, final long incarnation, final Locations locations) {
        final int[] chunks =
                locations.chunks().stream().mapToInt(Integer::intValue).toArray();
        int released = 0;
        long position = 0;
        while (released < chunks.length) {
            final int end = Math.min(chunks.length, released + SEGMENTS_PER_REQUEST);
            try {
                final Outcome outcome = operator.free(
                                locations.em(),
                                incarnation,
                                locations.version(),
                                SpaceClass.of(locations.tier(), locations.provision(), locations.priority()),
                                locations.segmentBytes(),
                                Arrays.copyOfRange(chunks, released, end))
                        .orThrow();
                position = outcome.position();
            } catch (final StowageException failed) {
                return new ReleaseResult(released, position, String.valueOf(failed.getMessage()));
            }
            released = end;
        }
        return new ReleaseResult(released, position, "");
    }

    boolean isComplete() {
        return failure.isEmpty();
    }
}
