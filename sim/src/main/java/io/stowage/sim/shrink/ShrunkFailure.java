package io.stowage.sim.shrink;

import java.util.List;

/**
 * A simulation failure, reduced to a small reproduction.
 *
 * @param arguments the {@code stowage sim} arguments that repeat the smaller run.
 * @param violation the smaller run's violation, including its step and invariant.
 * @param scenario scenario lines that reproduce the violation, ending with an expectation that a correct engine meets;
 *     empty if a log alone cannot reproduce it.
 * @param note one sentence on the outcome of the scenario, or on why there is none.
 */
public record ShrunkFailure(String arguments, String violation, List<String> scenario, String note) {}
