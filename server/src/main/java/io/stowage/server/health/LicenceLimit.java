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

    /** Returns the usage of nodes, chunks and capacity, including resources without a limit. */
    public static List<LicenceLimit> of(final Licence licence) {
        return List.of(
                new LicenceLimit("nodes", licence.nodes(), licence.maxNodes()),
                new LicenceLimit("chunks", licence.chunks(), licence.maxChunks()),
                new LicenceLimit(CAPACITY, licence.usedRawBytes(), licence.maxRawBytes()));
    }

    /** Returns the used share of the limit, or 0 if there is no limit. */
    public double share() {
        return limit == 0 ? 0 : (double) used / limit;
    }

    public boolean isReached() {
        return limit != 0 && used >= limit;
    }

    /** Describes the usage, such as {@code 3 of 4 nodes} or {@code 3 TiB of 4 TiB raw capacity}. */
    public String text() {
        return amount(used) + " of " + amount(limit) + (resource.equals(CAPACITY) ? " raw " : " ") + resource;
    }

    /** Formats a value as a count or a size, depending on the resource. */
    public String amount(final long value) {
        return resource.equals(CAPACITY) ? Figures.bytes(value) : Figures.count(value);
    }
}
