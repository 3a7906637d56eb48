package io.stowage.scenario;

/** A line of a scenario that cannot be run, or an expectation that does not hold: one line naming which and why. */
public final class ScenarioException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int line;
    private final String field;

    ScenarioException(final int line, final String text) {
        super("line " + line + ": " + text);
        this.line = line;
        field = "";
    }

    /** Of a line that stands alone, and needs no number. */
    ScenarioException(final BadLine wrong) {
        super(wrong.text());
        line = 1;
        field = wrong.field();
    }

    /** The field of a request that is wrong, as in {@code rows[3].bytes}; empty if there is no single one. */
    public String field() {
        return field;
    }

    /** Which line of the scenario: from 1. */
    public int line() {
        return line;
    }
}
