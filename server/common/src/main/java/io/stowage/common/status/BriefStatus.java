package io.stowage.common.status;

import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.codecs.Tier;
import io.stowage.common.text.Text;
import io.stowage.server.health.Fill;
import io.stowage.server.health.Observation;
import io.stowage.server.health.PoolSafety;
import io.stowage.server.health.SurvivalText;
import java.util.List;

/** The lines of {@code stowage status} for a healthy cluster: its figures, without their reasons. */
final class BriefStatus {
    private BriefStatus() {}

    static Lines of(final Observation seen, final long withoutSmart) {
        final ClusterStatus status = seen.status();
        final Lines lines = new Lines()
                .add("cluster", status.clusterId().toString())
                .add("health", "ok")
                .add(
                        "chunks",
                        StatusPage.chunks(status, 0, 0)
                                + (withoutSmart == 0 ? "" : ", " + Text.count(withoutSmart) + " without SMART data"))
                .add("topology", StatusPage.topology(status) + ", " + Text.count(status.ems(), "extent manager"));
        for (final HeadroomRow row : seen.headroom()) {
            lines.add(
                    "free",
                    StatusPage.label(row.name(), row.tier(), seen.headroom().size())
                            + FreeSpace.of(row, seen).text()
                            + seen.thinSpace(row)
                                    .filter(thin -> thin.caveat(row.newBytes()).isPresent())
                                    .map(thin -> "; " + thin.availableText())
                                    .orElse(""));
        }
        lines.add("capacity", fill(seen, Tier.CAPACITY));
        if (status.performanceBytes() > 0) {
            lines.add("perform.", fill(seen, Tier.PERFORMANCE));
        }
        final List<PoolSafety> pools = seen.safety().pools();
        pools.stream()
                .filter(pool -> !pool.isEmpty())
                .forEach(pool -> lines.add(
                        "survives", StatusPage.label(pool.name(), pool.row().tier(), pools.size()) + survives(pool)));
        return lines;
    }

    private static String fill(final Observation seen, final Tier tier) {
        final Fill fill = StatusPage.fill(seen, tier);
        return StatusPage.bar(fill) + ' ' + fill.usable() + StatusPage.qualifier(seen, tier);
    }

    /** Anything but a plain guarantee keeps its reasons. */
    private static String survives(final PoolSafety pool) {
        if (!pool.row().known()
                || pool.hasUnlocatedData()
                || pool.isUnprotected()
                || pool.row().degraded() > 0) {
            return SurvivalText.statement(pool);
        }
        return "any " + SurvivalText.brief(pool) + " at once" + SurvivalText.briefRule(pool);
    }
}
