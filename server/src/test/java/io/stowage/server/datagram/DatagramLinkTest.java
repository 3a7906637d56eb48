package io.stowage.server.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.state.Limits;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class DatagramLinkTest {
    private static final int CAPACITY = 4 << 10;

    private final DatagramLink link = new DatagramLink(CAPACITY);
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[CAPACITY]);

    @Test
    void shouldDropFramesTooLargeForRingBuffer() {
        assertThat(link.request(1, 7, frame, 0, CAPACITY)).isFalse();
        link.reply(1, frame, 0, CAPACITY);

        assertThat(link.droppedCount()).isOne();
    }

    @Test
    void shouldHoldAKeepAliveOfEveryChunk() {
        final DatagramLink large = new DatagramLink(new Limits(1, 1, 1, 100_000, 1, 1, 1, 1));

        assertThat(IntStream.range(0, 100_000).allMatch(chunk -> large.request(chunk, chunk, frame, 0, 224)))
                .isTrue();
    }

    @Test
    void shouldCountRepliesDroppedWhenRingBufferIsFull() {
        for (int i = 0; i < 100; i++) {
            link.reply(1, frame, 0, 100);
        }

        final int passed = link.pollAnswers((kind, buffer, index, length) -> {}, 100);
        assertThat(link.droppedCount()).isPositive().isEqualTo(100 - passed);
    }
}
