package io.stowage.engine.chunk;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Health;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.space.SpaceAccounting;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.FileSystemTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;

/**
 * Counts a file system's free space once, however many chunks offer it.
 *
 * <p>A chunk's <em>demand</em> is the part of its offer that it has not written yet. If the demands exceed the available
 * space, each chunk keeps what it has been granted, and the rest is divided in proportion to the remaining demands. If
 * the grants alone exceed the space, they are cut in proportion, so that the chunks show as overfull.
 */
final class SharedFileSystems {
    /** Free space changes constantly, so a change below one part in this many needs no log entry. */
    private static final int DRIFT_DIVISOR = 32;

    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final FileSystemTable fileSystems;
    private final SpaceAccounting accounting;
    private final CandidateIndex candidates;
    private final int[] sharers;

    SharedFileSystems(final Tables tables, final SpaceAccounting accounting, final CandidateIndex candidates) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        space = tables.chunkSpace;
        fileSystems = tables.fileSystems;
        this.accounting = accounting;
        this.candidates = candidates;
        sharers = new int[chunks.capacity()];
    }

    /**
     * Returns whether the keepalive would put a new chunk on tmpfs into service. A chunk whose ID this cluster has not
     * assigned is older than the state, and may have data.
     */
    boolean isNewInMemory(final KeepAliveDecoder keepAlive, final int chunk) {
        return isInMemory(keepAlive)
                && chunks.incarnation(chunk) == 0
                && chunks.spaceRows(chunk) == 0
                && cluster.hasAssignedChunkId(chunks.id(chunk));
    }

    /** Returns whether {@link #apply} could change more than a drifting figure. */
    boolean hasChanges(final KeepAliveDecoder keepAlive, final int chunk) {
        final long id = idOf(keepAlive);
        if (id != fileSystems.id(chunk) || isInMemory(keepAlive) != fileSystems.isInMemory(chunk)) {
            return true;
        }
        final long driftBytes = fileSystems.availableBytes(chunk) / DRIFT_DIVISOR;
        return id != FileSystemTable.UNKNOWN
                && ((int) keepAlive.dividedBy() != fileSystems.dividedBy(chunk)
                        || Math.abs(size(keepAlive.availableBytes()) - fileSystems.availableBytes(chunk)) > driftBytes
                        || Math.abs(size(keepAlive.writtenBytes()) - fileSystems.writtenBytes(chunk)) > driftBytes
                        || fileSystems.withheldBytes(chunk, space) > 0);
    }

    /** Stores the keepalive's figures, and divides its file system again. The chunk's tiers must hold what it offers. */
    void apply(final KeepAliveDecoder keepAlive, final int chunk) {
        final long id = idOf(keepAlive);
        fileSystems.inMemory(chunk, isInMemory(keepAlive));
        if (id == FileSystemTable.UNKNOWN) {
            fileSystems.forget(chunk);
            return;
        }
        fileSystems.put(chunk, id, size(keepAlive.availableBytes()), size(keepAlive.writtenBytes()), (int)
                keepAlive.dividedBy());
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            fileSystems.offeredBytes(chunk, tier, space.total(chunk, tier));
        }
        divide(findSharers(id));
    }

    /** Fills {@link #sharers} with the file system's chunks that are not LOST, and returns their number. */
    private int findSharers(final long id) {
        final int all = fileSystems.chunksOn(id, sharers);
        int count = 0;
        for (int i = 0; i < all; i++) {
            if (chunks.health(sharers[i]) != Health.LOST.value()) {
                sharers[count++] = sharers[i];
            }
        }
        return count;
    }

    private void divide(final int count) {
        long demandBytes = 0;
        long grantedBytes = 0;
        boolean isDivided = true;
        for (int i = 0; i < count; i++) {
            final int dividedBy = fileSystems.dividedBy(sharers[i]);
            demandBytes = sum(demandBytes, demandBytes(sharers[i]));
            grantedBytes = sum(grantedBytes, grantedBytes(sharers[i]));
            isDivided &= count == 1 || (dividedBy != 0 && dividedBy == fileSystems.dividedBy(sharers[0]));
        }
        for (int i = 0; i < count; i++) {
            final int chunk = sharers[i];
            final long shareBytes = isDivided ? demandBytes(chunk) : shareBytes(chunk, demandBytes, grantedBytes);
            resize(chunk, offeredBytes(chunk) - demandBytes(chunk) + shareBytes);
        }
    }

    private long shareBytes(final int chunk, final long allDemandBytes, final long allGrantedBytes) {
        final long availableBytes = fileSystems.availableBytes(chunk);
        final long grantedBytes = grantedBytes(chunk);
        if (allDemandBytes <= availableBytes) {
            return demandBytes(chunk);
        }
        if (allGrantedBytes > availableBytes) {
            return scale(grantedBytes, availableBytes, allGrantedBytes);
        }
        return grantedBytes
                + scale(
                        demandBytes(chunk) - grantedBytes,
                        availableBytes - allGrantedBytes,
                        allDemandBytes - allGrantedBytes);
    }

    /** Sets the chunk's size. Each tier keeps what it has allocated, if that fits, and its part of the rest. */
    private void resize(final int chunk, final long bytes) {
        final long offeredBytes = offeredBytes(chunk);
        final long keptBytes = keptBytes(chunk, SpaceClass.CAPACITY) + keptBytes(chunk, SpaceClass.PERFORMANCE);
        boolean hasChanged = false;
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            final long ownKeptBytes = keptBytes(chunk, tier);
            final long restBytes = fileSystems.offeredBytes(chunk, tier) - ownKeptBytes;
            final long totalBytes = bytes < keptBytes
                    ? scale(ownKeptBytes, bytes, keptBytes)
                    : ownKeptBytes + scale(restBytes, bytes - keptBytes, offeredBytes - keptBytes);
            hasChanged |= accounting.resize(chunk, tier, totalBytes, Math.min(space.failed(chunk, tier), totalBytes));
        }
        if (hasChanged) {
            candidates.chunkChanged(chunk);
        }
    }

    private long keptBytes(final int chunk, final int tier) {
        return Math.min(space.allocated(chunk, tier), fileSystems.offeredBytes(chunk, tier));
    }

    private long offeredBytes(final int chunk) {
        return fileSystems.offeredBytes(chunk, SpaceClass.CAPACITY)
                + fileSystems.offeredBytes(chunk, SpaceClass.PERFORMANCE);
    }

    private long demandBytes(final int chunk) {
        return Math.max(0, offeredBytes(chunk) - fileSystems.writtenBytes(chunk));
    }

    /** Returns the part of the chunk's demand that is allocated. */
    private long grantedBytes(final int chunk) {
        final long keptBytes = keptBytes(chunk, SpaceClass.CAPACITY) + keptBytes(chunk, SpaceClass.PERFORMANCE);
        return Math.max(0, keptBytes - fileSystems.writtenBytes(chunk));
    }

    private long idOf(final KeepAliveDecoder keepAlive) {
        return isReported(keepAlive) ? keepAlive.fileSystem() : FileSystemTable.UNKNOWN;
    }

    private boolean isInMemory(final KeepAliveDecoder keepAlive) {
        return isReported(keepAlive) && keepAlive.inMemory() == BooleanType.TRUE;
    }

    private boolean isReported(final KeepAliveDecoder keepAlive) {
        return cluster.level() >= FeatureLevel.V0_9
                && keepAlive.actingVersion() >= KeepAliveDecoder.fileSystemSinceVersion();
    }

    private static long size(final long unsignedBytes) {
        return unsignedBytes < 0 ? Long.MAX_VALUE : unsignedBytes;
    }

    private static long sum(final long bytes, final long moreBytes) {
        return size(bytes + moreBytes);
    }

    /** Returns {@code bytes x part / whole}, but at most {@code bytes}. */
    private static long scale(final long bytes, final long part, final long whole) {
        return part >= whole ? bytes : (long) ((double) bytes * part / whole);
    }
}
