package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that each decision record says whether it still holds. {@link ManualLinksTest} checks its links. */
class DecisionRecordsTest {
    private static final Path RECORDS = Path.of("..", "docs", "internals", "decisions");
    private static final Pattern TITLE_AND_STATUS = Pattern.compile("# (\\d{4}) .+\n\nStatus: (.+)\n");
    private static final Pattern CHANGED = Pattern.compile("(amended|superseded) by \\[.+\\.");
    private static final Pattern LINK_TO_RECORD = Pattern.compile("\\[(\\d{4})]\\(\\1-[\\w-]+\\.md\\)");

    @Test
    void shouldGiveEveryRecordAStatus() throws IOException {
        try (Stream<Path> files = Files.list(RECORDS)) {
            assertThat(files.filter(file -> !file.endsWith("README.md")))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(hasStatus(Files.readString(file)))
                            .withFailMessage("%s needs a status below its title; see README.md beside it", file)
                            .isTrue());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "## Decision",
                "Status: proposed.",
                "Status: amended.",
                "Status: superseded by a later record.",
                "Status: amended by [0004](0004-earlier.md).",
                "Status: amended by [0006](0007-another.md)."
            })
    void shouldRejectAStatusThatIsMissingOrNamesNoLaterRecord(final String line) {
        assertThat(hasStatus("# 0005 A title\n\n" + line + "\n")).isFalse();
    }

    private static boolean hasStatus(final String text) {
        final Matcher head = TITLE_AND_STATUS.matcher(text);
        if (!head.lookingAt()) {
            return false;
        }
        final int number = Integer.parseInt(head.group(1));
        final String status = head.group(2);
        if (status.startsWith("accepted.")) {
            return true;
        }
        final List<Integer> successors = LINK_TO_RECORD
                .matcher(status)
                .results()
                .map(link -> Integer.valueOf(link.group(1)))
                .toList();
        return CHANGED.matcher(status).matches()
                && !successors.isEmpty()
                && successors.stream().allMatch(successor -> successor > number);
    }
}
