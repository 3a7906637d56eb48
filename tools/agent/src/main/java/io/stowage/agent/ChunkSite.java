package io.stowage.agent;

import io.stowage.codecs.Tier;
import java.nio.file.Path;

/**
 * A chunk of this node: its identity, and where its data would lie.
 *
 * @param port          at which it is reached.
 * @param directory     on the disk that it offers.
 * @param capacityBytes that it promised last; 0: nothing yet.
 * @param chunk         its id, once that is written on the disk; 0: it is not.
 * @param mountPoint    of the disk when that was written; empty: not known.
 * @param tier          that it offers.
 */
public record ChunkSite(int port, Path directory, long capacityBytes, int chunk, String mountPoint, Tier tier) {
    /** A chunk of the CAPACITY tier. */
    public ChunkSite(
            final int port, final Path directory, final long capacityBytes, final int chunk, final String mountPoint) {
        this(port, directory, capacityBytes, chunk, mountPoint, Tier.CAPACITY);
    }

    /**
     * A chunk on whose disk nothing is written yet.
     *
     * @param capacityBytes that it promised last; 0: nothing yet.
     */
    public ChunkSite(final int port, final Path directory, final long capacityBytes) {
        this(port, directory, capacityBytes, 0, "");
    }

    /** The same with another promise. */
    public ChunkSite withCapacity(final long bytes) {
        return new ChunkSite(port, directory, bytes, chunk, mountPoint, tier);
    }

    ChunkSite withTier(final Tier other) {
        return new ChunkSite(port, directory, capacityBytes, chunk, mountPoint, other);
    }

    /** The same on a disk that carries its identity. */
    ChunkSite marked(final int id, final String where) {
        return new ChunkSite(port, directory, capacityBytes, id, where, tier);
    }
}
