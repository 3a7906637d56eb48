package io.stowage.testkit;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Which of a file's unflushed sectors survive a power cut. */
enum Tear {
    NONE("none"),
    FIRST_HALF("the first half"),
    SECOND_HALF("the second half"),
    RANDOM("some"),
    ALL("all");

    private static final int SECTOR_BYTES = 512;

    private final String survivors;

    Tear(final String survivors) {
        this.survivors = survivors;
    }

    static Tear any(final SplittableRandom random) {
        return values()[random.nextInt(values().length)];
    }

    /** Returns the content that a file has after the cut. */
    byte[] apply(final byte[] flushed, final byte[] written, final SplittableRandom random) {
        final int[] changed = IntStream.iterate(0, at -> at < written.length, at -> at + SECTOR_BYTES)
                .filter(at -> end(written, at) > flushed.length
                        || !Arrays.equals(flushed, at, end(written, at), written, at, end(written, at)))
                .toArray();
        // A file's bytes may differ between runs, and must not change how many numbers the run draws.
        final SplittableRandom own = random.split();
        final byte[] torn = Arrays.copyOf(flushed, Math.max(flushed.length, written.length));
        int length = flushed.length;
        for (int i = 0; i < changed.length; i++) {
            final boolean survives = switch (this) {
                case NONE -> false;
                case FIRST_HALF -> 2 * i < changed.length;
                case SECOND_HALF -> 2 * i >= changed.length;
                case RANDOM -> own.nextBoolean();
                case ALL -> true;
            };
            if (survives) {
                final int end = end(written, changed[i]);
                System.arraycopy(written, changed[i], torn, changed[i], end - changed[i]);
                length = Math.max(length, end);
            }
        }
        return Arrays.copyOf(torn, length);
    }

    String describe() {
        return "a power cut that kept " + survivors + " of the unflushed sectors";
    }

    private static int end(final byte[] file, final int sectorStart) {
        return Math.min(file.length, sectorStart + SECTOR_BYTES);
    }
}
