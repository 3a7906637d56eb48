package io.stowage.server.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import org.agrona.IoUtil;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DriverActivityIdleStrategyTest {
    @Test
    void shouldSleepAfterHeartbeatsButNotBetweenOutgoingDatagrams(@TempDir final Path directory) {
        final SleepCounter counter = new SleepCounter();
        final DriverActivityIdleStrategy strategy = new DriverActivityIdleStrategy(counter);
        final MediaDriver.Context context = new MediaDriver.Context().threadingMode(ThreadingMode.INVOKER);
        try (MediaDriver driver = MediaDriver.launch(context.aeronDirectoryName(directory + "/aeron"))) {
            final MappedByteBuffer mapped = strategy.watch(driver);
            try {
                strategy.onSent(1);
                strategy.idle(1);
                assertThat(counter.sleeps).isZero();

                strategy.idle(1);
                assertThat(counter.sleeps).isOne();
            } finally {
                IoUtil.unmap(mapped);
            }
        }
    }

    private static final class SleepCounter implements IdleStrategy {
        private int sleeps;

        @Override
        public void idle(final int workCount) {
            if (workCount == 0) {
                idle();
            }
        }

        @Override
        public void idle() {
            sleeps++;
        }

        @Override
        public void reset() {}
    }
}
