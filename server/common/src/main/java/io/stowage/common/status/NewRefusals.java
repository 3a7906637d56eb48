package io.stowage.common.status;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.LayoutRow;
import io.stowage.client.blocking.internal.SurvivalSpaceRow;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.PoolDomains;
import io.stowage.server.health.RuleText;
import io.stowage.server.health.SurvivalSpace;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Finds the layouts in use whose new extents a survival rule would refuse after a change of the topology. The rule
 * yields to an outage, but not to an operator's change, so such a change stops writes that need a new extent.
 */
public final class NewRefusals {
    /** The sentence that a confirmation prompt adds if there are any. */
    public static final String CONSEQUENCE = " New extents will be refused, which can stop virtual machines.";

    private NewRefusals() {}

    /** Returns a warning for each layout that would be refused once the chunks are being removed. */
    public static List<String> afterRemoval(
            final BlockingQueries state, final Fleet fleet, final Collection<Integer> chunks) {
        final Set<Integer> removed = Set.copyOf(chunks);
        return of(state, fleet, without(fleet, removed));
    }

    /** Returns a warning for each layout that would be refused once some nodes are at another location. */
    public static List<String> afterMove(
            final BlockingQueries state,
            final Fleet fleet,
            final List<Integer> moved,
            final String zone,
            final String rack,
            final String brick) {
        final List<NodeRow> nodes = fleet.nodes().stream()
                .map(row -> !moved.contains(row.node())
                        ? row
                        : new NodeRow(
                                row.node(),
                                row.name(),
                                row.dataIp(),
                                zone.strip(),
                                rack.strip(),
                                brick.strip(),
                                row.chunks(),
                                row.maintenance(),
                                row.maintenanceUntilMs()))
                .toList();
        return of(state, fleet, new Fleet(fleet.chunks(), nodes, List.copyOf(fleet.pools())));
    }

    private static Fleet without(final Fleet fleet, final Set<Integer> removed) {
        return new Fleet(
                fleet.chunks().stream()
                        .filter(chunk -> !removed.contains(chunk.chunk()))
                        .toList(),
                fleet.nodes(),
                List.copyOf(fleet.pools()));
    }

    private static List<String> of(final BlockingQueries state, final Fleet before, final Fleet after) {
        if (new ClusterQueries(state).rules().level() < FeatureLevel.V0_8) {
            return List.of();
        }
        final SurvivalSpace survival = SurvivalSpace.of(state);
        final List<String> warnings = new ArrayList<>();
        for (final SurvivalSpaceRow row : survival.ruled()) {
            final PoolDomains now = survival.domains(row, row.rule(), before);
            final PoolDomains then = survival.domains(row, row.rule(), after);
            for (final LayoutRow layout : row.layouts()) {
                if ((now.accepts(layout) && !then.accepts(layout))
                        || (now.canProtect(layout) && !then.canProtect(layout))) {
                    warnings.add("pool " + before.poolName(row.pool()) + " (" + row.tier() + " tier) then refuses new "
                            + RuleText.extents(layout) + " under " + RuleText.setting(row.rule()) + ": "
                            + then.whyRefused(layout));
                }
            }
        }
        return List.copyOf(warnings);
    }
}
