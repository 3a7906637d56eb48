package io.stowage.server.admin;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.EmRow;
import io.stowage.client.blocking.Licence;
import io.stowage.client.blocking.StopLock;
import io.stowage.client.blocking.internal.BalanceRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.DrainRow;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.PoolTiersRow;
import io.stowage.client.blocking.internal.PrefetchRow;
import io.stowage.client.blocking.internal.RecoveryRow;
import io.stowage.client.blocking.internal.ReservationRow;
import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.client.blocking.internal.SteeringStatus;
import io.stowage.client.blocking.internal.UnlicensedChannel;
import io.stowage.client.blocking.internal.UsableRoomRow;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.wire.MemberStatus;
import io.stowage.server.health.DataSafety;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.DomainLevel;
import io.stowage.server.health.Finding;
import io.stowage.server.health.HealthCode;
import io.stowage.server.health.Level;
import io.stowage.server.health.LicenceLimit;
import io.stowage.server.health.MissingSegments;
import io.stowage.server.health.Moves;
import io.stowage.server.health.Observation;
import io.stowage.server.health.PoolSafety;
import io.stowage.server.health.TierState;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Builds the cluster-wide metrics of one scrape by querying the engine. Aggregation happens here, so that the engine
 * thread only returns pages of rows, and does no work for metrics between scrapes.
 */
final class ClusterMetricsCollector {
    private static final double MS_PER_SECOND = 1_000;
    private static final double MICROS_PER_SECOND = 1e6;

    private final BlockingQueries state;
    private final MetricPage page;

    ClusterMetricsCollector(final BlockingQueries state, final MetricPage page) {
        // Use the same queries as the health findings, so that the pools are measured only once.
        this.state = UnlicensedChannel.around(state);
        this.page = page;
    }

    /**
     * Adds a gauge for each possible finding of {@code stowage health}: 1 if it applies now, otherwise 0. Omits the
     * findings about unresponsive servers, which the engine's state does not show.
     */
    void addFindings() {
        final List<Finding> found =
                Diagnosis.inFull(Observation.of(state, List.of())).findings();
        for (final HealthCode code : EnumSet.complementOf(EnumSet.of(HealthCode.NO_ANSWER, HealthCode.MEMBER_SILENT))) {
            for (final Level level : code.levels()) {
                final boolean isFound = found.stream().anyMatch(each -> each.code() == code && each.level() == level);
                page.add(Metrics.FINDING, isFound ? 1 : 0, code.name(), level.toString());
            }
        }
    }

    void addCluster() {
        final ClusterStatus status = state.status();
        final SteeringStatus steering = new ClusterQueries(state).steering();
        page.add(Metrics.NODES, status.nodes());
        page.add(Metrics.ELIGIBLE, status.eligible());
        page.add(Metrics.DEGRADED_NODES, steering.poorNodes());
        page.add(Metrics.CUT_OFF_NODES, steering.nodesBehindUplinks());
        page.add(Metrics.LEVEL, new ClusterQueries(state).rules().level());
        page.add(
                Metrics.REPORTS_OWED,
                new ManagerQueries(state).emsThatOweReports().size());
        final Licence licence = state.licence();
        page.add(
                Metrics.LICENCE_LEFT,
                licence.expiryMs() == 0
                        ? Double.POSITIVE_INFINITY
                        : (licence.expiryMs() - status.timeMs()) / MS_PER_SECOND);
        LicenceLimit.of(licence).forEach(limit -> page.add(Metrics.LICENCE_USED, limit.share(), limit.resource()));
    }

    void addMembers() {
        for (final MemberStatus each : new ClusterQueries(state).memberStatus()) {
            final String member = Integer.toString(each.member());
            page.add(Metrics.MEMBER_LAG, (double) each.lagBytes(), member);
            page.add(Metrics.MEMBER_FREE, (double) each.freeBytes(), member);
            page.add(Metrics.MEMBER_FLUSH, each.flushMicros() / MICROS_PER_SECOND, member);
        }
    }

    /**
     * Adds metrics for each pool and tier: its free space, and how many lost chunks, nodes, bricks, racks or zones
     * could be rebuilt in that space.
     */
    void addPools() {
        final boolean isRefused = state.licence().isExpiredAt(state.status().timeMs());
        final Iterator<UsableRoomRow> usable =
                new CapacityQueries(state).usableRoom().iterator();
        for (final HeadroomRow row : new CapacityQueries(state).headroom()) {
            final String pool = row.name();
            final String tier = lower(row.tier());
            page.add(Metrics.POOL_NEW, isRefused ? 0 : row.newBytes(), pool, tier);
            page.add(Metrics.POOL_KEPT, row.keptBytes(), pool, tier);
            page.add(Metrics.POOL_STRANDED, usable.next().strandedBytes(), pool, tier);
            page.add(Metrics.POOL_LOSABLE, row.losableChunks(), pool, tier, "chunk");
            page.add(Metrics.POOL_LOSABLE, row.losableNodes(), pool, tier, "node");
            page.add(Metrics.POOL_LOSABLE, row.losableBricks(), pool, tier, "brick");
            page.add(Metrics.POOL_LOSABLE, row.losableRacks(), pool, tier, "rack");
            page.add(Metrics.POOL_LOSABLE, row.losableZones(), pool, tier, "zone");
        }
    }

    /**
     * Adds the metrics of failure tolerance, the storage tiers, and the lock that operators hold while stopping nodes.
     */
    void addSafety() {
        final DataSafety safety = DataSafety.of(state);
        for (final PoolSafety each : safety.pools()) {
            final SpreadRow row = each.row();
            final String pool = each.name();
            final String tier = lower(row.tier());
            page.add(Metrics.POOL_SURVIVAL_KNOWN, row.known() ? 1 : 0, pool, tier);
            for (final DomainLevel level : DomainLevel.values()) {
                each.survives(level)
                        .ifPresent(count -> page.add(Metrics.POOL_SURVIVES, count, pool, tier, level.noun()));
                page.add(Metrics.POOL_DEPENDENT, each.dependOnOne(level), pool, tier, level.noun());
            }
            page.add(Metrics.POOL_UNREADABLE, row.unreadable(), pool, tier);
            page.add(Metrics.POOL_DEGRADED, row.degraded(), pool, tier);
            page.add(Metrics.POOL_RULE_UNMET, each.rule().unmet(), pool, tier);
            page.add(Metrics.POOL_POORLY_SPREAD, row.movesWaiting(), pool, tier, "waiting");
            page.add(Metrics.POOL_POORLY_SPREAD, row.movesRefused(), pool, tier, "refused");
        }
        final StopLock lock = safety.stopLock();
        page.add(Metrics.STOP_LOCK_LEFT, lock == null ? 0 : lock.leftMs() / MS_PER_SECOND);
        page.add(Metrics.STOP_LOCK_NODES, lock == null ? 0 : lock.nodes());
        TierState.of(state, safety).forEach(this::addTier);
    }

    private void addTier(final TierState each) {
        final String pool = each.name();
        final String tier = lower(each.tier());
        final PoolTiersRow modes = each.pool();
        if (each.sizeBytes() > 0) {
            page.add(Metrics.POOL_FILL, (double) each.allocatedBytes() / each.sizeBytes(), pool, tier);
            page.add(
                    Metrics.POOL_USABLE_FILL,
                    (double) each.allocatedBytes() / Math.max(1, each.usableBytes()),
                    pool,
                    tier);
        }
        if (each.isKnown()) {
            page.add(Metrics.POOL_ATTACHED, each.locality().local(), pool, tier, "local");
            page.add(Metrics.POOL_ATTACHED, each.locality().remote(), pool, tier, "remote");
        }
        page.add(Metrics.POOL_LOCALITY_MOVES, each.locality().waiting(), pool, tier, "waiting");
        page.add(Metrics.POOL_LOCALITY_MOVES, each.locality().refused(), pool, tier, "refused");
        if (!each.isPerformance()) {
            page.add(Metrics.POOL_MOVE_MODE, modes.migrate().value(), pool);
            return;
        }
        page.add(Metrics.POOL_PINNED, modes.pinnedBytes(), pool);
        page.add(Metrics.POOL_SINK_MODE, modes.drain().value(), pool);
        page.add(Metrics.POOL_ELEVATES, modes.elevate() ? 1 : 0, pool);
        page.add(Metrics.POOL_CONVERSIONS_REFUSED, each.tiering().sinksRefused(), pool, "sink");
        page.add(Metrics.POOL_CONVERSIONS_REFUSED, each.tiering().pinsRefused(), pool, "pin");
        if (each.isKnown()) {
            page.add(Metrics.POOL_SINK_WAITING, each.tiering().sinkBytes(), pool);
        }
    }

    /**
     * Adds the progress metrics of rebalancing and of emptying chunks for removal. There are none below feature level
     * 3.
     */
    void addMoves() {
        final Moves moves = Moves.of(state, state.status());
        final Map<Integer, String> names = new HashMap<>();
        state.pools().forEach(row -> names.put(row.pool(), row.name()));
        for (final BalanceRow row : moves.pools()) {
            final String pool = names.get(row.pool());
            if (pool == null) {
                continue;
            }
            final String tier = lower(row.tier());
            for (final BalanceState each : EnumSet.complementOf(
                    EnumSet.of(BalanceState.TOO_FULL, BalanceState.SBE_UNKNOWN, BalanceState.NULL_VAL))) {
                page.add(Metrics.BALANCE_STATE, row.state() == each ? 1 : 0, pool, tier, lower(each));
            }
            page.add(
                    Metrics.BALANCE_TO_MOVE,
                    row.state() == BalanceState.EVEN ? 0 : row.toMoveBytes() + row.underWayBytes(),
                    pool,
                    tier);
            page.add(Metrics.BALANCE_MOVED, row.movedBytes(), pool, tier);
            final long leftBytes = moves.drains().stream()
                    .filter(drain -> drain.pool() == row.pool() && drain.tier() == row.tier())
                    .mapToLong(DrainRow::leftBytes)
                    .sum();
            page.add(Metrics.DRAIN_LEFT, leftBytes, pool, tier);
        }
    }

    void addEms() {
        final long nowMs = state.status().timeMs();
        for (final EmRow row : state.ems()) {
            final String em = Integer.toUnsignedString(row.em());
            page.add(Metrics.EM_SILENCE, Math.max(0, nowMs - row.lastSeenMs()) / MS_PER_SECOND, em);
            page.add(Metrics.EM_RESERVED, row.pendingBytes(), em);
            page.add(Metrics.EM_REPORTED, row.reportedBytes(), em);
            page.add(Metrics.EM_RESERVATIONS, row.versions(), em);
            final long oldestMs = reservations(row).stream()
                    .mapToLong(ReservationRow::sinceMs)
                    .reduce(nowMs, Math::min);
            page.add(Metrics.EM_OLDEST, (nowMs - oldestMs) / MS_PER_SECOND, em);
        }
        for (final PrefetchRow row : new ManagerQueries(state).prefetched()) {
            page.add(Metrics.EM_PREFETCHED, row.bytes(), Integer.toUnsignedString(row.em()));
        }
        final List<RecoveryRow> recovery = new ManagerQueries(state).recovery();
        final Map<Integer, Long> unreported =
                MissingSegments.of(recovery, List.of(), new ManagerQueries(state).holdings()).ems().stream()
                        .collect(Collectors.toMap(MissingSegments.EmCount::em, MissingSegments.EmCount::unreported));
        for (final RecoveryRow row : recovery) {
            final String em = Integer.toUnsignedString(row.em());
            page.add(Metrics.EM_REPOSITIONS, row.repositions(), em);
            page.add(Metrics.EM_MISSING, row.missingAtRisk(), em, "none");
            page.add(Metrics.EM_MISSING, row.missingOneLeft(), em, "one");
            page.add(Metrics.EM_MISSING, row.missingMoreLeft(), em, "more");
            page.add(Metrics.EM_MISSING, unreported.getOrDefault(row.em(), 0L), em, "unknown");
            page.add(Metrics.EM_WAITING, row.waitingForSlot(), em, "slot");
            page.add(Metrics.EM_WAITING, row.waitingForSpace(), em, "space");
        }
    }

    private List<ReservationRow> reservations(final EmRow em) {
        try {
            return em.versions() == 0 ? List.of() : new ManagerQueries(state).reservations(em.em());
        } catch (final StowageException removedMeanwhile) {
            return List.of();
        }
    }

    static String lower(final Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
