package io.stowage.bench.output;

/** The results of a benchmark. Implementations are records whose components are the JSON fields. */
public interface Report {
    /** Adds the results to the common text layout. */
    void describe(ReportText out);

    /** Returns the report as text. */
    default String text() {
        final ReportText out = new ReportText();
        describe(out);
        return out.finish();
    }

    /** Returns whether the run revealed a defect. A missed performance target does not count. */
    default boolean hasFailed() {
        return false;
    }
}
