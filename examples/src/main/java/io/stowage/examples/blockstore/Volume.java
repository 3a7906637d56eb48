package io.stowage.examples.blockstore;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A virtual disk. An extent's ID combines the volume's ID with the extent's index in the volume.
 *
 * @param id the creation time in epoch milliseconds, so that no ID is reused.
 * @param pool the ID of the pool that holds its extents, or {@link #DEFAULT_POOL}.
 */
record Volume(long id, String name, long bytes, VolumeType type, int pool) {
    static final int DEFAULT_POOL = 0;
    static final int EXTENT_BYTES = Integer.getInteger("extentMiB", 4) << 20;

    private static final int INDEX_BITS = 20;
    private static final Pattern SIZE = Pattern.compile("(\\d{1,6}) ?([MGT])(I?B)?");

    Volume {
        if (!name.matches("[\\w.-]{1,64}")) {
            throw new IllegalArgumentException("a volume's name has up to 64 letters, digits, dots and dashes");
        }
        if (bytes < 1 || bytes > (long) EXTENT_BYTES << INDEX_BITS) {
            throw new IllegalArgumentException("the size must be from 1M to 4T");
        }
    }

    Volume(final long id, final String name, final long bytes, final VolumeType type) {
        this(id, name, bytes, type, DEFAULT_POOL);
    }

    static long volumeOf(final long extent) {
        return extent >> INDEX_BITS;
    }

    /** Returns where an extent begins in its volume. */
    static long offsetOf(final long extent) {
        return (extent & ((1L << INDEX_BITS) - 1)) * EXTENT_BYTES;
    }

    static long parseSize(final String text) {
        final Matcher size = SIZE.matcher(text.strip().toUpperCase(Locale.ROOT));
        if (!size.matches()) {
            throw new IllegalArgumentException("write a size as in 512M, 10G or 1T, not '" + text + "'");
        }
        return Long.parseLong(size.group(1)) << (20 + 10 * "MGT".indexOf(size.group(2)));
    }

    @Override
    public String toString() {
        return name + " " + (bytes >> 20) + "M " + type + (pool == DEFAULT_POOL ? "" : " in pool " + pool);
    }

    long extentAt(final long offset) {
        return (id << INDEX_BITS) + offset / EXTENT_BYTES;
    }
}
