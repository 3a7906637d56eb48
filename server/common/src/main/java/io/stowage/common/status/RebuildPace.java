package io.stowage.common.status;

import io.stowage.client.blocking.RebuildLimitRow;
import io.stowage.client.blocking.internal.RecoveryRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.RebuildLimit;
import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.server.health.Fleet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Says what limits a cluster's rebuild, and how long the rebuild takes under those limits. */
public final class RebuildPace {
    /** The pace of a rebuild that nothing limits, or of a server that is too old to say. */
    public static final RebuildPace NONE =
            new RebuildPace(List.of(), List.of(), Fleet.NONE, 0, RebuildCap.NONE, UnaryOperator.identity());

    private static final long HOUR_MS = 3_600_000;

    /** Allows for the end of a rebuild under the limits of nodes: the last segments may all need the same few nodes. */
    private static final double LAST_NODES_FACTOR = 1.25;

    /** The copies by which each node can be ahead of its cap. The rate then appears higher, and its next copy waits. */
    private static final int COPIES_AHEAD_OF_CAP = 2;

    /** An extent manager's limit and its backlog. */
    private record Limited(RebuildLimitRow row, RecoveryRow work) {
        /** Returns the missing segments that can be rebuilt now. */
        long segments() {
            return Math.max(0, work.missing() - work.waitingForSpace());
        }

        long concurrentCopies() {
            return row.copyLimit() > 0 ? row.copyLimit() : work.repositions();
        }
    }

    /** The extent managers that one limit applies to, with the largest backlog first. */
    private record Cause(RebuildLimit limit, List<Limited> ems) {
        long missing() {
            return ems.stream().mapToLong(em -> em.work.missing()).sum();
        }

        RebuildLimitRow first() {
            return ems.getFirst().row;
        }
    }

    /** The causes, with the one that delays the most segments first. */
    private final List<Cause> causes;

    private final Fleet fleet;

    /** The number of nodes that can take part in the rebuild. */
    private final int nodes;

    private final RebuildCap cap;

    /** Adds the values of the settings that a remedy names. */
    private final UnaryOperator<String> withValues;

    RebuildPace(
            final List<RebuildLimitRow> limits,
            final List<RecoveryRow> recovery,
            final Fleet fleet,
            final int nodes,
            final RebuildCap cap,
            final UnaryOperator<String> withValues) {
        final Map<Integer, RecoveryRow> work = recovery.stream().collect(Collectors.toMap(RecoveryRow::em, row -> row));
        causes = limits.stream()
                .filter(row -> !row.remedy().isEmpty() && work.containsKey(row.em()))
                .map(row -> new Limited(row, Objects.requireNonNull(work.get(row.em()))))
                .sorted(Comparator.comparingLong(em -> -em.work.missing()))
                .collect(Collectors.groupingBy(em -> em.row.limit(), TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(each -> new Cause(each.getKey(), each.getValue()))
                .sorted(Comparator.comparingLong(cause -> -cause.missing()))
                .toList();
        this.fleet = fleet;
        this.nodes = nodes;
        this.cap = cap;
        this.withValues = withValues;
    }

    /** Returns each cause with its remedy and extent managers, as JSON. */
    List<Map<String, @Nullable Object>> json() {
        return causes.stream()
                .map(cause -> Json.object(
                        "limit", cause.limit,
                        "cause", describe(cause),
                        "remedy", withValues.apply(cause.first().remedy()),
                        "command", command(cause),
                        "missing", cause.missing(),
                        "ems", cause.ems.stream().map(em -> em.row.em()).toList(),
                        "node", cause.first().node() == 0 ? null : cause.first().node()))
                .toList();
    }

    void addLines(final List<String> lines) {
        for (final Cause cause : causes) {
            lines.add("limit     " + describe(cause));
            lines.add("remedy    " + withValues.apply(cause.first().remedy())
                    + (command(cause) == null ? "" : ": '" + command(cause) + '\''));
        }
    }

    private static @Nullable String command(final Cause cause) {
        return cause.limit == RebuildLimit.RATE_CAP
                ? "stowage config reset " + ConfigKey.COPY_BYTES_PER_SECOND_PER_NODE
                : null;
    }

    /** Names what the segments wait for that the server has refused a slot. */
    String awaited() {
        final String limits = causes.stream()
                .map(cause -> switch (cause.limit) {
                    case DISK_SLOTS -> "a free slot";
                    case NODE_LINK -> "a node's link";
                    case RATE_CAP -> "the cap";
                    default -> "";
                })
                .filter(limit -> !limit.isEmpty())
                .collect(Collectors.joining(" or "));
        return causes.isEmpty() ? "a free slot" : limits.isEmpty() ? "their turn" : limits;
    }

    private String describe(final Cause cause) {
        final boolean isOne = cause.ems.size() == 1;
        final String ems = isOne
                ? "extent manager " + Integer.toUnsignedString(cause.first().em())
                : Text.count(cause.ems.size(), "extent manager");
        final long copies =
                cause.ems.stream().mapToLong(Limited::concurrentCopies).sum();
        final String atOnce =
                Text.count(copies) + (copies == 1 ? " copy" : " copies") + " at once" + (isOne ? "" : " in all");
        final String node = cause.first().node() == 0
                ? ""
                : ", for example on " + fleet.nodeName(cause.first().node());
        return switch (cause.limit) {
            case DISK_SLOTS -> "the disks' slots" + node;
            case NODE_LINK -> "the nodes' links" + node;
            case RATE_CAP -> "the operator's cap of " + Text.bytes(cap.bytesPerSecond()) + "/s on each node" + node;
            case SPACE -> "space, a separate domain or a chunk to read from";
            case COPY_LIMIT -> "the own limit of " + ems + ": " + atOnce;
            case LIKELY_COPY_LIMIT -> "probably the own limit of " + ems + ": " + atOnce;
            case COPY_PACE -> "the adaptive pace of " + ems + ": " + atOnce;
            case POSTPONED -> "rebuilds postponed by " + ems;
            case STALLED -> "copies of " + ems + " that do not finish";
            default -> "too few requests from " + ems;
        };
    }

    /** Returns why no time can be estimated under these limits; empty if one can. */
    String obstacleToEstimate() {
        if (!limitedBy(RebuildLimit.STALLED).isEmpty()) {
            return "not known while the running copies do not finish";
        }
        if (!limitedBy(RebuildLimit.NOT_REQUESTED).stream().allMatch(em -> em.work.repositions() > 0)) {
            return "not known while an extent manager requests no copies";
        }
        // Under a cap, copies start at intervals. Those that are running now do not show the rate.
        final List<Limited> capped = limitedBy(RebuildLimit.RATE_CAP);
        return capped.isEmpty() || capped.stream().anyMatch(em -> em.row.rebuildsPerHour() > 0)
                ? ""
                : "not known until the rate under the cap has been measured";
    }

    /** Returns the time that the lasting limits impose, or 0. An adaptive limit is not among them, because it may rise. */
    long lastingMs(final long repositionMs) {
        return Math.max(
                slowestMs(limitedBy(RebuildLimit.COPY_LIMIT, RebuildLimit.LIKELY_COPY_LIMIT), repositionMs),
                sharedMs(limitedBy(RebuildLimit.NODE_LINK, RebuildLimit.RATE_CAP), repositionMs));
    }

    /** Returns the time that the rebuild takes if its limits stay as they are, or 0. */
    long currentMs(final long repositionMs) {
        final long ownMs = Math.max(
                slowestMs(limitedBy(RebuildLimit.COPY_PACE), repositionMs),
                limitedBy(RebuildLimit.NOT_REQUESTED).stream()
                        .mapToLong(em -> durationMs(em.segments(), em.work.repositions(), repositionMs))
                        .max()
                        .orElse(0));
        final long serverMs = sharedMs(
                limitedBy(RebuildLimit.DISK_SLOTS, RebuildLimit.NODE_LINK, RebuildLimit.RATE_CAP), repositionMs);
        final boolean isByNodes =
                !limitedBy(RebuildLimit.NODE_LINK, RebuildLimit.RATE_CAP).isEmpty();
        return Math.max(
                lastingMs(repositionMs),
                Math.max(ownMs, isByNodes ? Math.round(LAST_NODES_FACTOR * serverMs) : serverMs));
    }

    /**
     * Returns how much longer than its rate suggests a rebuild may wait for the cap, or 0. Under a low cap, the nodes
     * start their copies in waves, so even the last segment may wait as long as a copy on every node takes.
     */
    long capDelayMs() {
        return durationMs((long) COPIES_AHEAD_OF_CAP * nodes, perHour(limitedBy(RebuildLimit.RATE_CAP)), HOUR_MS);
    }

    /**
     * Returns the time that the cap imposes if the segments all need the same few nodes, or 0. The measured rate does not
     * show that, because the segments that other nodes can take go first.
     */
    long narrowestCapMs(final long segments) {
        return cap.durationMs(segments + COPIES_AHEAD_OF_CAP);
    }

    private static long perHour(final List<Limited> ems) {
        return ems.stream().mapToLong(em -> em.row.rebuildsPerHour()).sum();
    }

    private static long slowestMs(final List<Limited> ems, final long repositionMs) {
        return ems.stream()
                .mapToLong(em -> durationMs(em.segments(), em.concurrentCopies(), repositionMs))
                .max()
                .orElse(0);
    }

    /**
     * Returns the time for extent managers that share the server's limits: when one finishes, the others get its share.
     * Without a measured rate, it follows from the running copies.
     */
    private static long sharedMs(final List<Limited> ems, final long repositionMs) {
        final long segments = ems.stream().mapToLong(Limited::segments).sum();
        final long perHour = perHour(ems);
        return perHour > 0
                ? durationMs(segments, perHour, HOUR_MS)
                : durationMs(
                        segments,
                        ems.stream().mapToLong(em -> em.work.repositions()).sum(),
                        repositionMs);
    }

    private static long durationMs(final long segments, final long perPeriod, final long periodMs) {
        return perPeriod == 0 ? 0 : Math.round((double) segments * periodMs / perPeriod);
    }

    private List<Limited> limitedBy(final RebuildLimit... limits) {
        return causes.stream()
                .filter(cause -> List.of(limits).contains(cause.limit))
                .flatMap(cause -> cause.ems.stream())
                .toList();
    }
}
