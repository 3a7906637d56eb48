package io.stowage.planner;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.common.text.Page;
import io.stowage.common.text.ToolException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The what-if questions of a plan, each in the words of its option of {@code stowage plan}.
 *
 * @param growth null: not asked.
 * @param speed  of one disk during moves; null: the default.
 */
public record WhatIf(
        List<String> additions,
        List<String> drains,
        List<String> losses,
        @Nullable String growth,
        boolean balances,
        @Nullable String speed) {
    /** One phrase for each question; a blank one is not asked. With none, the question is what balancing would do. */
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
     * What {@code plan --json} prints for a server's state, which is only read.
     *
     * @throws ToolException where the words are not understood.
     */
    public Object answer(final BlockingQueries state) {
        try (Sandbox sandbox = StateCopy.ofServer(state)) {
            return page(sandbox, Understood.of("this server", sandbox, null), Instant.now())
                    .json();
        }
    }

    /** The answer; today's figures where nothing is asked. */
    public Page page(final Sandbox sandbox, final Understood understood, final Instant now) {
        final PlanPage today = new PlanPage(understood, PoolFigures.of(sandbox));
        return isAsked()
                ? new WhatIfPage(
                        today, Forecast.of(sandbox, today, this, LocalDate.ofInstant(now, ZoneId.systemDefault())))
                : today;
    }

    public boolean isAsked() {
        return balances || growth != null || !additions.isEmpty() || !drains.isEmpty() || !losses.isEmpty();
    }

    long bytesPerSecond() {
        try {
            return Rate.read(speed == null ? "50MiB/s" : speed).bytesIn(1);
        } catch (final IllegalArgumentException wrong) {
            throw new ToolException(
                    "--speed '" + speed + "' cannot be used: " + wrong.getMessage() + "; an example is 100MB/s", wrong);
        }
    }

    private static List<String> phrase(final String words) {
        return words.isBlank() ? List.of() : List.of(words.strip());
    }
}
