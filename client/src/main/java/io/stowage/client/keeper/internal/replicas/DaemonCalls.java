package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.internal.basics.CounterValues;
import io.stowage.client.keeper.internal.replicas.CallFlow.Sender;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Makes the requests to the daemons, and keeps the time and the flow control for them. Runs on the keeper's thread. */
final class DaemonCalls {
    static final byte[] NO_DATA = {};

    /** A longer gap between polls counts as this long. Otherwise a pause of this process would make replicas stale. */
    private static final long MAX_STEP_NS = TimeUnit.SECONDS.toNanos(1);

    private final int manager;
    private final Queue<Runnable> deferred = new ConcurrentLinkedQueue<>();
    final CopyWindows copies = new CopyWindows(deferred::add);
    final CallFlow flow;
    final DaemonOffers offers = new DaemonOffers(this);
    private @Nullable Long polledAtNs;
    private long runningNs;

    DaemonCalls(final ReplicaSettings settings, final int manager, final CounterValues counters) {
        this.manager = manager;
        flow = new CallFlow(settings, copies, counters);
    }

    /** Returns for how long this process has been polling. It never goes back, and leaves out pauses. */
    long runningNs() {
        return runningNs;
    }

    /** Returns an executor whose tasks run in the next poll. */
    Executor inPoll() {
        return deferred::add;
    }

    /** Sends a {@link Operation#READ} or {@link Operation#VERIFY}. */
    CompletableFuture<SegmentReply> read(
            final Sender sender,
            final Operation operation,
            final Chunk chunk,
            final Tier tier,
            final long extent,
            final FencingToken token,
            final long minGeneration,
            final long offset,
            final int length) {
        return flow.send(
                chunk,
                new SegmentRequest(
                        operation, manager, chunk.id(), tier, extent, token, minGeneration, 0, offset, length, NO_DATA),
                sender);
    }

    /** Sends a change that has a base generation, or a step of a copy. */
    CompletableFuture<SegmentReply> change(
            final Sender sender,
            final Operation operation,
            final Chunk chunk,
            final ExtentKind kind,
            final long extent,
            final FencingToken token,
            final SegmentChange change) {
        return flow.send(
                chunk,
                new SegmentRequest(
                        operation,
                        manager,
                        chunk.id(),
                        kind.tier(),
                        extent,
                        token,
                        change.base(),
                        change.generation(),
                        change.offset(),
                        operation == Operation.CREATE ? preallocated(kind) : change.blankBytes(),
                        change.data()),
                sender);
    }

    private static long preallocated(final ExtentKind kind) {
        return isThick(kind) ? kind.segmentBytes() : 0;
    }

    static boolean isThick(final ExtentKind kind) {
        return SpaceClass.provision(kind.spaceClass()) == Provision.THICK;
    }

    CompletableFuture<SegmentReply> list(final Chunk chunk, final Tier tier, final long epoch) {
        return sendWithoutRange(Operation.LIST, chunk, tier, 0, new FencingToken(epoch, 0));
    }

    CompletableFuture<SegmentReply> delete(
            final Chunk chunk, final Tier tier, final long extent, final FencingToken token) {
        return sendWithoutRange(Operation.DELETE, chunk, tier, extent, token);
    }

    CompletableFuture<SegmentReply> makeThin(
            final Chunk chunk, final ExtentKind kind, final long extent, final FencingToken token) {
        return sendWithoutRange(Operation.MAKE_THIN, chunk, kind.tier(), extent, token);
    }

    CompletableFuture<SegmentReply> fence(final Chunk chunk, final long epoch) {
        return sendWithoutRange(Operation.FENCE, chunk, Tier.CAPACITY, 0, new FencingToken(epoch, 0));
    }

    /** Asks whether a daemon offers an optional operation. */
    CompletableFuture<SegmentReply> ask(final Chunk chunk, final Operation operation) {
        return sendWithoutRange(operation, chunk, Tier.CAPACITY, 0, FencingToken.NONE);
    }

    private CompletableFuture<SegmentReply> sendWithoutRange(
            final Operation operation,
            final Chunk chunk,
            final Tier tier,
            final long extent,
            final FencingToken token) {
        return flow.send(
                chunk,
                new SegmentRequest(operation, manager, chunk.id(), tier, extent, token, 0, 0, 0, 0, NO_DATA),
                Sender.KEEPER);
    }

    int poll(final long nowNs) {
        runningNs += polledAtNs == null ? 0 : Math.clamp(nowNs - polledAtNs, 0, MAX_STEP_NS);
        polledAtNs = nowNs;
        final int work = flow.poll(runningNs) + runDeferred();
        copies.poll(runningNs);
        return work;
    }

    private int runDeferred() {
        int work = 0;
        for (Runnable task; (task = deferred.poll()) != null; work++) {
            task.run();
        }
        return work;
    }

    /** Fails the pending calls and all further ones. */
    void close(final Exception cause) {
        flow.close(cause);
        runDeferred();
    }
}
