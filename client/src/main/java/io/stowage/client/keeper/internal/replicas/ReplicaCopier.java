package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.BlockCopier;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentReply.Status;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.internal.replicas.RangeRepair.Intact;
import io.stowage.client.keeper.internal.replicas.RangeRepair.OnLoss;
import io.stowage.client.keeper.internal.replicas.RangeRepair.Piece;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.collections.Long2LongHashMap;

/**
 * The steps that copy one replica to the destinations of a repair or conversion, through this process.
 *
 * <p>A step gets a new token if an earlier one, repeated by the transport, could undo it: the first block after the
 * creation, a block that is copied again, and the seal. The daemon then rejects that repetition.
 */
final class ReplicaCopier implements BlockCopier {
    private final ReplicaAccess access;
    private final DaemonCalls calls;
    private final Extent extent;
    private final Chunk source;
    private final ExtentKind target;
    private final List<Chunk> destinations;
    private FencingToken token;

    /** The bytes written at each offset. A block that is copied again must cover them, even if it is shorter now. */
    private final Long2LongHashMap writtenBytes = new Long2LongHashMap(0);

    ReplicaCopier(
            final ReplicaAccess access,
            final DaemonCalls calls,
            final Extent extent,
            final Chunk source,
            final ExtentKind target,
            final List<Chunk> destinations,
            final FencingToken token) {
        this.access = access;
        this.calls = calls;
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
        return calls.read(
                        Operation.READ,
                        source,
                        extent.kind().tier(),
                        extent.id(),
                        token,
                        extent.generation(),
                        offset,
                        length)
                .thenComposeAsync(reply -> intact(reply, offset, length), calls.inPoll())
                .thenCompose(block -> write(offset, length, block.data())
                        .thenCompose(_ -> markDamaged(block.lost()))
                        .thenApply(_ -> block.generation()));
    }

    private CompletableFuture<Intact> intact(final SegmentReply reply, final long offset, final int length) {
        return Answer.needsRepair(reply)
                ? access.repairRange(extent.id(), offset, length, OnLoss.GO_ON)
                : CompletableFuture.completedFuture(new Intact(
                        reply.generation(), Answer.requireOk(source, reply).data(), List.of()));
    }

    private CompletableFuture<?> write(final long offset, final int length, final byte[] block) {
        final int bytes = DaemonCalls.isThick(target)
                ? length
                : Math.clamp(Math.max(block.length, writtenBytes.get(offset)), 0, length);
        if (bytes == 0) {
            return CompletableFuture.allOf();
        }
        if (writtenBytes.isEmpty() || writtenBytes.containsKey(offset)) {
            token = access.nextToken();
        }
        writtenBytes.put(offset, bytes);
        final byte[] data = bytes == block.length ? block : Arrays.copyOf(block, bytes);
        return change(Operation.WRITE, new SegmentChange(0, 0, offset, data));
    }

    /** The new token keeps a repetition of the block's write from turning these ranges into zeros. */
    private CompletableFuture<?> markDamaged(final List<Piece> lost) {
        if (!lost.isEmpty()) {
            token = access.nextToken();
        }
        return CompletableFuture.allOf(lost.stream()
                .map(piece -> change(
                        Operation.MARK_DAMAGED,
                        new SegmentChange(0, 0, piece.offset(), DaemonCalls.NO_DATA, piece.length())))
                .toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public CompletableFuture<?> seal(final long generation) {
        token = access.nextToken();
        return change(Operation.WRITE, new SegmentChange(0, generation, 0, DaemonCalls.NO_DATA));
    }

    private CompletableFuture<?> change(final Operation operation, final SegmentChange change) {
        return CompletableFuture.allOf(destinations.stream()
                .map(chunk -> send(chunk, operation, change))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Another block may overtake this one with a new token, which the daemon then demands. */
    private CompletableFuture<SegmentReply> send(
            final Chunk chunk, final Operation operation, final SegmentChange change) {
        final FencingToken sent = token;
        return calls.change(operation, chunk, target, extent.id(), sent, change)
                .thenComposeAsync(
                        reply -> reply.status() == Status.FENCED && !sent.equals(token)
                                ? send(chunk, operation, change)
                                : CompletableFuture.completedFuture(Answer.requireOk(chunk, reply)),
                        calls.inPoll());
    }
}
