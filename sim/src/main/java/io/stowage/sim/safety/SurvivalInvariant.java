package io.stowage.sim.safety;

import static io.stowage.sim.safety.FleetOracle.LEVELS;
import static io.stowage.sim.safety.FleetOracle.MAX_LOSSES;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.SpreadQueries;
import io.stowage.client.blocking.internal.SpreadReporterRow;
import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.client.blocking.internal.Survival;
import io.stowage.codecs.SpreadReportState;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks S13: the server never claims that extents survive more failures than they really do. */
final class SurvivalInvariant {
    private final World world;
    private final List<ExtentApplication> ems;
    private final ReportDeadline deadline;

    SurvivalInvariant(final World world, final List<ExtentApplication> ems, final ReportDeadline deadline) {
        this.world = world;
        this.ems = ems;
        this.deadline = deadline;
    }

    void check(final BlockingQueries server, final FleetOracle oracle) {
        final List<Integer> current = new ManagerQueries(server)
                .reporters().stream()
                        .filter(row -> row.state() == SpreadReportState.CURRENT)
                        .map(SpreadReporterRow::em)
                        .toList();
        for (final SpreadRow row : new SpreadQueries(server).spread()) {
            final List<ExtentRecord> reported = new ArrayList<>();
            final List<ExtentRecord> due = new ArrayList<>();
            for (final ExtentApplication em : ems) {
                final List<ExtentRecord> extents = in(row, em.table());
                if (current.contains(em.id)) {
                    reported.addAll(in(row, em.sent.atReport()));
                    extents.stream()
                            .filter(extent -> deadline.isDue(em, extent))
                            .forEach(due::add);
                } else if (row.known() && !extents.isEmpty()) {
                    throw broken(
                            row,
                            "is known without a current report of extent manager " + em.id + " on "
                                    + extents.getFirst());
                }
            }
            final List<Survival> claims = List.of(row.chunks(), row.nodes(), row.bricks(), row.racks(), row.zones());
            for (int level = 0; level < LEVELS.size(); level++) {
                checkCounts(row, level, claims.get(level), reported, oracle);
                checkDelay(row, level, claims.get(level), due, oracle);
            }
            world.seen.add(
                    !row.known()
                            ? "survival not known"
                            : reported.isEmpty() ? "survival of no data" : "survival known");
            if (!due.isEmpty()) {
                world.seen.add("survival checked for a late report");
            }
        }
    }

    private void checkCounts(
            final SpreadRow row,
            final int level,
            final Survival claim,
            final List<ExtentRecord> reported,
            final FleetOracle oracle) {
        final long[] extents = new long[MAX_LOSSES + 1];
        reported.forEach(extent -> extents[oracle.survives(extent, level)]++);
        final Survival truth = new Survival(extents[0], extents[1], extents[2], extents[3]);
        if (!claim.equals(truth) && (isBetter(claim, truth) || ems.stream().allMatch(em -> em.sent.isReportExact()))) {
            throw broken(row, "for " + LEVELS.get(level) + " is " + claim + ", but the reported extents have " + truth);
        }
    }

    private static boolean isBetter(final Survival claim, final Survival truth) {
        return claim.none() < truth.none()
                || claim.none() + claim.one() < truth.none() + truth.one()
                || claim.none() + claim.one() + claim.two() < truth.none() + truth.one() + truth.two();
    }

    private static void checkDelay(
            final SpreadRow row,
            final int level,
            final Survival claim,
            final List<ExtentRecord> due,
            final FleetOracle oracle) {
        final int claimed = claim.losses().orElse(MAX_LOSSES);
        for (final ExtentRecord extent : due) {
            if (oracle.survives(extent, level) < claimed) {
                throw broken(
                        row, "is still " + claimed + " " + LEVELS.get(level) + ", long after the change of " + extent);
            }
        }
    }

    private static List<ExtentRecord> in(final SpreadRow row, final Map<Long, ExtentRecord> table) {
        final List<ExtentRecord> extents = new ArrayList<>(table.values());
        extents.removeIf(
                extent -> extent.kind().pool() != row.pool() || extent.kind().tier() != row.tier());
        return extents;
    }

    private static InvariantBroken broken(final SpreadRow row, final String what) {
        return new InvariantBroken("S13", "the survival of pool " + row.pool() + ", tier " + row.tier() + " " + what);
    }
}
