package io.stowage.tools.journal.whatif;

import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import java.util.Map;

/**
 * The totals of the segments that exist in only one of the two runs.
 *
 * @param missing those only in the recorded run.
 * @param extra those only in the what-if run.
 */
record UnpairedSegments(Amount missing, Amount extra) {
    /** Segments and their bytes. */
    record Amount(long segments, long bytes) {
        private Amount plus(final long moreSegments, final long segmentBytes) {
            return new Amount(segments + moreSegments, bytes + moreSegments * segmentBytes);
        }

        Map<String, ?> json() {
            return Json.object("segments", segments, "bytes", bytes);
        }

        String text() {
            return Text.count(segments, "segment") + " (" + Text.bytes(bytes) + ")";
        }
    }

    static UnpairedSegments of(final Iterable<SegmentPairs> all) {
        final Amount[] sums = {new Amount(0, 0), new Amount(0, 0)};
        for (final SegmentPairs each : all) {
            each.visit((cell, location, count) -> {
                if (location.chunk() == Counterparts.NOWHERE) {
                    sums[0] = sums[0].plus(count, location.bytes());
                } else if (cell.chunk() == Counterparts.NOWHERE) {
                    sums[1] = sums[1].plus(count, location.bytes());
                }
            });
        }
        return new UnpairedSegments(sums[0], sums[1]);
    }
}
