package io.stowage.server.health;

import io.stowage.client.blocking.internal.HoldingRow;
import io.stowage.client.blocking.internal.ObstacleRow;
import io.stowage.client.blocking.internal.RecoveryRow;
import io.stowage.codecs.Health;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The number of missing segments. For each extent manager, it is the larger of the number that it reports missing and
 * the number that the server counts on LOST chunks.
 *
 * @param ems the extent managers that have missing segments, or are unresponsive while holding data or copy permits
 *     (slots), sorted by ID.
 * @param unattributed further segments on LOST chunks, if the server is too old to report their owners.
 */
public record MissingSegments(List<EmCount> ems, long unattributed) {
    /**
     * The missing segments of one extent manager.
     *
     * @param reported the number that it last reported missing.
     * @param onLost the number that its space report has on LOST chunks.
     * @param unresponsiveMs how long it has been unresponsive, or 0.
     */
    public record EmCount(int em, long reported, long onLost, long unresponsiveMs) {
        public long segments() {
            return Math.max(reported, onLost);
        }

        /** Returns the number of segments on LOST chunks beyond those reported missing. */
        public long unreported() {
            return segments() - reported;
        }

        /** Returns a phrase such as {@code has been unresponsive for 13 min 0 s}. */
        String unresponsiveText() {
            return "has been unresponsive for " + Figures.duration(unresponsiveMs);
        }
    }

    public static MissingSegments of(final Observation seen) {
        final MissingSegments known =
                of(seen.recovery(), seen.obstacles(), seen.holdings().ems());
        if (!seen.holdings().ems().isEmpty()) {
            return known;
        }
        final long onLost = seen.holdings()
                .on(seen.fleet().chunks(chunk -> chunk.health() == Health.LOST))
                .segments();
        return new MissingSegments(known.ems, Math.max(0, onLost - known.segments()));
    }

    public static MissingSegments of(
            final List<RecoveryRow> recovery, final List<ObstacleRow> obstacles, final List<HoldingRow> holdings) {
        final Map<Integer, RecoveryRow> reported =
                recovery.stream().collect(Collectors.toMap(RecoveryRow::em, row -> row));
        final Map<Integer, ObstacleRow> held =
                obstacles.stream().collect(Collectors.toMap(ObstacleRow::em, row -> row));
        final Map<Integer, HoldingRow> counted =
                holdings.stream().collect(Collectors.toMap(HoldingRow::em, row -> row));
        final List<EmCount> ems = new ArrayList<>();
        Stream.concat(reported.keySet().stream(), counted.keySet().stream())
                .distinct()
                .sorted(Integer::compareUnsigned)
                .forEach(id -> {
                    final @Nullable RecoveryRow report = reported.get(id);
                    final @Nullable ObstacleRow obstacle = held.get(id);
                    final @Nullable HoldingRow holding = counted.get(id);
                    final EmCount em = new EmCount(
                            id,
                            report == null ? 0 : report.missing(),
                            holding == null ? 0 : holding.segmentsOnLost(),
                            obstacle == null ? 0 : obstacle.silentMs());
                    // An extent manager with only manual reservations has no process and no data, so it need not
                    // respond.
                    final boolean isNeeded = (holding != null && holding.hasReported() && holding.bytes() > 0)
                            || (obstacle != null && obstacle.slotsBackInMs() != 0);
                    if (em.segments() > 0 || (em.unresponsiveMs() > 0 && isNeeded)) {
                        ems.add(em);
                    }
                });
        return new MissingSegments(List.copyOf(ems), 0);
    }

    public long segments() {
        return ems.stream().mapToLong(EmCount::segments).sum() + unattributed;
    }

    /**
     * Returns the number of missing segments that no extent manager has reported. The remaining redundancy of their
     * extents is unknown.
     */
    public long unreported() {
        return ems.stream().mapToLong(EmCount::unreported).sum() + unattributed;
    }

    /**
     * Returns the unresponsive extent managers that have missing segments, hold reported data, or hold permits (slots)
     * for copying segments.
     */
    public List<EmCount> unresponsive() {
        return ems.stream().filter(em -> em.unresponsiveMs() > 0).toList();
    }

    /** Returns the unresponsive extent managers that have missing segments. */
    public List<EmCount> unresponsiveWithMissing() {
        return unresponsive().stream().filter(em -> em.segments() > 0).toList();
    }

    /**
     * Returns a clause that says why missing segments are not being rebuilt: their extent manager is unresponsive, or
     * has not reported them missing. Returns an empty string if neither applies.
     */
    public String notRebuildingText() {
        final List<EmCount> unresponsiveWithMissing = unresponsiveWithMissing();
        final long left =
                unresponsiveWithMissing.stream().mapToLong(EmCount::segments).sum();
        if (left > 0) {
            return "; "
                    + (unresponsiveWithMissing.size() == 1
                            ? "extent manager "
                                    + Integer.toUnsignedString(
                                            unresponsiveWithMissing.getFirst().em()) + ' '
                                    + unresponsiveWithMissing.getFirst().unresponsiveText()
                            : Figures.count(unresponsiveWithMissing.size(), "extent manager") + " are unresponsive")
                    + ", so nothing rebuilds " + some(left);
        }
        return unreported() == 0 ? "" : "; no extent manager has reported that it is rebuilding " + some(unreported());
    }

    private String some(final long count) {
        if (count < segments()) {
            return Figures.count(count) + " of them";
        }
        return count == 1 ? "it" : "them";
    }
}
