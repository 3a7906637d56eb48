package io.stowage.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.table.TableMemory;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ShortfallTableTest {
    private static final int CHUNKS = 1_000;
    private static final int EMS = 3;

    @Test
    void shouldBehaveLikeAMatrixAcrossPagesAndReloads() {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        final Random random = new Random(seed);
        final int[] chunks = {0, 255, 256, 511, 512, 999};
        final int[][] model = new int[EMS][CHUNKS];
        try (TableMemory memory = new TableMemory()) {
            final ShortfallTable table = new ShortfallTable(memory, CHUNKS, EMS);
            for (int round = 0; round < 2_000; round++) {
                final int em = random.nextInt(EMS);
                final int chunk = chunks[random.nextInt(chunks.length)];
                switch (random.nextInt(20)) {
                    case 0 -> {
                        table.clearExtentManager(em);
                        Arrays.fill(model[em], 0);
                    }
                    case 1 -> {
                        table.clearChunk(chunk);
                        Arrays.stream(model).forEach(row -> row[chunk] = 0);
                    }
                    case 2 -> table.rebuildIndex();
                    default -> {
                        model[em][chunk] = random.nextInt(-1, 3);
                        table.shortfall(em, chunk, model[em][chunk]);
                    }
                }

                final int[] missing =
                        Arrays.stream(model[em]).filter(each -> each > 0).toArray();
                assertThat(table.affectedChunks(em)).as("seed %d", seed).isEqualTo(missing.length);
                assertThat(table.missingSegments(em))
                        .as("seed %d", seed)
                        .isEqualTo(Arrays.stream(missing).sum());
                for (final int each : chunks) {
                    assertThat(table.shortfall(em, each)).as("seed %d", seed).isEqualTo(model[em][each]);
                }
            }
            Arrays.stream(chunks).forEach(table::clearChunk);
            assertThat(table.highWater()).as("seed %d", seed).isZero();
        }
    }
}
