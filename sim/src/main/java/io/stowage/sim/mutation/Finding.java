package io.stowage.sim.mutation;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes how the simulator detected an injected fault.
 *
 * @param seeds the number of seeds needed, starting with seed 1.
 * @param check the check that reported it first: an invariant's ID, {@code twin} (the reference model), {@code client}
 *     (a client received an invalid reply), or {@code exception} (the engine threw one).
 * @param step the simulation step at which it was reported, or 0 if unknown.
 * @param violation the full text of the violation.
 */
public record Finding(int seeds, String check, int step, String violation) {

    private static final Pattern REPORTED = Pattern.compile("(?:step (\\d+): )?([^:]+): .*", Pattern.DOTALL);

    static Finding of(final int seeds, final String violation) {
        final Matcher matcher = REPORTED.matcher(violation);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("a violation must start with its invariant: " + violation);
        }
        final String step = matcher.group(1);
        return new Finding(seeds, matcher.group(2), step == null ? 0 : Integer.parseInt(step), violation);
    }
}
