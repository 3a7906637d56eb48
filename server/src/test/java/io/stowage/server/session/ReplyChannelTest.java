package io.stowage.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.stowage.server.config.IdleStrategyKind;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ReplyChannelTest {
    /** A queued oversized frame could never be sent, and would block all frames after it. */
    @Test
    void shouldRefuseOversizedFrameEvenWhileOthersAreQueued() {
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
                        .aeronDirectoryName(CommonContext.generateRandomDirName())
                        .dirDeleteOnShutdown(true)
                        .sharedIdleStrategy(IdleStrategyKind.SLEEP.create())
                        .threadingMode(ThreadingMode.SHARED));
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            // given: the channel has no subscriber yet
            final ReplyChannel channel = new ReplyChannel(new ReplyBufferPool(1 << 20));
            channel.open(aeron, "aeron:ipc?term-length=64k", 1);
            final IdleStrategy idle = IdleStrategyKind.SLEEP.create();
            while (channel.isOpening()) {
                assertThat(channel.pollOpening(aeron)).isTrue();
                idle.idle();
            }
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[channel.maxFrameLength() + 1]);
            assertThat(channel.send(frame, 0, channel.maxFrameLength())).isEqualTo(SendOutcome.QUEUED);

            // when, then
            assertThat(channel.send(frame, 0, frame.capacity())).isEqualTo(SendOutcome.TOO_LONG);
            channel.close(aeron, false);
        }
    }
}
