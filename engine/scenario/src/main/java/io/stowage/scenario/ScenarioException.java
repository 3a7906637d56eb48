package io.stowage.scenario;

/** A line of a scenario that cannot be run, or an expectation that does not hold: one line naming which and why. */
public final class ScenarioException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int line;

    ScenarioException(final int line, final String text) {
        super("line " + line + ": " + text);
        this.line = line;
    }

    /** Of a line that stands alone, and needs no number. */
    ScenarioException(final String text) {
        super(text);
        line = 1;
    }

    /** Which line of the scenario: from 1. */
    public int line() {
        return line;
    }
}
