package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests through the application's transport, and fails those that get no reply in time. The futures
 * complete on any thread. Everything else runs on the keeper's.
 */
final class DaemonCalls {
    static final byte[] NO_DATA = {};

    /** A longer gap between polls counts as this long. Otherwise a pause of this process would make replicas stale. */
    private static final long MAX_STEP_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long SLOWEST_BYTES_PER_SECOND = 2 << 20;
    private static final long LISTING_NS = TimeUnit.MINUTES.toNanos(1);

    /** How long reads avoid a chunk after a failure, unless it replies to another request. */
    private static final long AVOIDED_NS = TimeUnit.SECONDS.toNanos(30);

    private record Call(
            int chunk,
            Operation operation,
            long sentAtNs,
            long extraNs,
            CompletableFuture<SegmentReply> sent,
            CompletableFuture<SegmentReply> result) {}

    private final ReplicaSettings settings;
    private final int manager;
    private final List<Call> pending = new ArrayList<>();
    private final Queue<Runnable> deferred = new ConcurrentLinkedQueue<>();
    private final Int2ObjectHashMap<Long> failedAtNs = new Int2ObjectHashMap<>();
    private @Nullable Long polledAtNs;
    private @Nullable Exception closeCause;
    private long runningNs;

    DaemonCalls(final ReplicaSettings settings, final int manager) {
        this.settings = settings;
        this.manager = manager;
    }

    /** Returns for how long this process has been polling. It never goes back, and leaves out pauses. */
    long runningNs() {
        return runningNs;
    }

    /** Returns an executor whose tasks run in the next poll. */
    Executor inPoll() {
        return deferred::add;
    }

    boolean hasFailedRecently(final int chunk) {
        final Long timeNs = failedAtNs.get(chunk);
        return timeNs != null && runningNs - timeNs < AVOIDED_NS;
    }

    boolean hasPendingCall(final int chunk) {
        return pending.stream().anyMatch(call -> call.chunk == chunk && !call.result.isDone());
    }

    /** Sends a {@link Operation#READ} or {@link Operation#VERIFY}. */
    CompletableFuture<SegmentReply> read(
            final Operation operation,
            final Chunk chunk,
            final Tier tier,
            final long extent,
            final FencingToken token,
            final long minGeneration,
            final long offset,
            final int length) {
        return send(
                chunk,
                new SegmentRequest(
                        operation,
                        manager,
                        chunk.id(),
                        tier,
                        extent,
                        token,
                        minGeneration,
                        0,
                        offset,
                        length,
                        NO_DATA));
    }

    /** Sends a change that has a base generation, or a step of a copy. */
    CompletableFuture<SegmentReply> change(
            final Operation operation,
            final Chunk chunk,
            final ExtentKind kind,
            final long extent,
            final FencingToken token,
            final SegmentChange change) {
        return send(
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
                        change.data()));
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

    private CompletableFuture<SegmentReply> sendWithoutRange(
            final Operation operation,
            final Chunk chunk,
            final Tier tier,
            final long extent,
            final FencingToken token) {
        return send(
                chunk, new SegmentRequest(operation, manager, chunk.id(), tier, extent, token, 0, 0, 0, 0, NO_DATA));
    }

    private CompletableFuture<SegmentReply> send(final Chunk chunk, final SegmentRequest request) {
        if (closeCause != null) {
            return CompletableFuture.failedFuture(closeCause);
        }
        final CompletableFuture<SegmentReply> sent = callTransport(chunk, request);
        // A future of our own, because the transport's may ignore a cancellation.
        final CompletableFuture<SegmentReply> result = sent.thenApply(DaemonCalls::requireComplete);
        final long extraNs = request.operation() == Operation.LIST
                ? LISTING_NS
                : TimeUnit.SECONDS.toNanos(
                        Math.max(request.length(), request.data().length) / SLOWEST_BYTES_PER_SECOND);
        pending.add(new Call(chunk.id(), request.operation(), runningNs, extraNs, sent, result));
        return result;
    }

    private CompletableFuture<SegmentReply> callTransport(final Chunk chunk, final SegmentRequest request) {
        try {
            return Objects.requireNonNull(settings.transport.send(chunk, request), "the transport returned null");
        } catch (final Exception | Error failure) {
            // In the middle of a step, it would leave a write open for good.
            return CompletableFuture.failedFuture(failure);
        }
    }

    /** A request that met a missing field would throw in every poll, and never reach its timeout. */
    private static SegmentReply requireComplete(final SegmentReply reply) {
        Objects.requireNonNull(reply, "the transport's future completed with null");
        Objects.requireNonNull(reply.status(), "the reply's status is null");
        Objects.requireNonNull(reply.data(), "the reply's data is null; use an empty array");
        Objects.requireNonNull(reply.segments(), "the reply's segments are null; use an empty list");
        return reply;
    }

    int poll(final long nowNs) {
        runningNs += polledAtNs == null ? 0 : Math.clamp(nowNs - polledAtNs, 0, MAX_STEP_NS);
        polledAtNs = nowNs;
        int work = runDeferred();
        if (pending.isEmpty()) {
            return work;
        }
        // The callbacks of an overdue call may send further ones.
        final List<Call> overdue = new ArrayList<>(0);
        pending.removeIf(call -> hasEnded(call) || (isOverdue(call) && overdue.add(call)));
        for (final Call call : overdue) {
            onFailed(call);
            final long waitedMs = TimeUnit.NANOSECONDS.toMillis(runningNs - call.sentAtNs);
            abandon(call, new IOException("chunk " + call.chunk + " has not replied for " + waitedMs + " ms"));
            work++;
        }
        return work;
    }

    private int runDeferred() {
        int work = 0;
        for (Runnable task; (task = deferred.poll()) != null; work++) {
            task.run();
        }
        return work;
    }

    private boolean hasEnded(final Call call) {
        if (!call.result.isDone()) {
            return false;
        }
        if (call.result.isCompletedExceptionally()) {
            onFailed(call);
        } else {
            failedAtNs.remove(call.chunk);
        }
        return true;
    }

    /** A scrub's failure does not count: it may be slow by design, or meet a daemon that does not know the request. */
    private void onFailed(final Call call) {
        if (call.operation != Operation.VERIFY) {
            failedAtNs.put(call.chunk, Long.valueOf(runningNs));
        }
    }

    private boolean isOverdue(final Call call) {
        return runningNs - call.sentAtNs - call.extraNs >= settings.replyTimeoutNs;
    }

    private static void abandon(final Call call, final Exception cause) {
        call.result.completeExceptionally(cause);
        call.sent.cancel(true);
    }

    /** Fails the pending calls and all further ones. */
    void close(final Exception cause) {
        closeCause = cause;
        final List<Call> calls = List.copyOf(pending);
        pending.clear();
        calls.forEach(call -> abandon(call, cause));
        runDeferred();
    }
}
