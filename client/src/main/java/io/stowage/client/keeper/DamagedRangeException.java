package io.stowage.client.keeper;

import java.io.IOException;
import java.io.Serial;

/**
 * Thrown by a {@link SegmentStorage} for a read that includes a damaged block, such as one with a wrong checksum. The
 * keeper then reads another replica, and writes the block again. A {@link Replicas#read} fails with it only if a block is damaged on every
 * current replica.
 */
public final class DamagedRangeException extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message names the segment and the block.
     */
    public DamagedRangeException(final String message) {
        super(message);
    }
}
