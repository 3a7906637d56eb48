package io.stowage.sim.simulation;

/** Thrown when a check finds an invariant violated. It ends the simulation. */
final class InvariantBroken extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String text;

    InvariantBroken(final String invariant, final String text) {
        super(invariant + ": " + text);
        this.text = invariant + ": " + text;
    }

    String text() {
        return text;
    }
}
