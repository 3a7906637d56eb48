package io.stowage.engine.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class FrozenBytesTest {
    private static final int LENGTH = 200_000;
    private static final int PIECE = 5_000;

    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void shouldKeepTheBytesWhileAnotherThreadWritesInEveryWay() {
        try (TableMemory memory = new TableMemory()) {
            final TableBuffer table = memory.allocate(LENGTH + PIECE);
            for (int round = 0; round < 2_000; round++) {
                final byte[] expected = new byte[LENGTH];
                table.bytes().getBytes(0, expected);
                final PageCopies copies = new PageCopies(LENGTH);
                final FrozenBytes frozen = table.freeze(LENGTH, copies);
                write(table);

                final CompletableFuture<byte[]> read = CompletableFuture.supplyAsync(() -> readAll(frozen, copies));
                while (!read.isDone()) {
                    write(table);
                }

                assertThat(Arrays.mismatch(read.join(), expected)).isEqualTo(-1);
            }
        }
    }

    @Test
    void shouldStopCopyingOnceAbandoned() {
        try (TableMemory memory = new TableMemory()) {
            final PageCopies copies = new PageCopies(LENGTH);
            final FrozenBytes frozen = memory.allocate(LENGTH).freeze(LENGTH, copies);
            copies.close();

            assertThat(frozen.preserve(0, LENGTH)).isNull();
        }
    }

    @Test
    void shouldFailInsteadOfReadingAClosedEngine() {
        final TableMemory memory = new TableMemory();
        try (PageCopies copies = new PageCopies(LENGTH)) {
            final FrozenBytes frozen = memory.allocate(LENGTH).freeze(LENGTH, copies);
            memory.close();

            assertThatIllegalStateException().isThrownBy(() -> frozen.read(0, new byte[PIECE], PIECE));
        }
    }

    private void write(final TableBuffer table) {
        final int index = random.nextInt(LENGTH);
        final int length = random.nextInt(PIECE);
        switch (random.nextInt(6)) {
            case 0 -> table.putLong(index, random.nextLong());
            case 1 -> table.putInt(index, random.nextInt());
            case 2 -> table.putShort(index, (short) random.nextInt());
            case 3 -> table.putByte(index, (byte) random.nextInt());
            case 4 -> table.setMemory(index, length, (byte) random.nextInt());
            default -> table.putBytes(index, new UnsafeBuffer(new byte[length]), 0, length);
        }
    }

    private static byte[] readAll(final FrozenBytes frozen, final PageCopies copies) {
        final byte[] all = new byte[LENGTH];
        final byte[] piece = new byte[PIECE];
        try (copies) {
            for (int at = 0; at < LENGTH; at += PIECE) {
                frozen.read(at, piece, PIECE);
                System.arraycopy(piece, 0, all, at, PIECE);
            }
        }
        return all;
    }
}
