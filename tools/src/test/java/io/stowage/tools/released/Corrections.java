package io.stowage.tools.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The wrong results of a release that later versions have fixed, and that therefore do not count as breaking changes.
 * The release's {@code corrections.txt} has one {@code WHAT: REASON} line for each.
 *
 * @param reasons the reason for each correction, keyed by the name that a {@link BreakingChange} uses.
 */
record Corrections(Map<String, String> reasons) {
    private static final String FILE = "corrections.txt";
    private static final String HEADER = """
            # Wrong results of this release that later versions correct: no break of a promise. One line each:
            #   WHAT: REASON
            # with WHAT as the failing test names it, or as in 'expected space segments' for a figure that scenarios expect.
            """;

    static Corrections read(final Path directory) throws IOException {
        final Map<String, String> reasons = new HashMap<>();
        for (final String line : Files.readAllLines(directory.resolve(FILE))) {
            final int colon = line.indexOf(": ");
            if (line.startsWith("#") || line.isBlank()) {
                continue;
            }
            if (colon < 0 || line.substring(colon + 2).isBlank()) {
                throw new IllegalArgumentException(
                        directory.resolve(FILE) + ": a line needs 'WHAT: REASON', found '" + line + "'");
            }
            reasons.put(line.substring(0, colon), line.substring(colon + 2));
        }
        return new Corrections(reasons);
    }

    static void writeEmpty(final Path directory) throws IOException {
        Files.writeString(directory.resolve(FILE), HEADER);
    }

    boolean covers(final String element) {
        return reasons.containsKey(element);
    }

    List<BreakingChange> uncorrected(final List<BreakingChange> changes) {
        return changes.stream().filter(change -> !covers(change.element())).toList();
    }
}
