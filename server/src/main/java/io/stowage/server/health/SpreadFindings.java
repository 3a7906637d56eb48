package io.stowage.server.health;

import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.codecs.SpreadReportState;
import java.util.List;

/** Creates the findings for extents that are unreadable, poorly spread or against the survival rule, and for overdue spread reports. */
final class SpreadFindings {
    private SpreadFindings() {}

    static void add(final List<Finding> findings, final DataSafety safety, final SettingText settings) {
        addUnreadable(findings, safety);
        addAtRisk(findings, safety);
        safety.pools().stream()
                .filter(pool -> pool.rule().unmet() > 0)
                .forEach(pool -> findings.add(unmet(pool, settings)));
        safety.pools().stream()
                .filter(pool -> pool.poorlySpread() > 0)
                .forEach(pool -> findings.add(poor(pool, settings)));
        addUnknown(findings, safety);
    }

    private static void addUnreadable(final List<Finding> findings, final DataSafety safety) {
        final List<PoolSafety> pools = safety.pools().stream()
                .filter(pool -> pool.row().unreadable() > 0)
                .toList();
        if (!pools.isEmpty()) {
            final long extents =
                    pools.stream().mapToLong(pool -> pool.row().unreadable()).sum();
            findings.add(Finding.of(
                    HealthCode.DATA_UNREADABLE,
                    (safety.unreported().isEmpty() ? "" : "at least ") + Figures.count(extents, "extent")
                            + " cannot be read: too few segments are current and reachable",
                    pools.stream()
                            .map(pool -> concern(pool, Figures.count(pool.row().unreadable(), "extent")))
                            .toList()));
        }
    }

    private static void addAtRisk(final List<Finding> findings, final DataSafety safety) {
        final List<PoolSafety> pools =
                safety.pools().stream().filter(pool -> pool.onLastCopy() > 0).toList();
        if (!pools.isEmpty()) {
            final long extents =
                    pools.stream().mapToLong(PoolSafety::onLastCopy).sum();
            findings.add(Finding.of(
                    HealthCode.DATA_AT_RISK,
                    Figures.count(extents, "extent") + " with no redundancy left: one more failure can destroy data",
                    pools.stream()
                            .map(pool -> concern(pool, Figures.count(pool.onLastCopy(), "extent")))
                            .toList()));
        }
    }

    private static Finding unmet(final PoolSafety pool, final SettingText settings) {
        final SpreadRow row = pool.row();
        final String domain = SurvivalText.ruleDomain(pool);
        final boolean hasMoves = pool.poorlySpread() > 0;
        final Finding finding = Finding.of(
                HealthCode.SURVIVAL_RULE_UNMET,
                SurvivalText.unmet(pool) + " not meet SURVIVE_LOSS_OF in pool " + pool.name() + " (" + row.tier()
                        + " tier): the loss of one " + domain + " can make such an extent unreadable",
                List.of(concern(
                        pool,
                        hasMoves
                                ? SurvivalText.repair(row.repair()) + ": " + SurvivalText.progress(row)
                                : "no move can repair them now")));
        return finding.withHint(unmetRemedy(row, domain, settings));
    }

    private static String unmetRemedy(final SpreadRow row, final String domain, final SettingText settings) {
        final String refresh =
                row.degraded() > 0 ? "stale segments are refreshed once their chunks are up. Otherwise " : "";
        final String addSpace = "bring back any " + domain + " that is down, or free or add space in the " + domain
                + "s that hold the fewest segments";
        return switch (row.repair()) {
            case EVEN ->
                refresh + addSpace
                        + ". No move helps a single replica, or an extent that is too wide for the number of " + domain
                        + "s";
            case BLOCKED -> refresh + addSpace;
            case RUNNING -> "wait: spread repair moves these extents first. If moves are refused, " + addSpace;
            default -> SurvivalText.remedy(row, settings);
        };
    }

    private static Finding poor(final PoolSafety pool, final SettingText settings) {
        final SpreadRow row = pool.row();
        final String dependence = SurvivalText.dependence(pool);
        final String remedy = SurvivalText.remedy(row, settings);
        final Finding finding = Finding.of(
                HealthCode.SPREAD_POOR,
                (row.known() ? "" : "at least ") + Figures.count(pool.poorlySpread(), "extent") + " in pool "
                        + pool.name() + " (" + row.tier() + " tier) could be spread better; "
                        + SurvivalText.repair(row.repair()),
                List.of(concern(pool, (dependence.isEmpty() ? "" : dependence + "; ") + SurvivalText.progress(row))));
        return finding.withHint(
                (remedy.isEmpty() ? "wait" : remedy) + "; 'stowage rebalance status' shows the progress");
    }

    /**
     * Adds the finding for extent managers whose reports on failure tolerance are overdue. Those that do not support
     * such reports are ignored, so that upgrading only Stowage raises no alert.
     */
    private static void addUnknown(final List<Finding> findings, final DataSafety safety) {
        final List<Concern> ems = safety.unreported().stream()
                .filter(em -> em.state() != SpreadReportState.NOT_SUPPORTED)
                .map(em -> new Concern("extent manager", em.em(), "", DataSafety.why(em)))
                .toList();
        if (!ems.isEmpty()) {
            findings.add(Finding.of(
                    HealthCode.SPREAD_UNKNOWN,
                    "what the data survives is not known: no current spread report from "
                            + Figures.count(ems.size(), "extent manager"),
                    ems));
        }
    }

    static Concern concern(final PoolSafety pool, final String detail) {
        return new Concern(
                "pool", pool.row().pool(), pool.name() + ", " + pool.row().tier(), detail);
    }
}
