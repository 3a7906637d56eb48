package io.stowage.model.placement;

import java.util.Collection;
import java.util.List;

/** Computes how many extents fit on hosts of unequal sizes if no two segments of an extent share a host. */
final class Packing {
    private Packing() {}

    /**
     * Returns how many extents of {@code width} segments fit on hosts of the given sizes, with at most one segment of
     * an extent per host. This is the largest n for which the sizes, each capped at n, add up to at least
     * {@code width * n}. The result has the unit of the sizes: segments or bytes.
     */
    static long extents(final Collection<Long> sizes, final int width) {
        final long[] hosts = sizes.stream().mapToLong(Long::longValue).toArray();
        long least = 0;
        long most = cappedSum(hosts, Long.MAX_VALUE) / width;
        while (least < most) {
            final long tried = least + (most - least + 1) / 2;
            if (cappedSum(hosts, tried) >= tried * width) {
                least = tried;
            } else {
                most = tried - 1;
            }
        }
        return least;
    }

    /**
     * Returns how many extents fit if a domain may also hold only {@code limit} segments of each. A domain then adds at
     * most {@code limit * n} to the sum.
     *
     * @param domains the sizes of each domain's hosts.
     */
    static long extents(final List<List<Long>> domains, final int width, final int limit) {
        long least = 0;
        long most = extents(domains.stream().flatMap(List::stream).toList(), width);
        while (least < most) {
            final long tried = least + (most - least + 1) / 2;
            final long places = domains.stream()
                    .map(hosts -> hosts.stream().mapToLong(Long::longValue).toArray())
                    .mapToLong(hosts -> Math.min(limit * tried, cappedSum(hosts, tried)))
                    .sum();
            if (places >= tried * width) {
                least = tried;
            } else {
                most = tried - 1;
            }
        }
        return least;
    }

    /** A stream would take a quarter of the simulator's time here. */
    private static long cappedSum(final long[] sizes, final long cap) {
        long sum = 0;
        for (final long size : sizes) {
            sum += Math.min(size, cap);
        }
        return sum;
    }
}
