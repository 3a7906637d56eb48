package io.stowage.console;

import io.stowage.server.http.Answer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The console's prebuilt responses for one observation of the cluster.
 *
 * @param html the initial page, with the health summary.
 * @param json all data that the page shows; null in a summary.
 * @param health the output of {@code health --json}.
 * @param status the output of {@code status --json}.
 * @param readNs the {@link System#nanoTime} at which the state was read.
 * @param costNs the time taken to read the state and build the responses.
 */
record Overview(Answer html, @Nullable Answer json, Answer health, Answer status, long readNs, long costNs) {
    /** How much of the state a response needs. */
    enum Scope {
        /** Totals and problems. */
        SUMMARY,
        /** Also every chunk and node, for the map. */
        MAP
    }

    boolean covers(final Scope scope) {
        return scope == Scope.SUMMARY || json != null;
    }

    /** Returns the page's data. The overview must cover the map. */
    Answer pageData() {
        return Objects.requireNonNull(json);
    }
}
