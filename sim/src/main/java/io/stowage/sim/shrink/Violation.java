package io.stowage.sim.shrink;

import io.stowage.sim.simulation.SimulationResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parsed first violation of a simulation.
 *
 * @param step the step at which it was detected.
 * @param invariant the ID of the violated invariant.
 * @param text the simulation's full message.
 */
record Violation(int step, String invariant, String text) {
    private static final Pattern MESSAGE = Pattern.compile("step (\\d+): ([^:]+): .*", Pattern.DOTALL);

    static boolean isIn(final SimulationResult result) {
        return !result.violations().isEmpty();
    }

    static Violation of(final SimulationResult result) {
        final String text = result.violations().getFirst();
        final Matcher matcher = MESSAGE.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("a violation must start with its step and invariant: " + text);
        }
        return new Violation(Integer.parseInt(matcher.group(1)), matcher.group(2), text);
    }
}
