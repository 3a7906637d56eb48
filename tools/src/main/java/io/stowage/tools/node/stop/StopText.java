package io.stowage.tools.node.stop;

import io.stowage.common.status.Lines;

/** Words the answer of a stop check for the terminal. */
final class StopText {
    private static final String DRAIN = "empty them first with 'stowage node drain'";

    private StopText() {}

    /**
     * Returns the answer with its reasons, remedy and cautions.
     *
     * @param coversWrites whether the check required the write quorum.
     */
    static Lines of(final StopReport report, final String names, final boolean coversWrites) {
        final boolean isAllReadable = report.unreadableNow() == 0;
        final String claim =
                (isAllReadable ? "all data stays readable" : "the data that is readable now stays readable")
                        + (coversWrites ? " and writable" : "") + " without " + names;
        final boolean isOnlyWrites = report.objectsOnlyToWrites();
        final Lines lines = new Lines();
        switch (report.answer()) {
            case YES -> lines.add("yes", claim).add("because", report.reasons());
            case NO ->
                lines.add(
                                "no",
                                (isOnlyWrites ? "writes would be blocked" : "data cannot be read") + " without "
                                        + names)
                        .add("because", report.reasons())
                        .add(
                                "remedy",
                                isAllReadable
                                        ? "stop fewer nodes, or " + DRAIN
                                        : "first bring back the unreadable data; 'stowage health' says how");
            case NOT_KNOWN ->
                lines.add("not known", "whether " + claim)
                        .add("because", report.reasons())
                        .add("ask", emsToQuery(report))
                        .add("remedy", "stop one node at a time while 'stowage health' finds nothing, or " + DRAIN);
        }
        return lines.add("caution", report.cautions());
    }

    private static String emsToQuery(final StopReport report) {
        return report.emsToQuery().isEmpty()
                ? ""
                : "extent manager "
                        + Lines.abbreviate(report.emsToQuery().stream()
                                .map(Integer::toUnsignedString)
                                .toList());
    }
}
