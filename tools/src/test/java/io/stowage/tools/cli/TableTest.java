package io.stowage.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.text.OutputStyle;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that table columns are sized by display width in a terminal, not by string length. */
class TableTest {
    private static final List<Column<String>> COLUMNS = List.of(
            Column.word("NAME", name -> name),
            Column.<String>figure("CHARS", String::length).optional(1));

    @Test
    void shouldAlignEastAsianNamesAndCombiningMarks() {
        assertThat(Table.of(List.of("東京ラック", "서울", "e\u0301", "node-1"), COLUMNS, false)
                        .lines())
                .containsExactly(
                        " NAME        CHARS",
                        " 東京ラック      5",
                        " 서울            2",
                        " e\u0301               2",
                        " node-1          6");
    }

    @Test
    void shouldDropAColumnThatWideCharactersPushOffTheScreen() {
        assertThat(Table.of(List.of("東京ラック"), COLUMNS, new OutputStyle(false, 16)))
                .contains("not shown: CHARS");
    }
}
