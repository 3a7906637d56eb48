package io.stowage.common.status;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.DrainFillRow;
import io.stowage.client.blocking.internal.DrainRow;
import io.stowage.client.blocking.internal.DrainShortfallRow;
import io.stowage.client.blocking.internal.DrainSurvivalRow;
import io.stowage.client.blocking.internal.LayoutRow;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Feasibility;
import io.stowage.codecs.Health;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.MinSpread;
import io.stowage.server.health.MoveText;
import io.stowage.server.health.Moves;
import io.stowage.server.health.RuleText;
import io.stowage.server.health.SurvivalSpace;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The server's assessment of moving all data off a set of chunks: whether it fits elsewhere, the progress, and the free
 * space and fault tolerance that would remain.
 */
public final class DrainAssessment {
    private static final long WHOLE_PPM = 1_000_000;

    /** The printed precision, 0.1 %. An upper bound is rounded up to it. */
    private static final long PRINTED_PPM = 1_000;

    private final Fleet fleet;
    private final Collection<Integer> chunks;
    private final List<DrainRow> rows;
    private final List<DrainShortfallRow> shortfalls;
    private final List<DrainFillRow> fills;
    private final List<DrainSurvivalRow> ruleObstacles;
    private final SurvivalSpace survival;
    private final Optional<String> shortfall;
    private final boolean isByNode;

    private DrainAssessment(
            final BlockingQueries state, final Fleet fleet, final Collection<Integer> chunks, final boolean areAll) {
        this.fleet = fleet;
        this.chunks = List.copyOf(chunks);
        final boolean isSteered = Moves.areSupported(state);
        // The server reads an empty set as all chunks that are being removed.
        final Collection<Integer> named = areAll ? List.of() : chunks;
        rows = isSteered && !chunks.isEmpty() ? new MoveQueries(state).drain(named) : List.of();
        shortfalls = rows.stream().anyMatch(row -> row.lessSpread() || !row.feasible())
                ? new MoveQueries(state).drainShortfall(named)
                : List.of();
        fills = rows.stream().anyMatch(DrainRow::feasible) ? new MoveQueries(state).drainFill(named) : List.of();
        ruleObstacles =
                rows.stream().allMatch(DrainRow::feasible) ? List.of() : new MoveQueries(state).drainSurvival(named);
        survival = ruleObstacles.isEmpty() ? SurvivalSpace.NONE : SurvivalSpace.of(state);
        isByNode = MinSpread.isNode(state.config());
        shortfall = isSteered
                ? rows.stream()
                        .filter(row -> !row.feasible())
                        .min(Comparator.comparing(this::feasibility))
                        .map(this::shortfall)
                : new LegacyDrainCheck(state, fleet, Set.copyOf(chunks)).shortfall();
    }

    /**
     * Queries the assessment of draining the given chunks. Servers below feature level 3 have no such query, so for
     * them only a lack of free space is estimated, from totals.
     */
    public static DrainAssessment of(final BlockingQueries state, final Fleet fleet, final Collection<Integer> chunks) {
        return new DrainAssessment(state, fleet, chunks, false);
    }

    /** Queries the assessment for all chunks that are being removed, without listing them in the query. */
    static DrainAssessment ofAll(final BlockingQueries state, final Fleet fleet, final Collection<Integer> leaving) {
        return new DrainAssessment(state, fleet, leaving, true);
    }

    /** Returns a description of what the drain lacks, with a remedy; empty if it is feasible. */
    public Optional<String> shortfall() {
        return shortfall;
    }

    public Feasibility feasibility() {
        if (shortfall.isEmpty()) {
            return Feasibility.YES;
        }
        return rows.isEmpty() || rows.stream().anyMatch(row -> feasibility(row) == Feasibility.NO)
                ? Feasibility.NO
                : Feasibility.NOT_KNOWN;
    }

    private Feasibility feasibility(final DrainRow row) {
        if (row.feasible()) {
            return Feasibility.YES;
        }
        return shortfallOf(row).anyMatch(each -> each.feasibility() == Feasibility.NOT_KNOWN)
                ? Feasibility.NOT_KNOWN
                : Feasibility.NO;
    }

    public long leftBytes() {
        return rows.stream().mapToLong(DrainRow::leftBytes).sum();
    }

    public long startBytes() {
        return rows.stream().mapToLong(DrainRow::startBytes).sum();
    }

    /**
     * Returns the lower estimate of the drain's remaining time, or 0 if it is unknown or the drain is infeasible. Pools
     * drain in parallel, so the slowest determines it.
     */
    public long soonestMs() {
        return latestMs() == 0
                ? 0
                : rows.stream().mapToLong(DrainRow::soonestMs).max().orElse(0);
    }

    /** Returns the upper estimate of the drain's remaining time, or 0 if it is unknown or the drain is infeasible. */
    public long latestMs() {
        return shortfall.isPresent() || rows.stream().anyMatch(row -> row.leftBytes() > 0 && row.latestMs() == 0)
                ? 0
                : rows.stream().mapToLong(DrainRow::latestMs).max().orElse(0);
    }

    public String time() {
        if (feasibility() == Feasibility.NOT_KNOWN) {
            return "not known";
        }
        return shortfall.isPresent() ? "blocked until there is free space" : MoveText.range(soonestMs(), latestMs());
    }

    /**
     * Returns a warning for each pool and tier in which the drain is feasible but leaves extents on fewer racks or
     * zones.
     */
    public List<String> warnings() {
        return rows.stream()
                .filter(row -> row.feasible() && row.lessSpread() && row.leftBytes() > 0)
                .map(row -> "in " + where(row) + ' ' + lessSpread(row))
                .toList();
    }

    /** Returns a summary for a confirmation prompt; empty if there is nothing to move. */
    public String brief() {
        return leftBytes() == 0
                ? ""
                : " To move: " + Text.bytes(leftBytes()) + "; time: " + time() + '.'
                        + rows.stream()
                                .filter(row -> row.feasible() && row.leftBytes() > 0)
                                .map(row -> " Afterwards in " + where(row) + ' ' + losable(row) + '.')
                                .collect(Collectors.joining());
    }

    /** Describes the drained chunks, as in {@code 8 chunks on n1, n2}. */
    String describeChunks() {
        return Text.count(chunks.size(), "chunk")
                + (chunks.isEmpty()
                        ? ""
                        : " on "
                                + Lines.abbreviate(chunks.stream()
                                        .map(chunk -> fleet.nodeName(fleet.nodeOf(chunk)))
                                        .distinct()
                                        .toList()));
    }

    public void addTo(final Lines lines) {
        lines.gap().add("drain", describeChunks());
        if (rows.isEmpty()) {
            lines.add("feasible", shortfall.map(text -> "no: " + text).orElse("yes"));
        }
        rows.forEach(row -> addTo(lines, row));
    }

    private void addTo(final Lines lines, final DrainRow row) {
        lines.add("pool", fleet.poolName(row.pool()) + ", " + row.tier() + " tier")
                .add(
                        "feasible",
                        switch (feasibility(row)) {
                            case YES -> "yes";
                            case NOT_KNOWN -> "not known: " + shortfall(row);
                            default -> "no: " + shortfall(row);
                        })
                .add(
                        "to move",
                        row.leftBytes() == 0
                                ? "nothing"
                                : Text.bytes(row.leftBytes()) + " in " + Text.count(row.segments(), "segment")
                                        + (row.storedBytes() < row.leftBytes()
                                                ? ", which store " + Text.bytes(row.storedBytes())
                                                : ""));
        if (row.runningMs() > 0 && row.startBytes() > 0) {
            lines.add(
                    "progress",
                    MoveText.progress(row.startBytes() - row.leftBytes(), row.leftBytes())
                            + (row.leftBytes() == 0 ? "" : " in " + Text.duration(row.runningMs())));
        }
        if (row.feasible()) {
            lines.add("time", row.leftBytes() == 0 ? "" : MoveText.range(row.soonestMs(), row.latestMs()))
                    .add("then", fullest(row) + "; " + losable(row))
                    .add("spread", row.lessSpread() ? lessSpread(row) : "");
        }
    }

    public List<Json.Fields> json() {
        return rows.stream()
                .map(row -> Json.with("pool", row.pool())
                        .with("name", fleet.poolName(row.pool()))
                        .with("tier", row.tier())
                        .with("feasible", row.feasible())
                        .with("feasibility", feasibility(row))
                        .with("missingBytes", row.missingBytes())
                        .with(
                                "survivalRule",
                                ruleObstacle(row).map(DrainSurvivalRow::rule).orElse(null))
                        .with("places", row.places())
                        .with("widest", row.widest())
                        .with("startBytes", row.startBytes())
                        .with("leftBytes", row.leftBytes())
                        .with("storedBytes", row.storedBytes())
                        .with("segments", row.segments())
                        .with("runningMs", row.runningMs())
                        .with("idleMs", row.idleMs())
                        .with("soonestMs", row.soonestMs())
                        .with("latestMs", row.latestMs())
                        .with("lessSpread", row.lessSpread())
                        .with("spreadMissingBytes", spreadMissingBytes(row))
                        .with("fullestAfterPpm", row.fullestAfterPpm())
                        .with("fullestAtMostPpm", fullestAtMostPpm(row).orElse(null))
                        .with("roomAfterBytes", row.roomAfterBytes())
                        .with(
                                "losableAfter",
                                Json.with("chunks", row.losableChunks())
                                        .with("nodes", row.losableNodes())
                                        .with("racks", row.losableRacks())
                                        .with("zones", row.losableZones())))
                .toList();
    }

    /** Describes what an infeasible drain lacks in one pool and tier, with a remedy. */
    private String shortfall(final DrainRow row) {
        final Tier other = row.tier() == Tier.CAPACITY ? Tier.PERFORMANCE : Tier.CAPACITY;
        final boolean hasOtherTier = fleet.chunks().stream()
                .anyMatch(chunk -> chunk.pool() == row.pool()
                        && chunk.adminState() == AdminState.IN_USE
                        && chunk.health() != Health.LOST
                        && !chunks.contains(chunk.chunk())
                        && PoolAfterRemoval.capacity(chunk, other) > 0);
        return ruleObstacle(row).map(obstacle -> lackUnderRule(row, obstacle)).orElseGet(() -> lackInTier(row))
                + (hasOtherTier
                        ? ". A forced drain moves extents to the " + other
                                + " tier if their policy allows it, which only the extent managers know"
                        : "");
    }

    private Optional<DrainSurvivalRow> ruleObstacle(final DrainRow row) {
        return ruleObstacles.stream()
                .filter(each -> each.pool() == row.pool() && each.tier() == row.tier())
                .findAny();
    }

    private String lackUnderRule(final DrainRow row, final DrainSurvivalRow obstacle) {
        final SurvivalRule rule = obstacle.rule();
        final String domain = RuleText.domain(rule, fleet, obstacle.lackingDomainNode());
        final String head = "under " + RuleText.setting(rule) + ", ";
        final Optional<LayoutRow> unprotected = survival.of(row.pool(), row.tier()).stream()
                .flatMap(pool -> pool.layouts().stream())
                .filter(layout -> layout.width() == obstacle.unprotectedWidth())
                .findAny();
        if (unprotected.isPresent()) {
            final String host = isByNode ? "node" : "chunk";
            return head + "too few " + host + "s would be left in " + domain + " for the "
                    + RuleText.extents(unprotected.get()) + " in " + where(row) + ": "
                    + RuleText.limit(rule, unprotected.get()) + "; first add a " + host + " there, or another "
                    + RuleText.noun(rule);
        }
        return head + "the chunks that stay in " + where(row)
                + (feasibility(row) == Feasibility.NOT_KNOWN
                        ? " may lack up to " + Text.bytes(row.missingBytes())
                                + " of free space, depending on where the segments are; to be sure,"
                        : " lack free space for " + Text.bytes(row.missingBytes()) + ';')
                + " first add disks or nodes in " + domain + ", or delete data";
    }

    private String lackInTier(final DrainRow row) {
        final String where = where(row);
        final boolean isUnknown = feasibility(row) == Feasibility.NOT_KNOWN;
        if (isUnknown && row.places() >= row.widest()) {
            return "the chunks that stay in " + where + " may lack up to " + Text.bytes(row.missingBytes())
                    + " of free space, depending on where the segments are; to be sure, first add disks"
                    + (isByNode ? " to the smallest nodes" : "") + ", or delete data";
        }
        if (row.places() < Math.max(1, row.widest())) {
            return where + (row.widest() == 0 ? "" : " has extents of " + Text.count(row.widest(), "segment") + ", and")
                    + " would be left with " + Text.count(row.places(), isByNode ? "node" : "chunk")
                    + "; first add a disk"
                    + (isByNode ? " on a node that is not one of these" : "")
                    + ", bring back unresponsive chunks, or end a maintenance";
        }
        return "the chunks that stay in " + where + " lack free space for " + Text.bytes(row.missingBytes())
                + "; first add disks, or delete data"
                + (isByNode && row.places() == row.widest()
                        ? ". Each of its " + row.places()
                                + " nodes must hold a segment of every extent, so add them to the smallest, or on an additional node"
                        : "");
    }

    private String fullest(final DrainRow row) {
        return fullestAtMostPpm(row)
                        .map(ppm -> "the fullest chunk is at most "
                                + Text.percent(Math.ceilDiv(ppm, PRINTED_PPM) * PRINTED_PPM, WHOLE_PPM) + " full")
                        .orElse("the usage of the fullest chunk is not known")
                + " (" + Text.percent(row.fullestAfterPpm(), WHOLE_PPM) + " if the data spreads evenly)";
    }

    private Optional<Long> fullestAtMostPpm(final DrainRow row) {
        return fills.stream()
                .filter(each -> row.feasible() && each.pool() == row.pool() && each.tier() == row.tier())
                .map(DrainFillRow::fullestAtMostPpm)
                .findAny();
    }

    private String where(final DrainRow row) {
        return "pool " + fleet.poolName(row.pool()) + " (" + row.tier() + " tier)";
    }

    private String lessSpread(final DrainRow row) {
        final long missingBytes = spreadMissingBytes(row);
        return "extents of " + Text.count(row.widest(), "segment") + " will be less spread: "
                + (missingBytes > 0
                        ? "the racks or zones of these chunks lack about " + Text.bytes(missingBytes)
                                + " of free space; add disks there to keep the spread"
                        : "over " + Text.count(row.racks(), "rack") + " in " + Text.count(row.zones(), "zone"));
    }

    private long spreadMissingBytes(final DrainRow row) {
        return shortfallOf(row).mapToLong(DrainShortfallRow::missingBytes).sum();
    }

    private Stream<DrainShortfallRow> shortfallOf(final DrainRow row) {
        return shortfalls.stream().filter(each -> each.pool() == row.pool() && each.tier() == row.tier());
    }

    private static String losable(final DrainRow row) {
        final String ways = HeadroomText.formatDomains(
                row.losableZones(), row.losableRacks(), row.losableNodes(), row.losableChunks());
        return ways.isEmpty()
                ? "not all of a lost chunk could be rebuilt"
                : "free space suffices to rebuild " + ways + HeadroomText.oneAtATimeSuffix(row.losableChunks());
    }
}
