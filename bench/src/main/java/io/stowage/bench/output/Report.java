package io.stowage.bench.output;

/** What a benchmark showed. It is a record, whose components are the fields of its JSON. */
public interface Report {
    /** The report for people. */
    String text();

    /** Whether an error of the program showed; a target of speed that is missed is none. */
    default boolean hasFailed() {
        return false;
    }
}
