package io.stowage.client.keeper;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Tier;

/**
 * What the extents of a volume have in common.
 *
 * @param spaceClass   number of {@link SpaceClass}.
 * @param segmentBytes nominal size of each segment.
 * @param segments     of an extent: replicas, or data and parity shards together.
 * @param dataShards   k of an erasure code; 0: the segments are replicas.
 * @param pool         id of the pool for new extents; 0: the default one. Repairs stay in an extent's pool by themselves.
 * @param priority     among extents that may lose as many segments, the higher is repaired first; 0 to 254.
 */
public record ExtentKind(int spaceClass, long segmentBytes, int segments, int dataShards, int pool, int priority) {
    /**
     * Checks the figures.
     *
     * @throws IllegalArgumentException if no extent can be like that.
     */
    public ExtentKind {
        if (spaceClass < 0 || spaceClass >= SpaceClass.COUNT) {
            throw new IllegalArgumentException("no space class " + spaceClass + "; get one from SpaceClass.of");
        }
        if (segmentBytes < 1) {
            throw new IllegalArgumentException("a segment must have at least one byte, found " + segmentBytes);
        }
        if (dataShards < 0 || segments <= dataShards || segments >= Long.SIZE) {
            throw new IllegalArgumentException(
                    "an extent cannot have " + segments + " segments with " + dataShards + " data shards");
        }
    }

    /**
     * Replicas in the default pool.
     *
     * @param spaceClass   number of {@link SpaceClass}.
     * @param segmentBytes size of each.
     * @param count        how many.
     * @return the kind.
     */
    public static ExtentKind replicas(final int spaceClass, final long segmentBytes, final int count) {
        return new ExtentKind(spaceClass, segmentBytes, count, 0, 0, 0);
    }

    /**
     * An erasure code in the default pool.
     *
     * @param spaceClass   number of {@link SpaceClass}.
     * @param segmentBytes size of each shard.
     * @param data         k.
     * @param parity       m.
     * @return the kind.
     */
    public static ExtentKind erasureCode(
            final int spaceClass, final long segmentBytes, final int data, final int parity) {
        return new ExtentKind(spaceClass, segmentBytes, data + parity, data, 0, 0);
    }

    /** {@return the tier of its space class} */
    public Tier tier() {
        return SpaceClass.tier(spaceClass);
    }

    /** {@return how many segments hold all the data: 1, or k} */
    public int needed() {
        return Math.max(1, dataShards);
    }
}
