package io.stowage.engine.table;

/** Thrown when an internal invariant of the engine is violated. The state must not be used afterwards. */
public final class InvariantViolation extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    public InvariantViolation(final String invariant) {
        super("invariant broken, the engine stops: " + invariant);
    }
}
