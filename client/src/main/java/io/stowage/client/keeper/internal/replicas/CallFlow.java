package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.KeeperCounter;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.internal.basics.CounterValues;
import io.stowage.client.keeper.internal.daemon.Offers;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests through the application's transport, and fails those that get no reply in time. It bounds the bytes
 * that users' requests have in flight, so that a late reply points to the daemon, and not to a queue on the link.
 *
 * <p>The futures complete on any thread. Everything else runs on the keeper's.
 */
final class CallFlow {
    /** What a request counts for at least. A hard disk serves the 256 that then fit within a few seconds. */
    private static final long MIN_CALL_BYTES = 32 << 10;

    /** Enough for 10 Gb/s with 6 ms between a request and its reply. */
    private static final long DISK_BYTES = 8 << 20;

    private static final long TOTAL_BYTES = 32 << 20;

    /** Below this, a disk takes a request even if hung disks have used up the total. */
    private static final long OWN_DISK_BYTES = 1 << 20;

    private static final long SLOWEST_BYTES_PER_SECOND = 2 << 20;
    private static final long LISTING_NS = TimeUnit.MINUTES.toNanos(1);

    /** A request that is unanswered for this long may be waiting for a busy link. */
    private static final long SLOW_NS = TimeUnit.SECONDS.toNanos(1);

    /** How long a failure counts against a chunk, unless it replies to another request. */
    private static final long AVOIDED_NS = TimeUnit.SECONDS.toNanos(30);

    /** On whose behalf a request is sent. */
    enum Sender {
        USER,
        /** The keeper's own requests are either few and small, or have passed the {@link CopyWindows}. */
        KEEPER
    }

    private static final class Total {
        long bytes;
    }

    /** The users' reads or changes of one disk. They are apart, because a disk may hang only on changes. */
    private static final class Window {
        final Total total;
        final Queue<Call> waiting = new ArrayDeque<>();
        long bytes;

        Window(final Total total) {
            this.total = total;
        }

        boolean admits(final Call call) {
            return bytes < OWN_DISK_BYTES
                    || (bytes + call.cost() <= DISK_BYTES && total.bytes + call.cost() <= TOTAL_BYTES);
        }

        void add(final long cost) {
            bytes += cost;
            total.bytes += cost;
        }
    }

    private final class Disk {
        final Window reads = new Window(readTotal);
        final Window changes = new Window(changeTotal);
        int calls;
        long avoidedUntilNs;
        long failsChangesUntilNs;
        long answeredAtNs = -1;

        /** The last poll in which the scan of the pending calls has passed an answer of this disk. */
        long answeredInPoll;
    }

    private static final class Call {
        final Chunk chunk;
        final Disk disk;
        final @Nullable Window window;
        final SegmentRequest request;

        /** A future of our own, because the transport's may ignore a cancellation. */
        final CompletableFuture<SegmentReply> result = new CompletableFuture<>();

        @Nullable
        CompletableFuture<SegmentReply> sent;

        /** When it was sent, or else when it began to wait for that. */
        long sinceNs;

        /** The part of its wait that earlier requests explain. */
        long excusedNs;

        Call(final Chunk chunk, final Disk disk, final @Nullable Window window, final SegmentRequest request) {
            this.chunk = chunk;
            this.disk = disk;
            this.window = window;
            this.request = request;
        }

        /** Returns the bytes that cross this process's link. */
        long payload() {
            return request.operation() == Operation.READ ? request.length() : request.data().length;
        }

        long cost() {
            return Math.max(MIN_CALL_BYTES, payload());
        }
    }

    private final ReplicaSettings settings;
    private final CopyWindows copies;
    private final CounterValues counters;
    private final Total readTotal = new Total();
    private final Total changeTotal = new Total();
    private final Int2ObjectHashMap<Disk> disks = new Int2ObjectHashMap<>();

    /** In the order in which they were sent. */
    private final List<Call> pending = new ArrayList<>();

    private final Set<Window> backlogged = new LinkedHashSet<>();
    private @Nullable Exception closeCause;
    private long nowNs;
    private long polls;

    CallFlow(final ReplicaSettings settings, final CopyWindows copies, final CounterValues counters) {
        this.settings = settings;
        this.copies = copies;
        this.counters = counters;
    }

    boolean hasFailedRecently(final int chunk) {
        return nowNs < disk(chunk).avoidedUntilNs;
    }

    boolean failsChanges(final int chunk) {
        return nowNs < disk(chunk).failsChangesUntilNs;
    }

    boolean hasWaitingChanges(final int chunk) {
        return !backlogged.isEmpty() && !disk(chunk).changes.waiting.isEmpty();
    }

    boolean hasPendingCall(final int chunk) {
        return disk(chunk).calls > 0;
    }

    private Disk disk(final int chunk) {
        Disk disk = disks.get(chunk);
        if (disk == null) {
            disk = new Disk();
            disks.put(chunk, disk);
        }
        return disk;
    }

    CompletableFuture<SegmentReply> send(final Chunk chunk, final SegmentRequest request, final Sender sender) {
        if (closeCause != null) {
            return CompletableFuture.failedFuture(closeCause);
        }
        final Disk disk = disk(chunk.id());
        final Window ofUsers = request.operation() == Operation.READ ? disk.reads : disk.changes;
        final Call call = new Call(chunk, disk, sender == Sender.USER ? ofUsers : null, request);
        if (sender == Sender.KEEPER || (ofUsers.waiting.isEmpty() && ofUsers.admits(call))) {
            start(call);
        } else {
            call.sinceNs = nowNs;
            ofUsers.waiting.add(call);
            backlogged.add(ofUsers);
        }
        return call.result;
    }

    private void start(final Call call) {
        call.sinceNs = nowNs;
        call.disk.calls++;
        if (call.window != null) {
            call.window.add(call.cost());
        }
        final CompletableFuture<SegmentReply> sent = callTransport(call);
        call.sent = sent;
        pending.add(call);
        final Thread keeper = Thread.currentThread();
        final CompletableFuture<?> _ = sent.thenApply(CallFlow::requireComplete)
                .handle((reply, failure) -> deliver(call, reply, failure, keeper));
    }

    private static boolean deliver(
            final Call call, final SegmentReply reply, final @Nullable Throwable failure, final Thread keeper) {
        final boolean isFirst =
                failure == null ? call.result.complete(reply) : call.result.completeExceptionally(failure);
        if (!keeper.equals(Thread.currentThread())) {
            // That ends the pause of an idle strategy, which would otherwise add up to a millisecond to each request.
            LockSupport.unpark(keeper);
        }
        return isFirst;
    }

    private CompletableFuture<SegmentReply> callTransport(final Call call) {
        try {
            return Objects.requireNonNull(
                    settings.transport.send(call.chunk, call.request), "the transport returned null");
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

    int poll(final long runningNs) {
        nowNs = runningNs;
        polls++;
        if (pending.isEmpty() && backlogged.isEmpty()) {
            return 0;
        }
        pending.removeIf(this::hasEnded);
        final boolean isAnySlow =
                !pending.isEmpty() && nowNs - pending.getFirst().sinceNs >= Math.min(SLOW_NS, settings.replyTimeoutNs);
        return (isAnySlow ? failOverdue() : 0) + (backlogged.isEmpty() ? 0 : sendWaiting());
    }

    private boolean hasEnded(final Call call) {
        if (!call.result.isDone()) {
            // A daemon that works off earlier requests is busy, not hung.
            if (call.disk.answeredInPoll == polls) {
                call.excusedNs = Math.max(call.excusedNs, nowNs - call.sinceNs);
            }
            return false;
        }
        onEnded(call);
        return true;
    }

    private void onEnded(final Call call) {
        final Disk disk = call.disk;
        final boolean isUsersChange = disk.changes.equals(call.window);
        disk.calls--;
        if (call.window != null) {
            call.window.add(-call.cost());
        }
        if (!call.result.isCompletedExceptionally()) {
            disk.avoidedUntilNs = 0;
            disk.failsChangesUntilNs = isUsersChange ? 0 : disk.failsChangesUntilNs;
            disk.answeredAtNs = nowNs;
            disk.answeredInPoll = polls;
            if (call.window != null) {
                copies.onUserReply(call.chunk, nowNs - call.sinceNs);
            }
            return;
        }
        Objects.requireNonNull(call.sent).cancel(true);
        if (isToBlame(call.request)) {
            disk.avoidedUntilNs = nowNs + AVOIDED_NS;
            disk.failsChangesUntilNs = isUsersChange ? nowNs + AVOIDED_NS : disk.failsChangesUntilNs;
        }
    }

    /** A scrub may be slow by design, a copy may wait for its source, and a daemon need not know either. */
    private static boolean isToBlame(final SegmentRequest request) {
        return request.operation() != Operation.VERIFY
                && request.operation() != Operation.COPY
                && !Offers.isQuestion(request);
    }

    private int failOverdue() {
        long slowBytes = 0;
        for (final Call call : pending) {
            slowBytes += nowNs - call.sinceNs >= SLOW_NS ? call.payload() : 0;
        }
        // The callbacks of an overdue call may send further ones.
        final List<Call> overdue = new ArrayList<>(0);
        for (final Call call : pending) {
            if (nowNs - call.sinceNs >= SLOW_NS) {
                call.excusedNs = Math.max(call.excusedNs, transferNs(slowBytes - call.payload()));
            }
            if (isOverdue(call)) {
                overdue.add(call);
            }
        }
        overdue.forEach(this::fail);
        pending.removeIf(this::hasEnded);
        return overdue.size();
    }

    private boolean isOverdue(final Call call) {
        final SegmentRequest request = call.request;
        final long ownNs = request.operation() == Operation.LIST
                ? LISTING_NS
                : transferNs(Math.max(request.length(), request.data().length));
        // The bound leaves a write the time to go on without a disk that is too slow.
        final long excusedNs = Math.min(call.excusedNs, settings.timeoutNs / 4);
        return nowNs - call.sinceNs - ownNs - excusedNs >= settings.replyTimeoutNs;
    }

    private static long transferNs(final long bytes) {
        return TimeUnit.SECONDS.toNanos(bytes / SLOWEST_BYTES_PER_SECOND);
    }

    private void fail(final Call call) {
        final long waitedMs = TimeUnit.NANOSECONDS.toMillis(nowNs - call.sinceNs);
        final IOException cause =
                new IOException("chunk " + call.chunk.id() + " has not replied for " + waitedMs + " ms");
        counters.increment(KeeperCounter.TIMEOUTS);
        call.result.completeExceptionally(cause);
        // Otherwise a hung disk would cost each window of requests another timeout.
        if (call.window != null && call.disk.answeredAtNs <= call.sinceNs) {
            failWaiting(call.window, cause);
        }
    }

    private static void failWaiting(final Window window, final Exception cause) {
        final List<Call> calls = List.copyOf(window.waiting);
        window.waiting.clear();
        calls.forEach(call -> call.result.completeExceptionally(cause));
    }

    private int sendWaiting() {
        int work = 0;
        for (final Window window : List.copyOf(backlogged)) {
            for (Call call; (call = window.waiting.peek()) != null && advance(window, call); ) {
                work++;
            }
        }
        backlogged.removeIf(window -> window.waiting.isEmpty());
        return work;
    }

    /** Returns false if the first waiting call must go on waiting. */
    private boolean advance(final Window window, final Call call) {
        final boolean isLate = nowNs - call.sinceNs >= settings.timeoutNs / 2;
        if (!isLate && !call.result.isDone() && !window.admits(call)) {
            return false;
        }
        window.waiting.remove();
        if (isLate) {
            counters.increment(KeeperCounter.TIMEOUTS);
            call.result.completeExceptionally(
                    new IOException("chunk " + call.chunk.id() + " cannot keep up with its requests"));
        } else if (!call.result.isDone()) {
            start(call);
        }
        return true;
    }

    /** Fails the unanswered calls and all further ones. */
    void close(final Exception cause) {
        closeCause = cause;
        backlogged.forEach(window -> failWaiting(window, cause));
        pending.forEach(call -> call.result.completeExceptionally(cause));
        pending.removeIf(this::hasEnded);
    }
}
