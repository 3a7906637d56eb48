package io.stowage.server.health;

import io.stowage.client.blocking.Licence;
import java.util.List;

/**
 * One limit of the licence, and its use.
 *
 * @param resource {@code nodes}, {@code chunks} or {@code capacity}.
 * @param limit    0 if there is none.
 */
public record LicenceLimit(String resource, long used, long limit) {
    private static final String CAPACITY = "capacity";

    /** All three, whether they are limited or not. */
    public static List<LicenceLimit> of(final Licence licence) {
        return List.of(
                new LicenceLimit("nodes", licence.nodes(), licence.maxNodes()),
                new LicenceLimit("chunks", licence.chunks(), licence.maxChunks()),
                new LicenceLimit(CAPACITY, licence.usedRawBytes(), licence.maxRawBytes()));
    }

    /** The share in use; 0 without a limit. */
    public double share() {
        return limit == 0 ? 0 : (double) used / limit;
    }

    public boolean isReached() {
        return limit != 0 && used >= limit;
    }

    /** As in {@code 3 of 4 nodes} or {@code 3 TiB of 4 TiB raw capacity}. */
    public String text() {
        return amount(used) + " of " + amount(limit) + (resource.equals(CAPACITY) ? " raw " : " ") + resource;
    }

    /** A count or a size, depending on the resource. */
    public String amount(final long value) {
        return resource.equals(CAPACITY) ? Figures.bytes(value) : Figures.count(value);
    }
}
