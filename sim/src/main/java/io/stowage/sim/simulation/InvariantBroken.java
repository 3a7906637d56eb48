package io.stowage.sim.simulation;

import io.stowage.engine.table.InvariantViolation;
import java.util.List;
import java.util.function.IntSupplier;

/** Thrown when a check finds an invariant violated. It ends the simulation. */
public final class InvariantBroken extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String text;

    public InvariantBroken(final String invariant, final String text) {
        super(invariant + ": " + text);
        this.text = invariant + ": " + text;
    }

    public String text() {
        return text;
    }

    /**
     * Runs the simulation {@code history}, and returns the invariant violation or exception that ended it, prefixed
     * with the current {@code step}; empty if there was none.
     */
    public static List<String> violations(final Runnable history, final IntSupplier step) {
        try {
            history.run();
            return List.of();
        } catch (final InvariantBroken broken) {
            return List.of("step " + step.getAsInt() + ": " + broken.text());
        } catch (final InvariantViolation broken) {
            return List.of("step " + step.getAsInt() + ": S9: " + broken);
        } catch (final RuntimeException thrown) {
            return List.of("step " + step.getAsInt() + ": " + exception(thrown));
        }
    }

    /** Formats an unexpected exception as a violation, with only the top frame of its stack trace. */
    public static String exception(final RuntimeException thrown) {
        final StackTraceElement[] trace = thrown.getStackTrace();
        return "exception: " + thrown + (trace.length == 0 ? "" : " at " + trace[0]);
    }
}
