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
    private final List<String> received = new ArrayList<>();

    @Test
    void shouldRoundTripFrames() {
        add(11, 1, "one");
        add(12, -2, "");
        add(13, 3, "three");

        assertThat(read(message.length())).isTrue();
        assertThat(received).containsExactly("11 1 one", "12 -2 ", "13 3 three");

        // when: the message is reused
        message.clear();
        received.clear();
        add(14, 4, "four");

        assertThat(read(message.length())).isTrue();
        assertThat(received).containsExactly("14 4 four");
    }

    @Test
    void shouldAcceptFramesUntilFull() {
        final int longest = ChunkFrames.maxFrameLength(CAPACITY);
        assertThat(message.hasSpace(longest)).isTrue();
        assertThat(message.hasSpace(longest + 1)).isFalse();

        message.add(1, 1, new UnsafeBuffer(new byte[longest]), 0, longest);

        assertThat(message.hasSpace(0)).isFalse();
        assertThat(read(message.length())).isTrue();
    }

    @Test
    void shouldDeliverAllOrNoFramesOfDamagedMessage() {
        add(11, 1, "one");
        add(12, 2, "two");
        final int length = message.length();
        for (int shorter = 0; shorter < length; shorter++) {
            assertThat(read(shorter)).as("%d bytes", shorter).isFalse();
        }
        assertThat(received).isEmpty();

        final SplittableRandom random = new SplittableRandom(5);
        final byte[] good = new byte[length];
        message.buffer().getBytes(0, good);
        for (int i = 0; i < 10_000; i++) {
            final byte[] changed = good.clone();
            changed[random.nextInt(length)] = (byte) random.nextInt(256);
            received.clear();
            final boolean isValid = ChunkFrames.forEach(new UnsafeBuffer(changed), 0, length, this::onFrame);
            assertThat(received.isEmpty()).isEqualTo(!isValid || count(changed) == 0);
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
        return ChunkFrames.forEach(message.buffer(), 0, length, this::onFrame);
    }

    private void onFrame(
            final long session, final int sender, final DirectBuffer buffer, final int offset, final int length) {
        received.add(session + " " + sender + " " + buffer.getStringWithoutLengthAscii(offset, length));
    }
}
