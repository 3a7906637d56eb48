package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Conversion;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.TieredDisks;
import io.stowage.codecs.Tier;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The keeper's disks, made of the requests to single segments. */
final class ReplicaDisks implements TieredDisks {
    /** An extent that would fit in one block is divided into this many, so that writes can continue during its copy. */
    private static final int MIN_BLOCKS = 16;

    private static final int MIN_BLOCK_BYTES = 4 << 10;
    private static final int MAX_BLOCK_BYTES = 1 << 20;

    private final ReplicaLink link;
    private final DaemonCalls calls;

    ReplicaDisks(final ReplicaLink link) {
        this.link = link;
        calls = link.calls;
    }

    @Override
    public CompletableFuture<Long> copy(final Copy copy) {
        final Extent extent = copy.extent();
        if (extent.kind().dataShards() > 0) {
            return refuseShards(extent);
        }
        final Chunk source = copy.sources().getFirst();
        final List<Chunk> destinations = List.of(copy.destination());
        final int blockBytes = blockBytes(extent.kind());
        return copy.inBlocks(
                blockBytes, link.newCopier(extent, source, extent.kind(), destinations, blockBytes, copy.token()));
    }

    @Override
    public CompletableFuture<Long> convert(final Conversion conversion) {
        final Extent extent = conversion.extent();
        final ExtentKind target = conversion.target();
        if (conversion.isInPlace()) {
            return convertInPlace(conversion).thenApply(_ -> extent.generation());
        }
        if (extent.kind().dataShards() > 0 || target.dataShards() > 0) {
            return refuseShards(extent);
        }
        final Chunk source = conversion.sources().getFirst();
        final int blockBytes = blockBytes(target);
        return conversion.inBlocks(
                blockBytes,
                link.newCopier(extent, source, target, conversion.destinations(), blockBytes, conversion.token()));
    }

    /** The server stops counting a segment that has become thin, so its daemon must begin to report its space. */
    private CompletableFuture<?> convertInPlace(final Conversion conversion) {
        final Extent extent = conversion.extent();
        final boolean becomesThin = DaemonCalls.isThick(extent.kind()) && !DaemonCalls.isThick(conversion.target());
        return CompletableFuture.allOf(conversion.destinations().stream()
                .filter(_ -> becomesThin)
                .map(chunk -> calls.makeThin(chunk, extent.kind(), extent.id(), conversion.token())
                        .thenApply(reply -> Answer.requireOk(chunk, reply)))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Returns a power of two, so that the blocks are aligned for direct I/O. */
    private static int blockBytes(final ExtentKind kind) {
        if (kind.segmentBytes() > MAX_BLOCK_BYTES) {
            return MAX_BLOCK_BYTES;
        }
        return Math.clamp(Long.highestOneBit(kind.segmentBytes() / MIN_BLOCKS), MIN_BLOCK_BYTES, MAX_BLOCK_BYTES);
    }

    private static CompletableFuture<Long> refuseShards(final Extent extent) {
        return CompletableFuture.failedFuture(
                new UnsupportedOperationException("the SDK copies only replicas, but extent " + extent.id()
                        + " needs an erasure code; supply its copies with Replicas.Context.disks"));
    }

    @Override
    public CompletableFuture<List<StoredSegment>> list(final Chunk chunk, final Tier tier) {
        return calls.list(chunk, tier, link.epoch()).thenApply(reply -> {
            final List<StoredSegment> segments = Answer.requireOk(chunk, reply).segments();
            segments.forEach(segment -> link.onSeen(segment.generation()));
            return segments;
        });
    }

    @Override
    public CompletableFuture<?> delete(final Chunk chunk, final Tier tier, final long extent) {
        return deleteFenced(chunk, tier, extent, FencingToken.NONE);
    }

    @Override
    public CompletableFuture<?> deleteFenced(
            final Chunk chunk, final Tier tier, final long extent, final FencingToken token) {
        return calls.delete(chunk, tier, extent, token).thenApply(reply -> Answer.requireOk(chunk, reply));
    }

    @Override
    public boolean usesFencing() {
        return true;
    }

    @Override
    public CompletableFuture<Long> fence(final Chunk chunk, final long epoch) {
        return calls.fence(chunk, epoch).thenApply(SegmentReply::epoch);
    }
}
