package io.stowage.common.status;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.PoolSettings;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.blocking.internal.ObstacleRow;
import io.stowage.client.blocking.internal.RecoveryRow;
import io.stowage.client.blocking.internal.SteeringStatus;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.common.text.Json;
import io.stowage.common.text.Page;
import io.stowage.common.text.Text;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.MissingSegments;
import io.stowage.server.health.Observation;
import io.stowage.server.health.RebuildBlocker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a cluster's rebuild.
 *
 * @param ems the missing segments that each extent manager reports.
 * @param obstacles the extent managers that have lost data or are unresponsive.
 * @param known all missing segments, including those that no extent manager has reported.
 * @param steering the number and average duration of the running segment copies.
 * @param slots the limit on concurrent copies, summed over all healthy chunks. If pools override the limit, only
 *     those with a rebuild count.
 * @param pace what limits the rebuild.
 * @param blocker why some or all of it cannot start, whatever the free space; empty if nothing blocks it.
 * @param nodesOfUnknownSpeed the nodes whose link does not limit their copies, because its speed is not known.
 */
public record Recovery(
        List<RecoveryRow> ems,
        List<ObstacleRow> obstacles,
        MissingSegments known,
        SteeringStatus steering,
        long slots,
        long held,
        RebuildPace pace,
        String blocker,
        List<NodeRow> nodesOfUnknownSpeed) {
    /**
     * The ratio of actual to ideal rebuild time in the worst measured scenario. Ideally, every chunk always runs its
     * maximum number of copies.
     */
    private static final double WORST_CASE_FACTOR = 1.2;

    private static final int MAX_NAMED_NODES = 5;
    private static final ConfigKey SLOTS = ConfigKey.REPOSITION_LIMIT_PER_CHUNK;

    /**
     * Builds the rebuild progress from previously queried cluster state, and additionally queries each chunk's running
     * copies and their limit.
     */
    public static Recovery of(final BlockingQueries operator, final Observation observation) {
        final Fleet fleet = observation.withFleet(operator).fleet();
        final PoolSettings settings = observation.settings().settings();
        final List<Integer> pools = observation.rebuildingPools();
        // If pools differ, the slots of the others would hide a pool that has few or none.
        final boolean isUniform = settings.overridesOf(SLOTS).isEmpty();
        final List<ChunkRow> alive = fleet.chunks().stream()
                .filter(chunk -> chunk.health() == Health.HEALTHY && (isUniform || pools.contains(chunk.pool())))
                .toList();
        final Map<Integer, Integer> slots = new FleetQueries(operator).slots();
        // The cause of a blocked rebuild has its own finding. Only the lack of space is also a limit.
        final boolean isBlocked = RebuildBlocker.of(observation)
                .filter(blocker -> blocker != RebuildBlocker.NO_PLACEMENT)
                .isPresent();
        return new Recovery(
                observation.recovery(),
                observation.obstacles(),
                MissingSegments.of(observation),
                observation.steering(),
                alive.stream()
                        .mapToLong(chunk -> settings.value(chunk.pool(), SLOTS).orElseThrow())
                        .sum(),
                alive.stream()
                        .mapToLong(chunk -> slots.getOrDefault(chunk.chunk(), 0))
                        .sum(),
                isBlocked
                        ? RebuildPace.NONE
                        : new RebuildPace(
                                observation.rebuildLimits(),
                                observation.recovery(),
                                fleet,
                                countNodes(fleet, pools),
                                RebuildCap.of(observation, fleet),
                                remedy -> observation.settings().withValues(remedy, pools)),
                RebuildBlocker.ofAnyPool(observation)
                        .map(each -> each.cause(observation))
                        .orElse(""),
                nodesOfUnknownSpeed(operator, fleet));
    }

    private static int countNodes(final Fleet fleet, final List<Integer> pools) {
        return (int) fleet.chunks().stream()
                .filter(chunk -> isResponsive(chunk) && pools.contains(chunk.pool()))
                .mapToInt(ChunkRow::node)
                .distinct()
                .count();
    }

    static boolean isResponsive(final ChunkRow chunk) {
        return chunk.health() == Health.HEALTHY || chunk.health() == Health.WARNING;
    }

    /** Leaves out the nodes that cannot take part in a copy. */
    private static List<NodeRow> nodesOfUnknownSpeed(final BlockingQueries operator, final Fleet fleet) {
        final Set<Integer> responsive = fleet.chunks().stream()
                .filter(Recovery::isResponsive)
                .map(ChunkRow::node)
                .collect(Collectors.toSet());
        return new FleetQueries(operator)
                .nodesOfUnknownSpeed().stream()
                        .filter(node -> responsive.contains(node.node()))
                        .toList();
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
     * Returns the lower estimate of the rebuild time left; 0 if unknown or nothing is missing. It assumes that the
     * tightest limit is always used in full. The time under a limit is measured, so it may also be too long.
     */
    long leastMs() {
        return isEstimable()
                ? Math.max(allSlotsMs(), Math.round(pace.lastingMs(steering.repositionMs()) / WORST_CASE_FACTOR))
                : 0;
    }

    /**
     * Returns the upper estimate of the rebuild time left; 0 if unknown or nothing is missing. It is the time at the
     * current pace times {@code WORST_CASE_FACTOR}, plus the time of one segment copy, because the last copies may start
     * only when the others end. Under a cap, they may also wait for their turn.
     */
    long mostMs() {
        final long currentMs = Math.max(allSlotsMs(), pace.currentMs(steering.repositionMs()));
        return leastMs() == 0
                ? 0
                : Math.max(
                                Math.round(WORST_CASE_FACTOR * currentMs) + pace.capDelayMs(),
                                pace.narrowestCapMs(missing()))
                        + steering.repositionMs();
    }

    private boolean isEstimable() {
        return slots > 0
                && blocker.isEmpty()
                && missing() > 0
                && pace.obstacleToEstimate().isEmpty();
    }

    /** Returns the time left if every healthy chunk always runs its maximum number of copies. */
    private long allSlotsMs() {
        return slots == 0 ? 0 : Math.ceilDiv(sum(RecoveryRow::slotsNeeded) * steering.repositionMs(), slots);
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
                .with("limits", pace.json())
                .with(
                        "nodesOfUnknownSpeed",
                        nodesOfUnknownSpeed.stream()
                                .map(node -> Json.object("node", node.node(), "name", node.name()))
                                .toList())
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
            lines.add("waiting   " + Text.count(sum(RecoveryRow::waitingForSlot)) + " for "
                    + (blocker.isEmpty() ? pace.awaited() : "the rebuild to be unblocked") + ", "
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
        pace.addLines(lines);
        if (missing() > 0) {
            lines.add("time left " + timeLeft());
        }
        if (!nodesOfUnknownSpeed.isEmpty()) {
            lines.add("links     " + describeUnknownSpeeds());
        }
        if (!diagnosis.findings().isEmpty()) {
            StatusPage.addHealth(lines, diagnosis);
        }
        return String.join("\n", lines);
    }

    private String describeUnknownSpeeds() {
        final int count = nodesOfUnknownSpeed.size();
        return Text.count(count, "node") + " of unknown speed, limited only by disk slots and the cap: "
                + nodesOfUnknownSpeed.stream()
                        .limit(MAX_NAMED_NODES)
                        .map(NodeRow::name)
                        .collect(Collectors.joining(", "))
                + (count > MAX_NAMED_NODES ? " and " + Text.count(count - MAX_NAMED_NODES) + " more" : "");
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
        if (!blocker.isEmpty()) {
            return "blocked: " + blocker;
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
        if (steering.repositionMs() == 0) {
            return "not known until the first reposition has finished";
        }
        // Durations are printed in whole seconds, and the upper end must not be rounded down.
        return isEstimable()
                ? Text.duration(leastMs()) + " to " + Text.duration(Math.ceilDiv(mostMs(), 1_000) * 1_000)
                : pace.obstacleToEstimate();
    }

    private static String seconds(final long ms) {
        return Text.latency(ms * 1_000_000);
    }
}
