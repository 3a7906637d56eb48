package io.stowage.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskActivityTest {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final DiskActivity activity = new DiskActivity();

    @Test
    void shouldDivideTheLoadAmongTheChunksOfADevice(@TempDir final Path directory) throws IOException {
        final Path stat = Files.writeString(directory.resolve("stat"), "  100 0   8000 5  50 0   4000 7 0 9 9\n");
        assertThat(activity.sample(stat, 2, 0)).isEmpty();

        Files.writeString(stat, " 2100 0 24000 5 450 0 12000 7 0 9 9\n");
        assertThat(activity.sample(stat, 2, 2 * SECOND_NS))
                .contains(new DiskActivity.Load(500, 100, 2_048_000, 1_024_000));
        assertThat(activity.sample(stat, 2, 3 * SECOND_NS)).as("idle").contains(new DiskActivity.Load(0, 0, 0, 0));

        Files.delete(stat);
        assertThat(activity.sample(stat, 2, 4 * SECOND_NS)).isEmpty();
    }

    @Test
    void shouldReportNoLoadWithoutABlockDevice() {
        activity.sample(DiskActivity.countersOf("0:27"), 1, 0);

        assertThat(activity.sample(DiskActivity.countersOf("0:27"), 1, SECOND_NS))
                .isEmpty();
    }
}
