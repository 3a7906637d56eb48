package io.stowage.agent;

import io.stowage.codecs.Tier;
import java.nio.file.Path;

/**
 * The local configuration of one chunk of this node: its identity and its directory.
 *
 * @param port the chunk's port.
 * @param directory the chunk's directory on its disk.
 * @param capacityBytes the last reported capacity; 0 if there is none yet.
 * @param chunk the chunk ID; 0 until the identity file is written.
 * @param mountPoint the mount point of the last disk that was in this directory; empty if unknown.
 * @param tier the tier that the chunk offers.
 */
public record ChunkSite(int port, Path directory, long capacityBytes, int chunk, String mountPoint, Tier tier) {
    /** Creates the configuration of a chunk in the CAPACITY tier. */
    public ChunkSite(
            final int port, final Path directory, final long capacityBytes, final int chunk, final String mountPoint) {
        this(port, directory, capacityBytes, chunk, mountPoint, Tier.CAPACITY);
    }

    /**
     * Creates the configuration of a chunk in the CAPACITY tier whose disk has no identity file yet.
     *
     * @param capacityBytes the last reported capacity; 0 if there is none yet.
     */
    public ChunkSite(final int port, final Path directory, final long capacityBytes) {
        this(port, directory, capacityBytes, 0, "");
    }

    public ChunkSite withCapacity(final long bytes) {
        return new ChunkSite(port, directory, bytes, chunk, mountPoint, tier);
    }

    /** Returns whether this chunk has never been in service. */
    boolean isNew() {
        return chunk == 0 && capacityBytes == 0;
    }

    ChunkSite withTier(final Tier other) {
        return new ChunkSite(port, directory, capacityBytes, chunk, mountPoint, other);
    }

    /** Returns a copy with the chunk ID and mount point, for use once the identity file is written. */
    ChunkSite withIdentity(final int id, final String where) {
        return new ChunkSite(port, directory, capacityBytes, id, where, tier);
    }
}
