package io.stowage.examples.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.sqlite.SqliteExtentTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GenerationsTest {
    @Test
    void shouldKeepGrowingWhileEachSuccessorsClockIsFurtherBehind(@TempDir final Path directory) throws IOException {
        final List<Long> issued = new ArrayList<>();
        for (long nowMs = 3_000_000; nowMs > 0; nowMs -= 1_000_000) {
            try (SqliteExtentTable table = SqliteExtentTable.open(directory)) {
                final Generations generations = new Generations(table, nowMs);
                issued.add(generations.nextAbove(0));
                issued.add(generations.nextAbove(0));
                final long listed = 2 * issued.getLast();
                issued.add(listed);
                issued.add(generations.nextAbove(listed));
            }
        }
        assertThat(issued).isSorted().doesNotHaveDuplicates();
    }
}
