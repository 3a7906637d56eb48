package io.stowage.planner;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.common.text.Page;
import io.stowage.common.text.ToolException;
import io.stowage.planner.inventory.Redundancy;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The what-if options of {@code stowage plan}, as unparsed text.
 *
 * @param growth the growth rate, or null if not specified.
 * @param speed the throughput of one disk during moves, or null for the default.
 */
public record WhatIf(
        List<String> additions,
        List<String> drains,
        List<String> losses,
        @Nullable String growth,
        boolean balances,
        @Nullable String speed) {
    /**
     * Creates the options from one phrase each, ignoring blank phrases. If all are blank, the plan shows what balancing
     * would do.
     */
    public static WhatIf of(final String add, final String drain, final String lose, final String grow) {
        return new WhatIf(
                phrase(add),
                phrase(drain),
                phrase(lose),
                grow.isBlank() ? null : grow.strip(),
                (add + drain + lose + grow).isBlank(),
                null);
    }

    /**
     * Returns what {@code plan --json} would print for a server's state, which is left unchanged.
     *
     * @param redundancy as for {@code --redundancy}; blank if it is not given.
     * @throws ToolException if an option cannot be parsed or resolved.
     */
    public Object evaluate(final BlockingQueries state, final String redundancy) {
        final Redundancy given = redundancy.isBlank() ? null : Redundancy.parse(redundancy);
        try (Sandbox sandbox = StateCopy.ofServer(state)) {
            if (given != null) {
                SandboxRules.assume(sandbox, _ -> given);
            }
            return page(sandbox, InventorySummary.of("this server", sandbox, given), Instant.now())
                    .json();
        }
    }

    /** Returns the forecast, or only the current figures if no what-if option is set. */
    public Page page(final Sandbox sandbox, final InventorySummary summary, final Instant now) {
        final PlanPage today = new PlanPage(summary, PoolFigures.of(sandbox));
        return hasOptions()
                ? new WhatIfPage(
                        today, Forecast.of(sandbox, today, this, LocalDate.ofInstant(now, ZoneId.systemDefault())))
                : today;
    }

    public boolean hasOptions() {
        return balances || growth != null || !additions.isEmpty() || !drains.isEmpty() || !losses.isEmpty();
    }

    long bytesPerSecond() {
        try {
            return Rate.parse(speed == null ? "50MiB/s" : speed).bytesIn(1);
        } catch (final IllegalArgumentException wrong) {
            throw new ToolException(
                    "--speed '" + speed + "' cannot be used: " + wrong.getMessage() + "; an example is 100MB/s", wrong);
        }
    }

    private static List<String> phrase(final String words) {
        return words.isBlank() ? List.of() : List.of(words.strip());
    }
}
