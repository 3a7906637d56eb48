package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.BlockCopier;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest.Operation;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.agrona.collections.Long2LongHashMap;
import org.jspecify.annotations.Nullable;

/** The steps that copy one replica to the destinations of a repair or conversion, through this process. */
final class ReplicaCopier implements BlockCopier {
    private final DaemonCalls calls;
    private final LongFunction<@Nullable SegmentChange> unfinishedWrites;
    private final Extent extent;
    private final Chunk source;
    private final ExtentKind target;
    private final List<Chunk> destinations;
    private final FencingToken token;

    /** The bytes written at each offset. A block that is copied again must cover them, even if it is shorter now. */
    private final Long2LongHashMap writtenBytes = new Long2LongHashMap(0);

    ReplicaCopier(
            final DaemonCalls calls,
            final LongFunction<@Nullable SegmentChange> unfinishedWrites,
            final Extent extent,
            final Chunk source,
            final ExtentKind target,
            final List<Chunk> destinations,
            final FencingToken token) {
        this.calls = calls;
        this.unfinishedWrites = unfinishedWrites;
        this.extent = extent;
        this.source = source;
        this.target = target;
        this.destinations = destinations;
        this.token = token;
    }

    @Override
    public CompletableFuture<?> create() {
        return change(Operation.CREATE, new SegmentChange(0, 0, 0, DaemonCalls.NO_DATA));
    }

    @Override
    public CompletableFuture<Long> copyBlock(final long offset, final int length) {
        return calls.read(source, extent.kind().tier(), extent.id(), token, extent.generation(), offset, length)
                .thenApply(reply -> Answer.requireOk(source, reply))
                .thenComposeAsync(
                        reply -> write(offset, length, reply).thenApply(ignored -> reply.generation()), calls.inPoll());
    }

    private CompletableFuture<?> write(final long offset, final int length, final SegmentReply block) {
        final int bytes = DaemonCalls.isThick(target)
                ? length
                : Math.clamp(Math.max(block.data().length, writtenBytes.get(offset)), 0, length);
        if (bytes == 0) {
            return CompletableFuture.allOf();
        }
        writtenBytes.put(offset, bytes);
        final byte[] data = bytes == block.data().length ? block.data() : Arrays.copyOf(block.data(), bytes);
        return change(Operation.WRITE, new SegmentChange(0, 0, offset, data));
    }

    @Override
    public CompletableFuture<?> seal(final long generation) {
        // A write that timed out may have reached the source after its block was copied, and still given its
        // generation.
        final SegmentChange late = unfinishedWrites.apply(extent.id());
        return change(
                Operation.WRITE,
                late != null && late.generation() == generation
                        ? new SegmentChange(0, generation, late.offset(), late.data())
                        : new SegmentChange(0, generation, 0, DaemonCalls.NO_DATA));
    }

    private CompletableFuture<?> change(final Operation operation, final SegmentChange change) {
        return CompletableFuture.allOf(destinations.stream()
                .map(chunk -> calls.change(operation, chunk, target, extent.id(), token, change)
                        .thenApply(reply -> Answer.requireOk(chunk, reply)))
                .toArray(CompletableFuture<?>[]::new));
    }
}
