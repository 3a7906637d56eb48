package io.stowage.bench.output;

/** What a benchmark showed. It is a record, whose components are the fields of its JSON. */
public interface Report {
    /** Adds the results to the common text layout. */
    void describe(ReportText out);

    /** Returns the report as text. */
    default String text() {
        final ReportText out = new ReportText();
        describe(out);
        return out.finish();
    }

    /** Whether an error of the program showed; a target of speed that is missed is none. */
    default boolean hasFailed() {
        return false;
    }
}
