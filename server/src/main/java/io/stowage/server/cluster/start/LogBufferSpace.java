package io.stowage.server.cluster.start;

import io.aeron.logbuffer.LogBufferDescriptor;
import io.stowage.server.cluster.config.ClusterMemberContext;
import java.io.File;
import java.util.Optional;

/**
 * Checks the shared memory for the replicated log. The media driver creates a buffer in each election, and only if all of it would fit.
 * Otherwise a follower cannot join, and Aeron Cluster terminates a leader without reporting why.
 */
final class LogBufferSpace {
    private static final long MIB = 1 << 20;

    private LogBufferSpace() {}

    /** Describes the shortage if another buffer does not fit into the directory of the running media driver. */
    static Optional<String> shortage(final ClusterMemberContext ctx) {
        final File directory = new File(ctx.media().aeronDirectoryName());
        final long neededBytes = LogBufferDescriptor.computeLogLength(
                ctx.log().effectiveTermLength(), LogBufferDescriptor.PAGE_MIN_SIZE);
        final long freeBytes = directory.getUsableSpace();
        return freeBytes >= neededBytes || directory.getTotalSpace() == 0
                ? Optional.empty()
                : Optional.of("the file system of " + directory + " has " + freeBytes / MIB
                        + " MiB free, but each election needs " + Math.ceilDiv(neededBytes, MIB)
                        + " MiB for the replicated log; enlarge it (in a container: --shm-size 2g)");
    }
}
