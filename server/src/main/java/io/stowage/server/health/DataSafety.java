package io.stowage.server.health;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.StopLock;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.SpreadQueries;
import io.stowage.client.blocking.internal.SpreadReporterRow;
import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.client.blocking.internal.Survival;
import io.stowage.client.blocking.internal.SurvivalRuleRow;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.SpreadReportState;
import io.stowage.codecs.Tier;
import io.stowage.engine.state.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How many failures the data survives, according to the extent managers' reports on its spread over failure domains.
 * All statements about failure tolerance derive from this.
 *
 * @param pools each tier of each pool that has capacity or data.
 * @param unreported the extent managers that have data but no current report; empty below feature level 4.
 * @param stopLock the lock that an operator holds while stopping nodes, or null if it is free.
 */
public record DataSafety(
        List<PoolSafety> pools,
        List<SpreadReporterRow> unreported,
        @Nullable StopLock stopLock) {
    /** The value for a cluster without chunks. */
    public static final DataSafety NONE = new DataSafety(List.of(), List.of(), null);

    private static final int NAMED_MAX = 5;

    private record Counts(SpreadRow spread, SurvivalRuleRow rule) {}

    /** Queries how many failures each pool's data survives, and who holds the lock for stopping nodes. */
    public static DataSafety of(final BlockingQueries state) {
        return of(state, new CapacityQueries(state).headroom());
    }

    /**
     * Queries how many failures each pool's data survives, and who holds the lock for stopping nodes. It reuses the
     * caller's free space figures, which are costly to compute.
     */
    public static DataSafety of(final BlockingQueries state, final List<HeadroomRow> headroom) {
        final ClusterStatus status = state.status();
        final boolean hasSpreadReports = hasSpreadReports(state);
        final List<Counts> rows =
                new ArrayList<>(hasSpreadReports ? new SpreadQueries(state).spreadWithRules(Counts::new) : List.of());
        for (final HeadroomRow headroomRow : headroom) {
            if (rows.stream()
                    .noneMatch(row ->
                            row.spread.pool() == headroomRow.pool() && row.spread.tier() == headroomRow.tier())) {
                rows.add(new Counts(
                        withoutCounts(headroomRow), SurvivalRuleRow.none(headroomRow.pool(), headroomRow.tier())));
            }
        }
        final List<SpreadReporterRow> unreported = reporters(state).stream()
                .filter(em -> em.state() != SpreadReportState.CURRENT && em.state() != SpreadReportState.NO_DATA)
                .toList();
        final String whyUnknown = hasSpreadReports ? whyUnknown(unreported) : "spread reports need feature level 4";
        final Fleet names = new Fleet(List.of(), List.of(), state.pools());
        final SettingText settings =
                rows.stream().anyMatch(row -> row.spread.degraded() > 0) ? SettingText.of(state) : SettingText.NONE;
        return new DataSafety(
                rows.stream()
                        .map(row -> new PoolSafety(
                                names.poolName(row.spread.pool()),
                                row.spread,
                                row.rule,
                                whyUnknown,
                                status.racks(),
                                status.zones(),
                                settings.stopsRebuilds(row.spread.pool())))
                        .toList(),
                unreported,
                hasSpreadReports ? state.safety().stopLock().orElse(null) : null);
    }

    /**
     * Returns, for each extent manager, whether its report on failure tolerance is current; empty below feature level
     * 4, which has no such reports.
     */
    public static List<SpreadReporterRow> reporters(final BlockingQueries state) {
        return hasSpreadReports(state) ? new ManagerQueries(state).reporters() : List.of();
    }

    /** Returns the failure tolerance of a pool's tier; empty if that has neither capacity nor data. */
    public Optional<PoolSafety> pool(final int pool, final Tier tier) {
        return pools.stream()
                .filter(each -> each.row().pool() == pool && each.row().tier() == tier)
                .findFirst();
    }

    /**
     * Returns whether a current report shows an extent that survives no failure, in the pool and tier that
     * {@code headroomRow} describes. The engine then reports that no failure domain could be rebuilt.
     */
    public boolean isUnprotected(final HeadroomRow headroomRow) {
        return pool(headroomRow.pool(), headroomRow.tier())
                .filter(PoolSafety::isUnprotected)
                .isPresent();
    }

    private static boolean hasSpreadReports(final BlockingQueries state) {
        return new ClusterQueries(state).rules().level() >= FeatureLevel.V0_4;
    }

    private static SpreadRow withoutCounts(final HeadroomRow headroomRow) {
        final Survival none = new Survival(0, 0, 0, 0);
        final boolean isEmpty = headroomRow.allocatedBytes() == 0;
        return new SpreadRow(
                headroomRow.pool(),
                headroomRow.tier(),
                isEmpty,
                0,
                none,
                none,
                none,
                none,
                none,
                0,
                0,
                0,
                0,
                0,
                0,
                BalanceState.EVEN,
                SpreadRow.Locality.NONE,
                SpreadRow.Tiering.NONE);
    }

    /**
     * Returns a text that explains why the failure tolerance is unknown, naming up to five of the extent managers
     * without a current report. {@code unreported} is empty if the last missing report arrived between two queries,
     * which gets a generic text.
     */
    private static String whyUnknown(final List<SpreadReporterRow> unreported) {
        if (unreported.isEmpty()) {
            return "a report was outdated a moment ago";
        }
        return "no current report from extent manager" + (unreported.size() == 1 ? " " : "s ")
                + unreported.stream()
                        .limit(NAMED_MAX)
                        .map(em -> Integer.toUnsignedString(em.em()) + " (" + why(em) + ')')
                        .collect(Collectors.joining(", "))
                + (unreported.size() > NAMED_MAX
                        ? " and " + Figures.count(unreported.size() - NAMED_MAX) + " more ('stowage em list')"
                        : "");
    }

    /** Returns a phrase that explains why an extent manager's report on failure tolerance is not current. */
    static String why(final SpreadReporterRow em) {
        return switch (em.state()) {
            case UNRESPONSIVE -> "unresponsive";
            case OUTDATED -> em.ageMs() < 0 ? "none sent yet" : "outdated, " + Figures.duration(em.ageMs()) + " old";
            case NOT_SUPPORTED -> "does not report spread, or too old a version";
            default -> "for a reason that this version does not know";
        };
    }
}
