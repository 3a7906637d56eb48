package io.stowage.server.cluster.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class ChunkFramesTest {
    private static final int CAPACITY = 4 << 10;

    private final ChunkFrames message = new ChunkFrames(new UUID(1, 2), 1, CAPACITY);
    private final List<String> heard = new ArrayList<>();

    @Test
    void shouldGiveBackWhatWasPutIn() {
        add(11, 1, "one");
        add(12, -2, "");
        add(13, 3, "three");

        assertThat(read(message.length())).isTrue();
        assertThat(heard).containsExactly("11 1 one", "12 -2 ", "13 3 three");

        // when: the message is reused
        message.clear();
        heard.clear();
        add(14, 4, "four");

        assertThat(read(message.length())).isTrue();
        assertThat(heard).containsExactly("14 4 four");
    }

    @Test
    void shouldTakeFramesUntilItIsFull() {
        final int longest = ChunkFrames.maxFrameLength(CAPACITY);
        assertThat(message.hasRoom(longest)).isTrue();
        assertThat(message.hasRoom(longest + 1)).isFalse();

        message.add(1, 1, new UnsafeBuffer(new byte[longest]), 0, longest);

        assertThat(message.hasRoom(0)).isFalse();
        assertThat(read(message.length())).isTrue();
    }

    @Test
    void shouldHandOutAllOrNothingOfWhatOthersMayHaveWritten() {
        add(11, 1, "one");
        add(12, 2, "two");
        final int length = message.length();
        for (int shorter = 0; shorter < length; shorter++) {
            assertThat(read(shorter)).as("%d bytes", shorter).isFalse();
        }
        assertThat(heard).isEmpty();

        final SplittableRandom random = new SplittableRandom(5);
        final byte[] good = new byte[length];
        message.buffer().getBytes(0, good);
        for (int i = 0; i < 10_000; i++) {
            final byte[] changed = good.clone();
            changed[random.nextInt(length)] = (byte) random.nextInt(256);
            heard.clear();
            final boolean isWhole = ChunkFrames.forEach(new UnsafeBuffer(changed), 0, length, this::hear);
            assertThat(heard.isEmpty()).isEqualTo(!isWhole || count(changed) == 0);
        }
    }

    private static int count(final byte[] bytes) {
        final int blockLength = new UnsafeBuffer(bytes).getShort(0) & 0xFFFF;
        return new UnsafeBuffer(bytes).getShort(8 + blockLength + Short.BYTES) & 0xFFFF;
    }

    private void add(final long session, final int sender, final String text) {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[text.length()]);
        frame.putStringWithoutLengthAscii(0, text);
        message.add(session, sender, frame, 0, text.length());
    }

    private boolean read(final int length) {
        return ChunkFrames.forEach(message.buffer(), 0, length, this::hear);
    }

    private void hear(
            final long session, final int sender, final DirectBuffer buffer, final int offset, final int length) {
        heard.add(session + " " + sender + " " + buffer.getStringWithoutLengthAscii(offset, length));
    }
}
