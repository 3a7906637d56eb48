package io.stowage.model.placement;

import java.util.Collection;

/** How many extents fit on hosts of unequal sizes, if no two segments of an extent share a host. */
final class Packing {
    private Packing() {}

    /**
     * The largest n for which the hosts hold {@code width} x n, where none counts for more than n: a host has one segment of each
     * extent at most. Found by trying; in the unit of the sizes, be that segments or bytes.
     */
    static long extents(final Collection<Long> sizes, final int width) {
        long least = 0;
        long most = sizes.stream().mapToLong(Long::longValue).sum() / width;
        while (least < most) {
            final long tried = least + (most - least + 1) / 2;
            if (sizes.stream().mapToLong(size -> Math.min(size, tried)).sum() >= tried * width) {
                least = tried;
            } else {
                most = tried - 1;
            }
        }
        return least;
    }
}
