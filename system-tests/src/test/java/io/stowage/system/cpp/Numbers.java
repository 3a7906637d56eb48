package io.stowage.system.cpp;

import java.util.Arrays;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;

/** A cursor over the numeric arguments of a {@link Puppet} call, with static methods that build such arguments. */
final class Numbers {
    private final long[] all;
    private int at;

    Numbers(final long... all) {
        this.all = all;
    }

    static long[] join(final long[]... parts) {
        return Arrays.stream(parts).flatMapToLong(LongStream::of).toArray();
    }

    static long[] of(final long... numbers) {
        return numbers;
    }

    static long[] ofBytes(final byte[] bytes) {
        final long[] numbers = new long[bytes.length];
        Arrays.setAll(numbers, i -> bytes[i]);
        return numbers;
    }

    static byte[] copyOf(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    static long flag(final boolean value) {
        return value ? 1 : 0;
    }

    boolean hasMore() {
        return at < all.length;
    }

    long next() {
        return all[at++];
    }

    int nextInt() {
        return (int) next();
    }

    int[] rest() {
        final int[] rest = new int[all.length - at];
        Arrays.setAll(rest, _ -> nextInt());
        return rest;
    }

    byte[] restAsBytes() {
        final byte[] rest = new byte[all.length - at];
        for (int i = 0; i < rest.length; i++) {
            rest[i] = (byte) next();
        }
        return rest;
    }

    Segment segment() {
        return new Segment(nextInt(), nextInt(), next(), next());
    }

    record Segment(int chunk, int spaceClass, long bytes, long version) {
        long[] numbers() {
            return of(chunk, spaceClass, bytes, version);
        }
    }
}
