package io.stowage.console;

import io.stowage.server.http.Answer;

/**
 * The console's prebuilt responses for one observation of the cluster.
 *
 * @param html the initial page, with the health summary.
 * @param json all data that the page shows.
 * @param health the output of {@code health --json}.
 * @param status the output of {@code status --json}.
 * @param readNs the {@link System#nanoTime} at which the state was read.
 * @param costNs the time taken to read the state and build the responses.
 */
record Overview(Answer html, Answer json, Answer health, Answer status, long readNs, long costNs) {}
