package io.stowage.common.status;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ObstacleRow;
import io.stowage.client.blocking.RecoveryRow;
import io.stowage.client.blocking.SteeringStatus;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.common.text.Json;
import io.stowage.common.text.Page;
import io.stowage.common.text.Text;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.MissingSegments;
import io.stowage.server.health.Observation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a cluster's rebuild.
 *
 * @param ems the missing segments that each extent manager reports.
 * @param obstacles the extent managers that have lost data or are unresponsive.
 * @param known all missing segments, including those that no extent manager has reported.
 * @param steering the number and average duration of the running segment copies.
 * @param slots the limit on concurrent copies, summed over all healthy chunks.
 */
public record Recovery(
        List<RecoveryRow> ems,
        List<ObstacleRow> obstacles,
        MissingSegments known,
        SteeringStatus steering,
        long slots,
        long held) {
    /**
     * The ratio of actual to ideal rebuild time in the worst measured scenario. Ideally, every chunk always runs its
     * maximum number of copies.
     */
    private static final double WORST_CASE_FACTOR = 1.2;

    /**
     * Builds the rebuild progress from previously queried cluster state, and additionally queries each chunk's running
     * copies and their limit.
     */
    public static Recovery of(final BlockingQueries operator, final Observation observation) {
        final List<Integer> alive = observation.withFleet(operator).fleet().chunks().stream()
                .filter(chunk -> chunk.health() == Health.HEALTHY)
                .map(ChunkRow::chunk)
                .toList();
        final Map<Integer, Integer> slots = operator.slots();
        final long limit = operator.config().stream()
                .filter(row -> row.key() == ConfigKey.REPOSITION_LIMIT_PER_CHUNK)
                .findFirst()
                .orElseThrow()
                .value();
        return new Recovery(
                observation.recovery(),
                observation.obstacles(),
                MissingSegments.of(observation),
                observation.steering(),
                alive.size() * limit,
                alive.stream().mapToLong(chunk -> slots.getOrDefault(chunk, 0)).sum());
    }

    /** Summarises the missing segments, running segment copies and time left in one line. */
    public String brief() {
        return (missing() == 0 ? "nothing missing" : Text.count(missing(), "segment") + " missing") + ", "
                + Text.count(steering.repositions(), "reposition") + " running"
                + (missing() == 0 ? "" : "; time left: " + timeLeft());
    }

    private long sum(final ToLongFunction<RecoveryRow> figure) {
        return ems.stream().mapToLong(figure).sum();
    }

    private long missing() {
        return known.segments();
    }

    /**
     * Returns the lower estimate of the rebuild time left, assuming that every healthy chunk always runs its maximum
     * number of copies; 0 if unknown or nothing is missing.
     */
    long leastMs() {
        return slots == 0 || missing() == 0
                ? 0
                : Math.ceilDiv(sum(RecoveryRow::slotsNeeded) * steering.repositionMs(), slots);
    }

    /**
     * Returns the upper estimate of the rebuild time left; 0 if unknown or nothing is missing. It is the lower estimate
     * times {@code WORST_CASE_FACTOR}, plus the time of one segment copy, because the last copies may start only when
     * the others end.
     */
    long mostMs() {
        return leastMs() == 0 ? 0 : Math.round(WORST_CASE_FACTOR * leastMs()) + steering.repositionMs();
    }

    public Page page(final Diagnosis diagnosis) {
        final Map<String, @Nullable Object> json = Json.with("missing", missing())
                .with("missingAtRisk", sum(RecoveryRow::missingAtRisk))
                .with("missingOneLeft", sum(RecoveryRow::missingOneLeft))
                .with("missingMoreLeft", sum(RecoveryRow::missingMoreLeft))
                .with("missingUntold", known.unreported())
                .with("running", steering.repositions())
                .with("repositionMs", steering.repositionMs())
                .with("slots", slots)
                .with("slotsHeld", held)
                .with("slotsNeeded", sum(RecoveryRow::slotsNeeded))
                .with("waitingForSlot", sum(RecoveryRow::waitingForSlot))
                .with("waitingForSpace", sum(RecoveryRow::waitingForSpace))
                .with("leastMs", leastMs())
                .with("mostMs", mostMs())
                .with("unrecoverable", unrecoverable())
                .with(
                        "silentEms",
                        unresponsiveEms().stream()
                                .map(row -> Json.object(
                                        "em",
                                        row.em(),
                                        "silentMs",
                                        row.silentMs(),
                                        "slotsBackInMs",
                                        row.slotsBackInMs()))
                                .toList());
        json.putAll(diagnosis.page());
        return Page.of(json, text(diagnosis));
    }

    private String text(final Diagnosis diagnosis) {
        final List<String> lines = new ArrayList<>();
        lines.add("missing   " + (missing() == 0 ? "nothing" : missingByRedundancy() + known.notRebuildingText()));
        lines.add("running   " + Text.count(steering.repositions(), "reposition")
                + (steering.repositionMs() == 0 ? "" : ", " + seconds(steering.repositionMs()) + " each on average")
                + "; " + Text.count(held) + " of " + Text.count(slots, "slot") + " taken");
        if (sum(RecoveryRow::waitingForSlot) + sum(RecoveryRow::waitingForSpace) > 0) {
            lines.add("waiting   " + Text.count(sum(RecoveryRow::waitingForSlot)) + " for a free slot, "
                    + Text.count(sum(RecoveryRow::waitingForSpace))
                    + " for space, a separate domain or a chunk to read from");
        }
        if (unrecoverable() > 0) {
            lines.add("lost      " + Text.count(unrecoverable(), "segment")
                    + " cannot be rebuilt from what is left, unless LOST chunks come back");
        }
        unresponsiveEms()
                .forEach(row -> lines.add("blocked   extent manager " + row.em() + ", unresponsive for "
                        + Text.duration(row.silentMs()) + ": " + describeBlockedWork(row)));
        if (missing() > 0) {
            lines.add("time left " + timeLeft());
        }
        if (!diagnosis.findings().isEmpty()) {
            StatusPage.addHealth(lines, diagnosis);
        }
        return String.join("\n", lines);
    }

    private long unrecoverable() {
        return obstacles.stream().mapToLong(ObstacleRow::unrecoverable).sum();
    }

    /** Returns the unresponsive extent managers that delay the rebuild of their own or others' segments. */
    private List<ObstacleRow> unresponsiveEms() {
        return obstacles.stream()
                .filter(row -> known.unresponsive().stream().anyMatch(em -> em.em() == row.em()))
                .toList();
    }

    private long of(final ObstacleRow obstacle, final ToLongFunction<RecoveryRow> figure) {
        return ems.stream()
                .filter(row -> row.em() == obstacle.em())
                .mapToLong(figure)
                .sum();
    }

    private String describeBlockedWork(final ObstacleRow row) {
        final List<String> parts = new ArrayList<>();
        if (row.slotsBackInMs() != 0) {
            final long repositions = of(row, RecoveryRow::repositions);
            parts.add("the slots of its "
                    + (repositions == 0 ? "sinks and elevates" : Text.count(repositions, "reposition")) + " come back "
                    + (row.slotsBackInMs() < 0
                            ? "only when it returns, at feature level 3, or with 'stowage em remove " + row.em()
                                    + "' if it is permanently gone"
                            : "in " + Text.duration(row.slotsBackInMs())));
        }
        known.unresponsiveWithMissing().stream()
                .filter(em -> em.em() == row.em())
                .forEach(em -> parts.add("nothing rebuilds its " + Text.count(em.segments(), "missing segment")));
        return parts.isEmpty() ? "its segments would not be rebuilt" : String.join("; ", parts);
    }

    String missingByRedundancy() {
        final List<String> parts = new ArrayList<>();
        add(parts, sum(RecoveryRow::missingAtRisk), "with no redundancy left");
        add(parts, sum(RecoveryRow::missingOneLeft), "that survive one more loss");
        add(parts, sum(RecoveryRow::missingMoreLeft), "that survive several more losses");
        return Text.count(missing(), "segment") + (parts.isEmpty() ? "" : ": " + String.join(", ", parts));
    }

    private static void add(final List<String> parts, final long count, final String extents) {
        if (count > 0) {
            parts.add(Text.count(count) + " of extents " + extents);
        }
    }

    String timeLeft() {
        if (sum(RecoveryRow::waitingForSpace) >= Math.max(1, sum(RecoveryRow::missing))) {
            return "blocked: all of them wait for space, a separate domain or a chunk to read from";
        }
        if (slots == 0) {
            return "blocked: REPOSITION_LIMIT_PER_CHUNK is 0, or no chunk is healthy";
        }
        if (!known.unresponsiveWithMissing().isEmpty()) {
            return "not known while an extent manager is unresponsive";
        }
        if (sum(RecoveryRow::missing) == 0) {
            return "not known until an extent manager starts rebuilding";
        }
        return steering.repositionMs() == 0
                ? "not known until the first reposition has finished"
                : Text.duration(leastMs()) + " to " + Text.duration(mostMs());
    }

    private static String seconds(final long ms) {
        return Text.latency(ms * 1_000_000);
    }
}
