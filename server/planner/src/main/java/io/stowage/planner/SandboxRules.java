package io.stowage.planner;

import io.stowage.client.blocking.internal.LayoutRow;
import io.stowage.client.blocking.internal.SurvivalSpaceRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.SurvivalRule;
import io.stowage.planner.inventory.Redundancy;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.SurvivalSpace;
import java.util.List;
import java.util.function.Function;

/** Sets the survival rule of a sandbox, and the layouts to which it applies. */
public final class SandboxRules {
    private SandboxRules() {}

    /** Gives every pool the rule, in place of its own. */
    public static void require(final Sandbox sandbox, final SurvivalRule rule) {
        final FleetBuilder fleet = new FleetBuilder(sandbox);
        sandbox.queries().pools().forEach(pool -> fleet.override(pool.pool(), ConfigKey.SURVIVE_LOSS_OF, rule.value()));
    }

    /**
     * Makes the rule count with the given redundancy in each pool that has no extents, or has extents of that width
     * whose layout is not known.
     *
     * @param redundancies gives the redundancy for a pool's name.
     */
    public static void assume(final Sandbox sandbox, final Function<String, Redundancy> redundancies) {
        final Fleet names = new Fleet(List.of(), List.of(), sandbox.queries().pools());
        final FleetBuilder fleet = new FleetBuilder(sandbox);
        for (final SurvivalSpaceRow row : SurvivalSpace.of(sandbox.queries()).ruled()) {
            final Redundancy redundancy = redundancies.apply(names.poolName(row.pool()));
            if (row.layouts().isEmpty()
                    || row.layouts().stream()
                            .anyMatch(layout -> layout.width() == redundancy.segments() && !layout.known())) {
                fleet.layout(
                        row.pool(),
                        row.tier(),
                        new LayoutRow(redundancy.segments(), redundancy.tolerated(), true, LayoutRow.NOT_MEASURED));
            }
        }
    }
}
