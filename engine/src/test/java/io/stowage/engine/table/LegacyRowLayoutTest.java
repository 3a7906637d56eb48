package io.stowage.engine.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a table with appended row fields hashes and saves exactly like its older layout, below the feature level
 * that adds those fields.
 */
class LegacyRowLayoutTest {
    private static final int CAPACITY = 5_000;
    private static final int SHORT = 24;
    private static final int LONG = 40;
    private static final int OLD_LEVEL = 1;
    private static final int NEW_LEVEL = 2;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 7, 8, 9, 40, 41, 1_000, 5_000})
    void shouldHashAndSaveTheShorterRowsBelowTheLevelOfTheNewFields(final int count) {
        try (TableMemory memory = new TableMemory()) {
            final Rows old = new Rows(memory, new int[] {SHORT});
            final Rows grown = new Rows(memory, new int[] {SHORT, LONG});
            old.fill(count);
            grown.fill(count);

            assertThat(grown.hash(3, OLD_LEVEL)).isEqualTo(old.hash(3, OLD_LEVEL));
            assertThat(grown.usedLength(OLD_LEVEL)).isEqualTo(old.usedLength(OLD_LEVEL));
            assertThat(saved(grown, OLD_LEVEL)).isEqualTo(saved(old, OLD_LEVEL));
            assertThat(grown.usedLength(NEW_LEVEL) - grown.usedLength(OLD_LEVEL))
                    .isEqualTo(grown.highWater() * (LONG - SHORT));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 9, 5_000})
    void shouldLoadRowsOfTheOlderLayout(final int count) {
        try (TableMemory memory = new TableMemory()) {
            final Rows old = new Rows(memory, new int[] {SHORT});
            final Rows grown = new Rows(memory, new int[] {SHORT, LONG});
            final Rows expected = new Rows(memory, new int[] {SHORT, LONG});
            old.fill(count);
            expected.fill(count);
            grown.fill(CAPACITY); // Loading must overwrite these rows.
            final ExpandableArrayBuffer bytes = saved(old, OLD_LEVEL);

            grown.copyFrom(bytes, 0, old.usedLength(OLD_LEVEL), OLD_LEVEL);

            assertThat(grown.hash(0, NEW_LEVEL)).isEqualTo(expected.hash(0, NEW_LEVEL));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldOmitATableAddedAtALaterLevel(final int level) {
        try (TableMemory memory = new TableMemory()) {
            assertThat(new Rows(memory, new int[] {0, 0, SHORT}).existsAt(level))
                    .isEqualTo(level == 3);
        }
    }

    private static ExpandableArrayBuffer saved(final RowTable table, final int level) {
        final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
        final int[] length = {0};
        table.writeTo(
                (buffer, offset, count) -> {
                    bytes.putBytes(length[0], buffer, offset, count);
                    length[0] += count;
                },
                level);
        assertThat(length[0]).isEqualTo(table.usedLength(level));
        return bytes;
    }

    private static final class Rows extends RowTable {
        Rows(final TableMemory memory, final int[] rowLengths) {
            super(memory, "rows", rowLengths, CAPACITY);
        }

        /** Fills the fields that both layouts share with seeded random values, then frees every third row. */
        void fill(final int count) {
            final SplittableRandom random = new SplittableRandom(count);
            while (highWater() < count) {
                final int offset = offset(allocateRow());
                for (int at = 0; at < SHORT; at += Long.BYTES) {
                    buffer.putLong(offset + at, random.nextLong());
                }
            }
            for (int row = 1; row < count; row += 3) {
                freeRow(row);
            }
        }
    }
}
