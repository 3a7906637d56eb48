package io.stowage.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the {@code --where} conditions that filter the rows of a list. */
class ConditionTest {
    private static final long NOW_MS = 1_000_000;

    private record Row(int id, String state, long bytes, long free, long lastSeenMs) {}

    private static final Row ROW = new Row(17, "LOST REMOVING", 3L << 40, 1L << 40, NOW_MS - 90_000);
    private static final List<Column<Row>> COLUMNS = List.of(
            Column.<Row>figure("CHUNK", Row::id).withAliases(row -> List.of("n3:10201")),
            Column.word("STATE", Row::state),
            Column.size("THICK USED", Row::bytes),
            Column.share("FULL", Row::free, Row::bytes),
            Column.ago("HEARD", Row::lastSeenMs, NOW_MS));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CHUNK=17             | true
            chunk = 3,17         | true
            CHUNK=n3:10201       | true
            CHUNK=1              | false
            CHUNK!=17            | false
            CHUNK>16             | true
            CHUNK<=16            | false
            STATE=lost           | true
            STATE=LOST REMOVING  | true
            STATE=HEALTHY,REM*   | true
            STATE!=LOST          | false
            STATE=LO             | false
            thick-used=3TiB      | true
            THICK_USED>=3.5 TiB  | false
            thick used!=0        | true
            FULL>33%             | true
            FULL<33%             | false
            HEARD>1min           | true
            HEARD>2min           | false
            """)
    void shouldMatchRows(final String text, final boolean isMatch) {
        assertThat(matches(text)).isEqualTo(isMatch);
    }

    private static boolean matches(final String text) {
        final Condition condition = Condition.parse(text);
        final Column<Row> in = COLUMNS.stream()
                .filter(column -> column.hasName(condition.column()))
                .findFirst()
                .orElseThrow();
        return condition.toPredicate(in).test(ROW);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            STATE      | 'STATE' is not a condition; write it like STATE=LOST or 'FULL>80%'
            STATE=     | 'STATE=' is not a condition; write it like STATE=LOST or 'FULL>80%'
            STATE>LOST | 'STATE' is a text column; write 'STATE=LOST'
            FULL>80    | '80' cannot be used: it has no unit; write 80 %
            HEARD>5    | '5' cannot be used: it has no unit; write 5 min
            THICK USED>2 | '2' cannot be used: it has no unit; write 2 TiB
            FULL>much  | 'much' cannot be used: it is not a share; write it like 85%
            """)
    void shouldExplainAnInvalidCondition(final String text, final String message) {
        assertThatThrownBy(() -> matches(text.strip()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
    }

    @Test
    void shouldNotMatchAnUndefinedValue() {
        final Column<Row> nothing = Column.share("FULL", row -> 0, row -> 0);

        assertThat(Condition.parse("FULL>=0%").toPredicate(nothing).test(ROW)).isFalse();
    }
}
