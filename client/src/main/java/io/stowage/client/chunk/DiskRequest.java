package io.stowage.client.chunk;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A storage daemon's read, write, listing or deletion, for {@link io.stowage.client.ChunkClient#withOwnDisk}.
 *
 * @param <T> the type of its result.
 */
@FunctionalInterface
public interface DiskRequest<T extends @Nullable Object> {
    /**
     * Carries out the request, but does not acknowledge it yet.
     *
     * @return the result.
     * @throws IOException if the disk fails.
     */
    T run() throws IOException;
}
