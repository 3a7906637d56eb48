package io.stowage.system.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.system.fixture.SettableClock;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a server keeps serving when its wall clock is stepped. */
@Timeout(600)
@Tag("slow")
public class ClockStepIT {
    private static final int STEPS = Integer.getInteger("tests.faults.clock-steps", 4);

    @TempDir
    private Path scratch;

    @Test
    void shouldKeepServingWhenItsClockIsStepped() {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed);
        final ServerClockSteps steps =
                new ServerClockSteps(scratch.resolve("server"), clock(scratch), seed, System.out::println);

        assertThat(steps.run(STEPS)).isPositive();
    }

    public static SettableClock clock(final Path directory) {
        try {
            return SettableClock.create(directory);
        } catch (final IOException noCompiler) {
            return abort("no C compiler: clocks that are set were not tested (" + noCompiler.getMessage() + ")");
        }
    }
}
