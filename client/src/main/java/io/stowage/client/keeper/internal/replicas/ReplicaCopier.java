package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentReply.Status;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.internal.daemon.CopyOrder;
import io.stowage.client.keeper.internal.replicas.CallFlow.Sender;
import io.stowage.client.keeper.internal.replicas.CopyWindows.Route;
import io.stowage.client.keeper.internal.replicas.RangeRepair.Intact;
import io.stowage.client.keeper.internal.replicas.RangeRepair.OnLoss;
import io.stowage.client.keeper.internal.replicas.RangeRepair.Piece;
import io.stowage.client.keeper.internal.writes.RangeCopier;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.agrona.collections.Long2LongHashMap;

/**
 * The steps that copy one replica to the destinations of a repair or conversion. A destination fetches each block
 * from the source if it can. Otherwise the block passes through this process, which can also repair it.
 *
 * <p>A step gets a new token if an earlier one, repeated by the transport, could undo it: the first block after the
 * creation, a block that is copied again, and the seal. The daemon then rejects that repetition.
 */
final class ReplicaCopier implements RangeCopier {
    private final ReplicaAccess access;
    private final DaemonCalls calls;
    private final Extent extent;
    private final Chunk source;
    private final ExtentKind target;
    private final List<Chunk> destinations;
    private final int blockBytes;
    private FencingToken token;

    /** Where the written bytes end, by block. A range that is copied again must cover them, even if it is shorter now. */
    private final Long2LongHashMap writtenEnds = new Long2LongHashMap(0);

    ReplicaCopier(
            final ReplicaAccess access,
            final DaemonCalls calls,
            final Extent extent,
            final Chunk source,
            final ExtentKind target,
            final List<Chunk> destinations,
            final int blockBytes,
            final FencingToken token) {
        this.access = access;
        this.calls = calls;
        this.extent = extent;
        this.source = source;
        this.target = target;
        this.destinations = destinations;
        this.blockBytes = blockBytes;
        this.token = token;
    }

    @Override
    public CompletableFuture<?> create() {
        // The answer arrives while the segment is created.
        final boolean _ = canCopyDirectly();
        return change(Operation.CREATE, new SegmentChange(0, 0, 0, DaemonCalls.NO_DATA));
    }

    @Override
    public CompletableFuture<Long> copyBlock(final long offset, final int length) {
        final Supplier<CompletableFuture<Long>> relayed = () ->
                calls.copies.run(extent.id(), source, destinations, length, Route.RELAYED, () -> relay(offset, length));
        if (!canCopyDirectly()) {
            return relayed.get();
        }
        return calls.copies
                .run(extent.id(), source, destinations, length, Route.DIRECT, () -> copyDirectly(offset, length))
                .thenComposeAsync(
                        generation -> generation
                                .map(CompletableFuture::completedFuture)
                                .orElseGet(relayed),
                        calls.inPoll());
    }

    private boolean canCopyDirectly() {
        return destinations.stream()
                        .filter(chunk -> calls.offers.has(chunk, Operation.COPY))
                        .count()
                == destinations.size();
    }

    /** Returns the block's generation; nothing if it is damaged, a write has intervened, or a daemon has failed. */
    private CompletableFuture<Optional<Long>> copyDirectly(final long offset, final int length) {
        // An earlier block may have failed while this one waited. After an open write, the block would be sent in vain.
        if (!canCopyDirectly() || access.isWriting(extent.id())) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        final long generation = Objects.requireNonNullElse(access.extentToRead(extent.id()), extent)
                .generation();
        final boolean coversBlock = DaemonCalls.isThick(target) || writtenEnds.containsKey(blockAt(offset));
        final byte[] order = new CopyOrder(source, extent.kind().tier(), generation, coversBlock).encode();
        beforeWrite(offset, length);
        final List<Answer> answers = destinations.stream()
                .map(chunk -> new Answer(
                        chunk.id(), send(chunk, Operation.COPY, new SegmentChange(0, 0, offset, order, length))))
                .toList();
        return CompletableFuture.allOf(answers.stream().map(Answer::future).toArray(CompletableFuture<?>[]::new))
                .handleAsync((_, _) -> areCopied(answers) ? Optional.of(generation) : Optional.empty(), calls.inPoll());
    }

    private boolean areCopied(final List<Answer> answers) {
        boolean areAll = true;
        for (final Answer answer : answers) {
            if (answer.future().isCompletedExceptionally()) {
                calls.offers.onFailed(answer.chunk(), Operation.COPY);
                access.report("copy directly from chunk " + source.id(), answer);
            }
            areAll &= !answer.future().isCompletedExceptionally()
                    && answer.reply().status() == Status.OK;
        }
        return areAll;
    }

    private CompletableFuture<Long> relay(final long offset, final int length) {
        return calls.read(
                        Sender.KEEPER,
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
                : Math.clamp(Math.max(block.length, writtenEnds.get(blockAt(offset)) - offset), 0, length);
        if (bytes == 0) {
            return CompletableFuture.allOf();
        }
        beforeWrite(offset, bytes);
        final byte[] data = bytes == block.length ? block : Arrays.copyOf(block, bytes);
        return change(Operation.WRITE, new SegmentChange(0, 0, offset, data));
    }

    private void beforeWrite(final long offset, final int bytes) {
        final long block = blockAt(offset);
        if (writtenEnds.isEmpty() || writtenEnds.containsKey(block)) {
            token = access.nextToken();
        }
        writtenEnds.put(block, Math.max(writtenEnds.get(block), offset + bytes));
    }

    private long blockAt(final long offset) {
        return offset / blockBytes;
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
                .map(chunk -> send(chunk, operation, change).thenApply(reply -> Answer.requireOk(chunk, reply)))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Another block may overtake this one with a new token, which the daemon then demands. */
    private CompletableFuture<SegmentReply> send(
            final Chunk chunk, final Operation operation, final SegmentChange change) {
        final FencingToken sent = token;
        return calls.change(Sender.KEEPER, operation, chunk, target, extent.id(), sent, change)
                .thenComposeAsync(
                        reply -> reply.status() == Status.FENCED && !sent.equals(token)
                                ? send(chunk, operation, change)
                                : CompletableFuture.completedFuture(reply),
                        calls.inPoll());
    }
}
