package io.stowage.tools.node.stop;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.EmRow;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.SpreadQueries;
import io.stowage.client.blocking.internal.SpreadReporterRow;
import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.codecs.Health;
import io.stowage.codecs.SpreadReportState;
import io.stowage.common.status.FleetSearch;
import io.stowage.common.status.Lines;
import io.stowage.common.text.Text;
import io.stowage.server.health.Fleet;
import io.stowage.tools.drain.StopSet;
import io.stowage.tools.node.stop.StopCheck.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * The conditions that a rolling restart waits for. Each check returns a phrase to follow "waiting for", or empty if the
 * roll may continue.
 */
final class RollWaits {
    /**
     * The evidence required that a chunk is back in service. Its health is not enough, because a killed daemon counts
     * as healthy until its session times out.
     */
    enum Evidence {
        /**
         * The chunk reports a new boot ID, and has sent a keepalive after the command. A restart of its daemon is not
         * enough, because a package upgrade restarts it before the node goes down.
         */
        REBOOT,
        /**
         * The chunk's daemon has restarted (it has a new incarnation number), and has sent a keepalive after the
         * restart command.
         */
        RESTART,
        /** The chunk has sent a keepalive after the restart command, whether or not its daemon restarted. */
        KEEPALIVE
    }

    private RollWaits() {}

    /**
     * Returns a phrase that lists the chunks not yet back in service after the restart command, or empty if all are
     * back.
     *
     * @param before the chunks as they were before the command.
     * @param hasRebooted whether the chunk with an ID has reported a new boot ID since then.
     * @param endedMs the server time when the command ended.
     * @param firstKeepAliveMs the time of each chunk's first keepalive after {@code endedMs}, accumulated across calls.
     *     The server timestamps a keepalive at its next tick, so only a second one was certainly sent after the
     *     command.
     */
    static Optional<String> chunks(
            final Fleet fleet,
            final List<ChunkRow> before,
            final IntPredicate hasRebooted,
            final long endedMs,
            final Map<Integer, Long> firstKeepAliveMs,
            final Evidence evidence) {
        final List<String> missing = new ArrayList<>();
        for (final ChunkRow previous : before) {
            final ChunkRow chunk = fleet.find(previous.chunk());
            if (chunk != null && chunk.lastKeepAliveMs() > endedMs) {
                firstKeepAliveMs.putIfAbsent(previous.chunk(), chunk.lastKeepAliveMs());
            }
            final String whyNotBack = chunk == null
                    ? ""
                    : whyNotBack(
                            previous,
                            chunk,
                            hasRebooted,
                            firstKeepAliveMs.getOrDefault(previous.chunk(), endedMs),
                            evidence);
            if (!whyNotBack.isEmpty()) {
                missing.add(fleet.name(previous) + " (" + whyNotBack + ')');
            }
        }
        return missing.isEmpty() ? Optional.empty() : Optional.of("chunks " + Lines.abbreviate(missing));
    }

    private static String whyNotBack(
            final ChunkRow previous,
            final ChunkRow chunk,
            final IntPredicate hasRebooted,
            final long afterMs,
            final Evidence evidence) {
        if (FleetSearch.isDead(chunk)) {
            return "down";
        } else if (evidence == Evidence.REBOOT && !hasRebooted.test(chunk.chunk())) {
            return chunk.incarnation() == previous.incarnation() ? "not rebooted" : "restarted, but not rebooted";
        } else if (evidence == Evidence.RESTART && chunk.incarnation() == previous.incarnation()) {
            return "not restarted";
        } else if (chunk.lastKeepAliveMs() <= afterMs) {
            return "no keepalive yet";
        }
        return chunk.health() == Health.HEALTHY || chunk.health() == previous.health() ? "" : "not healthy";
    }

    /**
     * Returns empty if all data has full redundancy according to what the extent managers reported after server time
     * {@code sinceMs}. Otherwise names the report or repair to wait for.
     */
    static Optional<String> redundancy(final BlockingQueries state, final long sinceMs) {
        // Read before the ages, so that a report can only seem older than it is.
        final long nowMs = state.status().timeMs();
        final Map<Integer, Long> lastSeenMs =
                state.ems().stream().collect(Collectors.toMap(EmRow::em, EmRow::lastSeenMs));
        final List<Integer> uncounted = new ArrayList<>();
        for (final SpreadReporterRow row : new ManagerQueries(state).reporters()) {
            if (row.state() == SpreadReportState.NOT_SUPPORTED) {
                uncounted.add(row.em());
                if (lastSeenMs.getOrDefault(row.em(), 0L) <= sinceMs) {
                    return Optional.of("a heartbeat of " + StopReport.name(row.em()));
                }
            } else if (row.state() != SpreadReportState.NO_DATA
                    && (row.state() != SpreadReportState.CURRENT || nowMs - row.ageMs() < sinceMs)) {
                return Optional.of("a spread report of " + StopReport.name(row.em()));
            }
        }
        final List<SpreadRow> spread = new SpreadQueries(state).spread();
        final long degraded = spread.stream().mapToLong(SpreadRow::degraded).sum();
        if (degraded > 0) {
            return Optional.of("the repair of " + Text.count(degraded, "degraded extent"));
        } else if (uncounted.isEmpty()) {
            return spread.stream().allMatch(SpreadRow::known) ? Optional.empty() : Optional.of("spread reports");
        }
        final Set<Integer> incomplete = StopCheck.degradedEms(state, new ClusterQueries(state).troubles());
        return uncounted.stream()
                .filter(incomplete::contains)
                .findFirst()
                .map(em -> "the repair of missing or stale segments of " + StopReport.name(em));
    }

    /**
     * Returns empty if the nodes may stop now, and otherwise what to wait for. Even a safe stop waits if it would leave
     * extents without redundancy while moves to spread extents more widely are pending.
     */
    static Optional<String> approval(final BlockingQueries state, final StopReport report) {
        final boolean isYes = report.answer() == Answer.YES;
        if (isYes && !report.leavesLastCopies()) {
            return Optional.empty();
        }
        final List<SpreadRow> poor = new SpreadQueries(state)
                .spread().stream()
                        .filter(row -> row.movesWaiting() > 0 || (!isYes && row.movesRefused() > 0))
                        .toList();
        if (poor.isEmpty()) {
            return isYes ? Optional.empty() : Optional.of("a yes: " + report.summary());
        }
        final long extents = poor.stream()
                .mapToLong(row -> row.movesWaiting() + row.movesRefused())
                .sum();
        return Optional.of("spread repair of " + Text.count(extents, "extent")
                + switch (poor.getFirst().repair()) {
                    case RUNNING -> "";
                    case PAUSED -> ", which is paused ('stowage rebalance resume')";
                    case TOPOLOGY_CHANGING -> ", which starts once the topology is stable for TOPOLOGY_STABLE_MS";
                    default -> ", which makes no progress ('stowage rebalance status' shows why)";
                }
                + ": " + (isYes ? String.join("; ", report.cautions()) : report.summary()));
    }

    /**
     * Returns whether stopping these nodes is not known to be safe, and no repair, report or maintenance in progress
     * could change that.
     */
    static boolean isPermanentlyBlocked(final BlockingQueries state, final StopReport report, final StopSet set) {
        if (report.answer() != Answer.NO && !report.objectsOnlyToWrites()) {
            return report.answer() == Answer.NOT_KNOWN && report.isPermanentlyUnknown();
        }
        final Set<Integer> stopping = Set.copyOf(set.ids());
        return new ManagerQueries(state)
                        .reporters().stream().noneMatch(row -> row.state() == SpreadReportState.OUTDATED)
                && new SpreadQueries(state)
                        .spread().stream()
                                .allMatch(row -> row.degraded() + row.movesWaiting() + row.movesRefused() == 0)
                && state.nodes().stream().noneMatch(node -> node.maintenance() && !stopping.contains(node.node()));
    }
}
