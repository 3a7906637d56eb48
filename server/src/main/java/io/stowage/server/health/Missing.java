package io.stowage.server.health;

import io.stowage.client.blocking.HoldingRow;
import io.stowage.client.blocking.ObstacleRow;
import io.stowage.client.blocking.RecoveryRow;
import io.stowage.codecs.Health;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The segments that are missing: of each extent manager what it says, or what the server counts of it on LOST chunks, whichever is more.
 *
 * @param ems          all that miss something, or are silent and needed, in the order of their ids.
 * @param unattributed on LOST chunks beyond that, where the server is too old to tell whose they are.
 */
public record Missing(List<OfEm> ems, long unattributed) {
    /**
     * An extent manager.
     *
     * @param told     missing, as it said last.
     * @param onLost   that it has reported on LOST chunks.
     * @param silentMs 0: it is heard.
     */
    public record OfEm(int em, long told, long onLost, long silentMs) {
        public long segments() {
            return Math.max(told, onLost);
        }

        /** Those that it does not speak of. */
        public long untold() {
            return segments() - told;
        }

        /** As in {@code has been unresponsive for 13 min 0 s}. */
        String silence() {
            return "has been unresponsive for " + Figures.duration(silentMs);
        }
    }

    public static Missing of(final Observation seen) {
        final Missing known =
                of(seen.recovery(), seen.obstacles(), seen.holdings().ems());
        if (!seen.holdings().ems().isEmpty()) {
            return known;
        }
        final long onLost = seen.holdings()
                .on(seen.fleet().chunks(chunk -> chunk.health() == Health.LOST))
                .segments();
        return new Missing(known.ems, Math.max(0, onLost - known.segments()));
    }

    public static Missing of(
            final List<RecoveryRow> recovery, final List<ObstacleRow> obstacles, final List<HoldingRow> holdings) {
        final Map<Integer, RecoveryRow> told = recovery.stream().collect(Collectors.toMap(RecoveryRow::em, row -> row));
        final Map<Integer, ObstacleRow> held =
                obstacles.stream().collect(Collectors.toMap(ObstacleRow::em, row -> row));
        final Map<Integer, HoldingRow> counted =
                holdings.stream().collect(Collectors.toMap(HoldingRow::em, row -> row));
        final List<OfEm> ems = new ArrayList<>();
        Stream.concat(told.keySet().stream(), counted.keySet().stream())
                .distinct()
                .sorted(Integer::compareUnsigned)
                .forEach(id -> {
                    final @Nullable RecoveryRow says = told.get(id);
                    final @Nullable ObstacleRow obstacle = held.get(id);
                    final @Nullable HoldingRow holding = counted.get(id);
                    final OfEm em = new OfEm(
                            id,
                            says == null ? 0 : says.missing(),
                            holding == null ? 0 : holding.segmentsOnLost(),
                            obstacle == null ? 0 : obstacle.silentMs());
                    // What was only reserved by hand has no process that could speak, and no data.
                    final boolean isNeeded = (holding != null && holding.hasReported() && holding.bytes() > 0)
                            || (obstacle != null && obstacle.slotsBackInMs() != 0);
                    if (em.segments() > 0 || (em.silentMs() > 0 && isNeeded)) {
                        ems.add(em);
                    }
                });
        return new Missing(List.copyOf(ems), 0);
    }

    public long segments() {
        return ems.stream().mapToLong(OfEm::segments).sum() + unattributed;
    }

    /** Those of which no extent manager speaks: nobody knows what their extents may still lose. */
    public long untold() {
        return ems.stream().mapToLong(OfEm::untold).sum() + unattributed;
    }

    /** The extent managers whose silence matters. */
    public List<OfEm> silent() {
        return ems.stream().filter(em -> em.silentMs() > 0).toList();
    }

    /** The silent ones that miss segments. */
    public List<OfEm> absent() {
        return silent().stream().filter(em -> em.segments() > 0).toList();
    }

    /** As in {@code ; extent manager 21 has been unresponsive for 13 min 0 s, so nothing rebuilds it}; empty where all are seen to. */
    public String neglect() {
        final List<OfEm> absent = absent();
        final long left = absent.stream().mapToLong(OfEm::segments).sum();
        if (left > 0) {
            return "; "
                    + (absent.size() == 1
                            ? "extent manager "
                                    + Integer.toUnsignedString(absent.getFirst().em()) + ' '
                                    + absent.getFirst().silence()
                            : Figures.count(absent.size(), "extent manager") + " are unresponsive")
                    + ", so nothing rebuilds " + some(left);
        }
        return untold() == 0 ? "" : "; no extent manager has reported that it is rebuilding " + some(untold());
    }

    private String some(final long count) {
        if (count < segments()) {
            return Figures.count(count) + " of them";
        }
        return count == 1 ? "it" : "them";
    }
}
