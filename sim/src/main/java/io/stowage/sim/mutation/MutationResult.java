package io.stowage.sim.mutation;

import org.jspecify.annotations.Nullable;

/**
 * The result of running the simulator against one fault.
 *
 * @param fault the injected fault.
 * @param first how it was detected with all checks enabled, or {@code null} if it was not.
 * @param alone how it was detected with only its own invariant enabled, or {@code null} if it was not.
 * @param tried the maximum number of seeds tried.
 */
public record MutationResult(
        Fault fault, @Nullable Finding first, @Nullable Finding alone, int tried) {
    /** Returns whether any of the seeds tried detected the fault. */
    public boolean found() {
        return first != null;
    }
}
