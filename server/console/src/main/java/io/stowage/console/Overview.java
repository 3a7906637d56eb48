package io.stowage.console;

import io.stowage.server.http.Answer;

/**
 * One look at the cluster, ready to be sent.
 *
 * @param html   the first page, with the verdict.
 * @param json   all that the page shows.
 * @param health as {@code health --json} prints it.
 * @param status as {@code status --json} prints it.
 * @param readNs when the state was read, by {@link System#nanoTime}.
 * @param costNs how long it took to read it, and to make these.
 */
record Overview(Answer html, Answer json, Answer health, Answer status, long readNs, long costNs) {}
