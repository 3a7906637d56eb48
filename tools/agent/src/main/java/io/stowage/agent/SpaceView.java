package io.stowage.agent;

import io.stowage.agent.DirectoryScanner.Usage;
import io.stowage.probe.SpaceLimit;
import io.stowage.probe.SpaceLimit.Kind;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one chunk knows of its space. Immutable, because the other chunks of the process read it.
 *
 * @param usage the last scan; null until the first has finished.
 * @param growthBytes the most that thin segments can have grown since that scan began.
 */
record SpaceView(
        Path directory,
        DirectoryCheck.Disk disk,
        @Nullable Usage usage,
        long growthBytes,
        FreeSpaceTrace trace,
        SpaceStatements statements) {

    boolean isSeparate() {
        return statements.isSeparate(directory);
    }

    long availableBytes() {
        return disk.space().availableBytes();
    }

    /** Returns the most that thin segments have grown since the last scan began. */
    long thinGrowthBytes() {
        return Math.min(growthBytes, disk.usedBytes());
    }

    /**
     * Returns what to add to the current free space to get the figure that goes with the last scan. Space that was freed since
     * is still counted among the files. Space that was taken since is counted as thin use, if there is any.
     */
    long correctionBytes(final boolean hasThin) {
        return usage == null ? 0 : Math.min(usage.availableBytes() - availableBytes(), hasThin ? thinGrowthBytes() : 0);
    }

    /**
     * Returns the chunk's limits with current figures. They are read less often than its own free space, and move with it.
     *
     * @param correctionBytes is added to free space that is known.
     * @param sharedCorrectionBytes is added to what is only visible of a pool.
     */
    List<SpaceLimit> limits(final long correctionBytes, final long sharedCorrectionBytes) {
        if (isSeparate()) {
            return List.of(new SpaceLimit("separate " + directory, Kind.FREE, sum(availableBytes(), correctionBytes)));
        }
        final long changeBytes = availableBytes() - disk.limits().getFirst().bytes();
        return disk.limits().stream()
                .map(limit -> switch (limit.kind()) {
                    case FREE -> limit.withBytes(sum(sum(limit.bytes(), changeBytes), correctionBytes));
                    case VISIBLE -> limit.withBytes(sum(sum(limit.bytes(), changeBytes), sharedCorrectionBytes));
                    case SIZE -> limit;
                })
                .toList();
    }

    /** Adds a change to a size, and keeps the result in range. Some network file systems report 8 EiB. */
    static long sum(final long bytes, final long changeBytes) {
        return changeBytes > Long.MAX_VALUE - bytes ? Long.MAX_VALUE : Math.max(0, bytes + changeBytes);
    }
}
