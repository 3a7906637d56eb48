package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.KeeperCounter;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A call of the application, from its submission until it no longer holds up others. Its future is <i>answered</i> when
 * it ends, or earlier if it times out or is cancelled.
 */
abstract class Request<T extends @Nullable Object> {
    private static final long MIN_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_DELAY_NS = TimeUnit.SECONDS.toNanos(1);

    /** The request's place among those of its extent. */
    private enum Stage {
        QUEUED,
        RUNNING,
        ENDED
    }

    final long id;
    final long offset;
    final long length;
    final CompletableFuture<T> future = new CompletableFuture<>();
    final ReplicaAccess access;

    private final long submittedAtNs;
    private Stage stage = Stage.QUEUED;
    private String obstacle = "an earlier request to the extent has not ended";
    private @Nullable String lastFailure;
    private @Nullable Runnable completion;
    private boolean isAnswered;
    private long delayNs;
    private long notBeforeNs;

    Request(final ReplicaAccess access, final long id, final long offset, final long length) {
        if (offset < 0 || length < 0 || offset + length < 0) {
            throw new IllegalArgumentException("cannot " + verb() + " " + length + " bytes at offset " + offset);
        }
        this.access = access;
        this.id = id;
        this.offset = offset;
        this.length = length;
        submittedAtNs = access.runningNs();
    }

    abstract boolean isWrite();

    /** Returns the memory that the request's data needs. */
    abstract long bytes();

    /** Takes the next step if it can, and returns whether it has. */
    abstract boolean step(Lane lane);

    /** Returns whether the request must go on although nobody waits for its result. */
    abstract boolean mustFinish();

    /** Releases what the request holds. It may be called in any state. */
    abstract void release();

    /** Returns whether this is a write whose last attempt began with too few working disks. */
    boolean isStuck() {
        return false;
    }

    /** Returns where the range of the application's call ends. */
    long callEnd() {
        return offset + length;
    }

    private String verb() {
        return isWrite() ? "write" : "read";
    }

    final boolean mustWaitFor(final Request<?> earlier) {
        final boolean overlaps = offset < earlier.offset + earlier.length && earlier.offset < offset + length;
        return (isWrite() && earlier.isWrite()) || (overlaps && (isWrite() || earlier.isWrite()));
    }

    final boolean isQueued() {
        return stage == Stage.QUEUED;
    }

    final boolean hasEnded() {
        return stage == Stage.ENDED;
    }

    final void start() {
        stage = Stage.RUNNING;
    }

    /** Returns the amount of work done. */
    final int poll(final Lane lane) {
        int work = 0;
        while (stage == Stage.RUNNING && access.runningNs() >= notBeforeNs && tryStep(lane)) {
            work++;
        }
        if (!isAnswered() && access.runningNs() - submittedAtNs >= access.timeoutNs()) {
            final long waitedMs = TimeUnit.NANOSECONDS.toMillis(access.runningNs() - submittedAtNs);
            answerWith(failure("it has timed out after " + waitedMs + " ms; " + describeDelay()));
        }
        if (isAnswered() && !hasEnded() && !mustFinish()) {
            end();
        }
        return work;
    }

    /** A timeout may come in the middle of an attempt. The previous attempt then knows the cause. */
    private String describeDelay() {
        return lastFailure == null || lastFailure.equals(obstacle)
                ? obstacle
                : obstacle + "; before that, " + lastFailure;
    }

    private boolean tryStep(final Lane lane) {
        if (isAnswered() && !mustFinish()) {
            return false;
        }
        try {
            return step(lane);
        } catch (final TableUnavailableException ignored) {
            return retry(TableUnavailableException.REASON);
        }
    }

    /** Notes what the request waits for, for the message of a timeout. Returns false, as the result of a step. */
    final boolean waitFor(final String reason) {
        obstacle = reason;
        return false;
    }

    /** Ends this attempt. The next one begins after a delay that grows. Returns true, as the result of a step. */
    final boolean retry(final String reason) {
        release();
        access.count(KeeperCounter.RETRIES);
        obstacle = reason;
        lastFailure = reason;
        delayNs = Math.clamp(2 * delayNs, MIN_DELAY_NS, MAX_DELAY_NS);
        notBeforeNs = access.runningNs() + delayNs;
        return true;
    }

    /** Returns why this request cannot be made to an extent, or null if it can. */
    final @Nullable Exception refusal(final Extent extent, final boolean needsShards) {
        if ((extent.kind().dataShards() > 0) != needsShards) {
            return new UnsupportedOperationException(message(
                    needsShards
                            ? "it is replicated; use Replicas.write"
                            : "it is erasure-coded, and Replicas reads and writes only replicated extents"));
        }
        if (isWrite() && !Generations.canExceed(extent.generation())) {
            return failure("its generation " + extent.generation() + " is too high for a further write");
        }
        final long extentBytes = extent.kind().segmentBytes() * extent.kind().needed();
        return callEnd() <= extentBytes
                ? null
                : new IllegalArgumentException(message("the range ends at byte " + callEnd() + " of " + extentBytes));
    }

    final IOException failure(final String reason) {
        return new IOException(message(reason));
    }

    final String message(final String reason) {
        return "cannot " + verb() + " extent " + id + ": " + reason;
    }

    final boolean isAnswered() {
        return isAnswered || future.isDone();
    }

    final void answer(final Runnable completes) {
        if (!isAnswered) {
            isAnswered = true;
            completion = completes;
        }
    }

    final void answerWith(final Exception failure) {
        answer(() -> future.completeExceptionally(failure));
    }

    /** Returns the action that completes the future, once. It runs last in a poll, because callbacks may call back in. */
    final @Nullable Runnable takeCompletion() {
        final Runnable taken = completion;
        completion = null;
        return taken;
    }

    /** Ends the request with a result. Returns true, as the result of a step. */
    final boolean succeed(final T result) {
        answer(() -> future.complete(result));
        return end();
    }

    /** Ends the request with a failure. Returns true, as the result of a step. */
    final boolean fail(final Exception failure) {
        answerWith(failure);
        return end();
    }

    final boolean end() {
        release();
        stage = Stage.ENDED;
        onEnded();
        return true;
    }

    void onEnded() {}

    /** Called when the deletion of the extent begins. */
    void onDeleting() {}
}
