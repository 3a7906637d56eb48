package io.stowage.client.keeper;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Tier;

/**
 * The space class, size and redundancy scheme of an extent, usually shared by all extents of a volume.
 *
 * @param spaceClass the number of a {@link SpaceClass}.
 * @param segmentBytes the nominal size of each segment.
 * @param segments the number of replicas, or of data and parity shards together.
 * @param dataShards the number of data shards (k) of an erasure code; 0 for replicas.
 * @param pool the id of the pool for new extents; 0 for the default pool. Repairs always stay in the extent's pool.
 * @param priority the repair priority, 0 to 254. Among extents with equal remaining redundancy, the highest is repaired
 *     first.
 */
public record ExtentKind(int spaceClass, long segmentBytes, int segments, int dataShards, int pool, int priority) {
    /**
     * Validates the arguments.
     *
     * @throws IllegalArgumentException if the space class, the segment size or the number of segments or data shards is
     *     invalid.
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
     * Creates the kind of a replicated extent in the default pool.
     *
     * @param spaceClass the number of a {@link SpaceClass}.
     * @param segmentBytes the size of each replica.
     * @param count the number of replicas.
     * @return the kind.
     */
    public static ExtentKind replicas(final int spaceClass, final long segmentBytes, final int count) {
        return new ExtentKind(spaceClass, segmentBytes, count, 0, 0, 0);
    }

    /**
     * Creates the kind of an erasure-coded extent in the default pool.
     *
     * @param spaceClass the number of a {@link SpaceClass}.
     * @param segmentBytes the size of each shard.
     * @param data the number of data shards (k).
     * @param parity the number of parity shards (m).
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

    /** {@return the number of segments needed to read an extent: 1 for replicas, k for an erasure code} */
    public int needed() {
        return Math.max(1, dataShards);
    }
}
