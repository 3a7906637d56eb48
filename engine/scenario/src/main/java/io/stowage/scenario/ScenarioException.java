package io.stowage.scenario;

/** Reports a scenario line that cannot be run, or a failed expectation, in a one-line message. */
public final class ScenarioException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int line;
    private final String field;

    ScenarioException(final int line, final String text) {
        super("line " + line + ": " + text);
        this.line = line;
        field = "";
    }

    /** Creates the exception for a standalone request, without a line number in the message. */
    ScenarioException(final BadLine wrong) {
        super(wrong.text());
        line = 1;
        field = wrong.field();
    }

    /**
     * Returns the path of the invalid field of a standalone request, such as {@code rows[3].bytes}. Empty for a
     * scenario line, or if no single field is at fault.
     */
    public String field() {
        return field;
    }

    /** Returns the 1-based number of the scenario line that failed; 1 for a standalone request. */
    public int line() {
        return line;
    }
}
