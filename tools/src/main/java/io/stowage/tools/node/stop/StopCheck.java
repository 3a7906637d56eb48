package io.stowage.tools.node.stop;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.HolderRow;
import io.stowage.client.blocking.internal.LossRow;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.client.blocking.internal.MoverRow;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Tier;
import io.stowage.codecs.TroubleKind;
import io.stowage.common.status.DrainBlockers;
import io.stowage.common.status.FleetSearch;
import io.stowage.common.status.Lines;
import io.stowage.common.text.Text;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.MinSpread;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Infers whether all data stays readable without some chunks, without querying the extent managers. The server does not
 * know individual extents: only the segment count of each chunk, the extent widths, and that the segments of an extent
 * are on different hosts. The answer is "not known" unless these facts decide it.
 */
public final class StopCheck {
    /**
     * Whether all data stays readable if the nodes stop. The names appear in the JSON output, and scripts rely on them.
     */
    public enum Answer {
        YES,
        NO,
        NOT_KNOWN
    }

    private static final Set<TroubleKind> UNCOUNTED =
            EnumSet.of(TroubleKind.REPORT_REFUSED, TroubleKind.REPORT_OUTDATED);
    private static final Set<TroubleKind> DEGRADED =
            EnumSet.of(TroubleKind.SEGMENTS_STALE, TroubleKind.SEGMENTS_GONE, TroubleKind.DATA_LOST);

    private final Fleet fleet;
    private final Set<Integer> stopping;
    private final boolean isByNode;
    private final List<TroubleRow> faults;
    private final Set<String> proofs = new LinkedHashSet<>();
    private final Set<String> uncertainties = new LinkedHashSet<>();
    private final Set<Integer> emsToQuery = new TreeSet<>();
    private final Map<Integer, List<HolderRow>> holders = new TreeMap<>();

    private record PoolTier(int pool, Tier tier) {}

    public StopCheck(final BlockingQueries state, final Fleet fleet, final List<ChunkRow> chunks) {
        this.fleet = fleet;
        // Lost chunks serve no reads anyway.
        stopping = chunks.stream()
                .filter(chunk -> chunk.health() != Health.LOST)
                .map(ChunkRow::chunk)
                .collect(Collectors.toCollection(TreeSet::new));
        isByNode = MinSpread.isNode(state.config());
        faults = new ClusterQueries(state).troubles();
        checkCounts(new ManagerQueries(state).emsThatOweReports());
        final boolean isAllCounted = uncertainties.isEmpty();
        stopping.forEach(chunk -> holders.put(chunk, new ManagerQueries(state).holders(chunk)));
        final List<LossRow> losses = new CapacityQueries(state).worstLosses();
        state.space().stream()
                .filter(row -> fleet.find(row.chunk()) != null && DrainBlockers.holdsAnything(row))
                .collect(Collectors.groupingBy(
                        row -> new PoolTier(fleet.poolOf(row.chunk()), row.tier()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .forEach((place, rows) -> {
                    checkSpread(place, rows);
                    if (isAllCounted) {
                        checkSums(place, rows, losses);
                    }
                });
        checkHolders(state);
    }

    public Answer answer() {
        if (!proofs.isEmpty()) {
            return Answer.NO;
        }
        return uncertainties.isEmpty() ? Answer.YES : Answer.NOT_KNOWN;
    }

    public List<String> reasons() {
        return switch (answer()) {
            case NO -> List.copyOf(proofs);
            case NOT_KNOWN -> List.copyOf(uncertainties);
            case YES ->
                List.of(
                        holders.values().stream().allMatch(List::isEmpty)
                                ? "nothing is read from there"
                                : "each extent has one segment there at most, may lose one, and misses none");
        };
    }

    /** Returns the extent managers that could resolve a "not known" answer. */
    public List<Integer> emsToQuery() {
        return answer() == Answer.NOT_KNOWN ? List.copyOf(emsToQuery) : List.of();
    }

    private void checkCounts(final List<Integer> owing) {
        Stream.concat(
                        owing.stream(),
                        faults.stream()
                                .filter(row -> UNCOUNTED.contains(row.kind()))
                                .map(TroubleRow::subject))
                .forEach(em -> addUncertainty(em, "has no current space report, and may hold anything there"));
        if (faults.stream().anyMatch(row -> row.kind() == TroubleKind.STATE_RESTORED && row.found() > 0)) {
            uncertainties.add("the state is from a backup, and not all extent managers have reported since");
        }
    }

    /**
     * Tries to prove by counting that stopping the nodes makes data in one pool and tier unreadable, which makes the
     * answer "no". Every readable extent needs a segment on a running chunk, so fewer remaining segments than extents
     * is a proof, unless copies to other chunks are in progress.
     */
    private void checkSums(final PoolTier place, final List<SpaceRow> rows, final List<LossRow> losses) {
        final int widest = losses.stream()
                .filter(loss -> loss.pool() == place.pool() && loss.tier() == place.tier())
                .mapToInt(LossRow::widest)
                .reduce(0, Math::max);
        final long extents = widest == 0
                ? 1
                : Math.ceilDiv(rows.stream().mapToLong(SpaceRow::segments).sum(), widest);
        final List<SpaceRow> running =
                rows.stream().filter(row -> !FleetSearch.isDead(chunk(row))).toList();
        final long now = running.stream().mapToLong(SpaceRow::segments).sum();
        final long then = running.stream()
                .filter(row -> !stopping.contains(row.chunk()))
                .mapToLong(SpaceRow::segments)
                .sum();
        // A copy may have arrived that is not reported yet.
        final boolean isCopying =
                rows.stream().anyMatch(row -> !stopping.contains(row.chunk()) && row.thickRx() + row.thinRx() > 0);
        if (!isCopying && then < now && then < extents && (then == 0 || now >= extents)) {
            proofs.add(where(place)
                    + (then == 0
                            ? " has no segment on any other running node"
                            : " has at least " + Text.count(extents, "extent") + ", and only "
                                    + Text.count(then, "segment") + " on the other running nodes"));
        }
    }

    private void checkSpread(final PoolTier place, final List<SpaceRow> rows) {
        final List<ChunkRow> stoppingChunks = rows.stream()
                .filter(row -> stopping.contains(row.chunk()))
                .map(this::chunk)
                .toList();
        final Set<Integer> nodes = stoppingChunks.stream().map(ChunkRow::node).collect(Collectors.toSet());
        final List<String> outOfService = rows.stream()
                .map(this::chunk)
                .filter(chunk -> !stopping.contains(chunk.chunk()) && isOutOfService(chunk))
                .map(chunk -> describeOutOfService(fleet, chunk))
                .toList();
        final int before = uncertainties.size();
        if (nodes.size() > 1) {
            uncertainties.add(nodes.size() + " of these nodes hold data of " + where(place)
                    + ", and an extent may have a segment on each");
        } else if (!isByNode && stoppingChunks.size() > 1) {
            uncertainties.add("MIN_SPREAD is CHUNK, so several segments of an extent of " + where(place)
                    + " may be on this node");
        }
        if (!stoppingChunks.isEmpty() && !outOfService.isEmpty()) {
            uncertainties.add(where(place) + " has data on other chunks that are not in service: "
                    + Lines.abbreviate(outOfService));
        }
        if (uncertainties.size() > before) {
            stoppingChunks.forEach(
                    chunk -> holders.getOrDefault(chunk.chunk(), List.of()).forEach(row -> emsToQuery.add(row.em())));
        }
    }

    static boolean isOutOfService(final ChunkRow chunk) {
        return chunk.health() != Health.HEALTHY || chunk.isolation() != Isolation.NONE;
    }

    /** Describes a chunk that is out of service, as in {@code n3:10201 (in maintenance)}. */
    static String describeOutOfService(final Fleet fleet, final ChunkRow chunk) {
        final String health = switch (chunk.health()) {
            case HEALTHY -> "";
            case INITIALIZING -> "awaiting a first keepalive";
            case WARNING -> "faulty";
            case DISCONNECTED -> "silent";
            case LOST -> "lost";
            default -> "in an unknown state";
        };
        final String isolation = switch (chunk.isolation()) {
            case NONE -> "";
            case MAINTENANCE -> "in maintenance";
            default -> "isolated";
        };
        return fleet.name(chunk) + " (" + health + (health.isEmpty() || isolation.isEmpty() ? "" : " and ") + isolation
                + ')';
    }

    /** Returns the IDs of the extent managers whose heartbeats report missing or stale segments. */
    static Set<Integer> degradedEms(final BlockingQueries state, final List<TroubleRow> faults) {
        final Set<Integer> degraded = new HashSet<>();
        new ManagerQueries(state)
                .recovery().stream().filter(row -> row.missing() > 0).forEach(row -> degraded.add(row.em()));
        new ManagerQueries(state)
                .obstacles().stream().filter(row -> row.unrecoverable() > 0).forEach(row -> degraded.add(row.em()));
        faults.stream().filter(row -> DEGRADED.contains(row.kind())).forEach(row -> degraded.add(row.subject()));
        return degraded;
    }

    private void checkHolders(final BlockingQueries state) {
        final Map<Integer, Integer> narrowest = new TreeMap<>();
        holders.values().forEach(rows -> rows.forEach(row -> narrowest.merge(row.em(), row.narrowest(), Math::min)));
        final Map<Integer, MoverRow> movers =
                new MoveQueries(state).movers().stream().collect(Collectors.toMap(MoverRow::em, row -> row));
        final Set<Integer> degraded = degradedEms(state, faults);
        narrowest.forEach((em, width) -> {
            final MoverRow mover = movers.get(em);
            if (mover == null || mover.silentMs() > 0) {
                addUncertainty(em, "is unresponsive, so its missing segments are unknown");
            } else if (degraded.contains(em)) {
                addUncertainty(em, "has missing or stale segments");
            } else if (width < 2) {
                addUncertainty(
                        em,
                        width == 0
                                ? "has not reported the width of its extents"
                                : "may have extents of a single segment");
            } else if (!mover.takesMoves()) {
                // Support for moves is the only sign that its heartbeats report both missing and stale segments.
                addUncertainty(em, "does not support moves, and may be too old to report missing and stale segments");
            }
        });
    }

    private void addUncertainty(final int em, final String why) {
        uncertainties.add("extent manager " + Integer.toUnsignedString(em) + ' ' + why);
        emsToQuery.add(em);
    }

    private ChunkRow chunk(final SpaceRow row) {
        return FleetSearch.chunk(fleet, row.chunk());
    }

    private String where(final PoolTier place) {
        return "pool " + fleet.poolName(place.pool()) + " (" + place.tier() + " tier)";
    }
}
