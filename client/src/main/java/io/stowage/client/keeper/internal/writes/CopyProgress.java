package io.stowage.client.keeper.internal.writes;

import io.stowage.client.keeper.BlockCopier;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.SegmentStorage;
import io.stowage.client.keeper.internal.basics.ApiFactory;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.calls.CallFailures;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cluster.Lease;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.table.TableChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one copy or conversion. If the application supplies a {@link BlockCopier}, this class runs its steps
 * and admits writes between them. Otherwise it admits no write.
 *
 * <p>{@link #inBlocks} and {@link #isCancelled} may be called on any thread, and the rest only on the keeper's.
 */
@SuppressWarnings("doclint:missing")
public final class CopyProgress implements ApiFactory.CopyControl {
    /** How long a step, or a cancelled copy, may take before it stops delaying the copies of other extents. */
    private static final long STALLED_NS = TimeUnit.SECONDS.toNanos(30);

    private enum Phase {
        NEW,
        CREATING,
        COPYING,
        SEALING,
        SEALED
    }

    private record Plan(BlockCopier copier, DirtyBlocks blocks) {}

    private record Step<T>(CompletableFuture<T> future, Consumer<T> onDone) {
        void finish() {
            onDone.accept(future.join());
        }
    }

    private final Extent extent;
    private final long extentBytes;
    private final List<Chunk> sources;
    private final List<Chunk> destinations;
    private final boolean adoptsSourceGeneration;
    private final AtomicReference<@Nullable Plan> plan = new AtomicReference<>();
    private final CompletableFuture<Long> result = new CompletableFuture<>();
    private final List<Step<?>> running = new ArrayList<>();
    private volatile Phase phase = Phase.NEW;
    private volatile boolean isCancelled;
    private volatile boolean beganDuringWrite;
    private volatile Runnable waker = () -> {};
    private @Nullable CopySteps steps;
    private @Nullable TableChange flush;
    private @Nullable Long flushDueAtNs;
    private @Nullable Throwable failure;
    private @Nullable Long progressedAtNs;
    private @Nullable Long failedAtNs;
    private long polledAtNs;

    /** The table's generation when the last write was closed, or when the copy began. */
    private long writtenGeneration;

    /**
     * The highest generation read from the sources since the last write. A write can lower theirs, because a restart
     * may have left the table behind them.
     */
    private long sourceGeneration;

    /** The lowest generation at which a block was read. */
    private long oldestBlockGeneration = Long.MAX_VALUE;

    /**
     * Creates the state of a copy that has not begun.
     *
     * @param sources the chunks that are read; none if no data moves.
     * @param adoptsSourceGeneration whether the destination gets the sources' generation if that is above the table's.
     *     Otherwise the copy fails in that case.
     */
    public CopyProgress(
            final Extent extent,
            final List<Chunk> sources,
            final List<Chunk> destinations,
            final boolean adoptsSourceGeneration) {
        this.extent = extent;
        this.sources = sources;
        this.destinations = destinations;
        this.adoptsSourceGeneration = adoptsSourceGeneration;
        extentBytes = extent.kind().segmentBytes() * extent.kind().needed();
        writtenGeneration = extent.generation();
    }

    public long extentId() {
        return extent.id();
    }

    @Override
    public boolean isCancelled() {
        return isCancelled;
    }

    @Override
    public void cancel() {
        isCancelled = true;
        waker.run();
    }

    @Override
    public CompletableFuture<Long> inBlocks(final int blockBytes, final BlockCopier copier) {
        final int unitBytes = copier instanceof RangeCopier ? SegmentStorage.BLOCK_BYTES : blockBytes;
        final Plan given =
                new Plan(Objects.requireNonNull(copier), new DirtyBlocks(extentBytes, blockBytes, unitBytes));
        if (!plan.compareAndSet(null, given)) {
            throw new IllegalStateException("inBlocks was already called for this copy");
        }
        waker.run();
        return result.copy();
    }

    /** Returns the application's result, or a failure if it claims success for a copy that may lack a write. */
    public CompletableFuture<Long> verify(final CompletableFuture<Long> claimed) {
        return claimed.thenApply(generation -> {
            if (plan.get() != null && phase != Phase.SEALED) {
                throw new IllegalStateException("the copy is incomplete; return the future of inBlocks");
            }
            if (plan.get() == null && beganDuringWrite && !sources.isEmpty()) {
                throw new IllegalStateException("a write was open when the copy began; copy with inBlocks");
            }
            return generation;
        });
    }

    /** Returns whether the application has written during a copy without steps, so that the keeper cannot pause it. */
    public boolean mirrorsWrites(final Extent now) {
        return plan.get() == null && now.generation() != extent.generation();
    }

    /** Sets who calls the copier. Must precede the call that shows this copy to the application. */
    public void setSteps(final CopySteps guarded) {
        steps = guarded;
    }

    private CopySteps steps() {
        return Objects.requireNonNull(steps);
    }

    /**
     * Begins the copy.
     *
     * @param wake asks for a poll. It may be called on any thread.
     */
    void onStarted(final boolean isWriteOpen, final Runnable wake) {
        waker = wake;
        beganDuringWrite = isWriteOpen;
    }

    void onEnded() {
        if (plan.get() != null && !result.isDone()) {
            result.cancel(false);
        }
    }

    boolean admitWrite(final TableAccess table, final boolean isWriteOpen) {
        final Plan current = plan.get();
        if (current == null || phase == Phase.SEALED) {
            return false;
        }
        check(table, isWriteOpen);
        // A failed copy is never saved.
        return failure != null || current.blocks.admitsWrites();
    }

    void onWritten(final TableAccess table, final long offset, final long length) {
        final Extent now = check(table, true);
        if (now != null && now.generation() != writtenGeneration) {
            writtenGeneration = now.generation();
            sourceGeneration = 0;
        }
        final Plan current = plan.get();
        if (offset + length > extentBytes) {
            fail("a write ends at byte " + (offset + length) + " of an extent of " + extentBytes + " bytes");
        } else if (current != null) {
            current.blocks.onWritten(offset, length);
        }
    }

    /** Returns whether the destinations are known to be new segments with generation 0. */
    public boolean isUnsealed() {
        return phase == Phase.COPYING;
    }

    public boolean hasFailedToCreate() {
        return phase == Phase.CREATING
                && failure != null
                && !isCancelled
                && !(failure instanceof PermitExpiredException);
    }

    public long idleNs() {
        return progressedAtNs == null ? 0 : polledAtNs - progressedAtNs;
    }

    /** Returns whether the copy seems to hang. Without steps, that cannot be told from a slow copy until much later. */
    public boolean isStalled() {
        return sinceFailureNs() >= STALLED_NS || idleNs() >= patienceNs();
    }

    /** Returns whether the copy was cancelled or has failed long ago, but a call has still not returned. */
    public boolean isAbandoned() {
        return sinceFailureNs() >= patienceNs();
    }

    private long sinceFailureNs() {
        return failedAtNs == null ? 0 : polledAtNs - failedAtNs;
    }

    private long patienceNs() {
        return plan.get() == null ? CallFailures.HUNG_NS : STALLED_NS;
    }

    /** Returns the chunks for which the running calls may be waiting. */
    public List<Integer> awaitedChunks() {
        final int read = phase == Phase.CREATING || phase == Phase.SEALING
                ? 0
                : extent.kind().needed();
        return Stream.concat(sources.stream().limit(read), destinations.stream())
                .map(Chunk::id)
                .distinct()
                .toList();
    }

    /** Returns whether a block copy waits for something that does not wake it, such as a flush or the lease. */
    boolean needsPoll() {
        return plan.get() != null && running.isEmpty() && !result.isDone();
    }

    int poll(final TableAccess table, final Lease lease, final boolean isWriteOpen, final long nowNs) {
        final Plan current = plan.get();
        final int finished = finishSteps();
        polledAtNs = nowNs;
        if (progressedAtNs == null || finished > 0 || (current != null && running.isEmpty())) {
            progressedAtNs = nowNs;
        }
        if (failedAtNs == null && (isCancelled || failure != null)) {
            failedAtNs = nowNs;
        }
        if (current == null || result.isDone()) {
            return finished;
        }
        if (lease.isExpired() || idleNs() >= CallFailures.HUNG_NS) {
            cancel();
        }
        final int stillRunning = running.size();
        final Extent now = check(table, isWriteOpen);
        if (now != null && lease.isHeld()) {
            startSteps(current, table, now, isWriteOpen);
        }
        // Otherwise a step of this attempt could overwrite the next one's data.
        if (failure != null && running.isEmpty()) {
            result.completeExceptionally(failure);
        }
        return finished + running.size() - stillRunning;
    }

    /** Returns the extent as the table has it now, or null if the copy has failed or can no longer succeed. */
    private @Nullable Extent check(final TableAccess table, final boolean isWriteOpen) {
        if (failure != null) {
            return null;
        }
        try {
            final Extent now = table.extent(extent.id());
            if (now == null || isCancelled || table.isReadOnly()) {
                fail("the copy was cancelled");
            } else if (!sources.stream().allMatch(source -> Extents.isCurrentOn(now, source.id()))) {
                fail("a source became stale");
            } else if (!isWriteOpen && now.generation() != writtenGeneration) {
                fail("the generation changed while no write was open; write between tryWrite and close");
            } else {
                return now;
            }
        } catch (final TableUnavailableException unavailable) {
            failWithCauseOf(unavailable);
        }
        return null;
    }

    private void startSteps(final Plan current, final TableAccess table, final Extent now, final boolean isWriteOpen) {
        if (phase == Phase.NEW) {
            phase = Phase.CREATING;
            start(() -> steps().create(current.copier, now).thenApply(ignored -> Phase.COPYING), next -> phase = next);
        } else if (phase == Phase.COPYING) {
            for (DirtyBlocks.Range range; (range = current.blocks.take()) != null; ) {
                copyBlock(current, range, now);
            }
            if (current.blocks.isClean() && !isWriteOpen) {
                seal(current.copier, table, now);
            }
        }
    }

    private void copyBlock(final Plan current, final DirtyBlocks.Range range, final Extent now) {
        final long minGeneration = now.generation();
        final int length = (int) (range.to() - range.from());
        start(() -> steps().copyBlock(current.copier, now, range.from(), length), generation -> {
            if (generation < minGeneration) {
                fail("a source has generation " + generation + ", but the table had " + minGeneration);
            }
            if (minGeneration >= writtenGeneration) {
                sourceGeneration = Math.max(sourceGeneration, generation);
            }
            oldestBlockGeneration = Math.min(oldestBlockGeneration, generation);
            current.blocks.onCopied(range.block());
        });
    }

    private void seal(final BlockCopier copier, final TableAccess table, final Extent now) {
        if (!adoptsSourceGeneration && sourceGeneration > now.generation()) {
            // Sealing it with the table's generation would hide that it differs from its siblings.
            fail("a shard has generation " + sourceGeneration + ", but the table has " + now.generation());
            return;
        }
        if (sourceGeneration > Math.max(now.generation(), oldestBlockGeneration)) {
            // A write that had timed out may have reached the source after its block was read.
            fail("an unfinished write has given a source generation " + sourceGeneration + " during the copy");
            return;
        }
        if (!isFlushed(table, now)) {
            return;
        }
        phase = Phase.SEALING;
        final long generation = Math.max(now.generation(), sourceGeneration);
        start(() -> steps().seal(copier, now, generation).thenApply(ignored -> generation), stored -> {
            // After a failure, writes were admitted again.
            if (failure == null) {
                phase = Phase.SEALED;
                result.complete(stored);
            }
        });
    }

    /**
     * Makes the generation durable, which may be in memory only. After a crash, segments newer than the table would not
     * be deleted. It also tests the table, while the copy can still fail and thereby let the waiting writes continue.
     */
    private boolean isFlushed(final TableAccess table, final Extent now) {
        if (flushDueAtNs == null) {
            flushDueAtNs = polledAtNs + TableAccess.UNRESPONSIVE_NS;
        }
        // The flush has its own deadline, because the table may be answering other calls meanwhile.
        if (table.isUnresponsive() || polledAtNs - flushDueAtNs >= 0) {
            fail(TableUnavailableException.BUSY);
            return false;
        }
        if (flush == null && !table.hasOpenChange(now.id())) {
            flush = table.saveAgain(now);
        }
        if (flush != null && flush.isNotStored()) {
            failure = flush.failure();
        }
        return flush != null && flush.isStored();
    }

    private <T> void start(final Supplier<CompletableFuture<T>> call, final Consumer<T> onDone) {
        final CompletableFuture<T> step = CompletableFuture.completedFuture(call)
                .thenCompose(Supplier::get)
                .thenApply(value -> Objects.requireNonNull(value, "the future completed with null"));
        running.add(new Step<>(step, onDone));
        final CompletableFuture<?> _ = step.whenComplete((value, error) -> waker.run());
    }

    private int finishSteps() {
        final int before = running.size();
        for (int i = before - 1; i >= 0; i--) {
            if (running.get(i).future.isDone()) {
                try {
                    running.remove(i).finish();
                } catch (final CompletionException failed) {
                    failWithCauseOf(failed);
                }
            }
        }
        return before - running.size();
    }

    private void fail(final String reason) {
        if (failure == null) {
            failure = new IllegalStateException(reason);
        }
    }

    private void failWithCauseOf(final RuntimeException wrapper) {
        if (failure == null) {
            failure = Objects.requireNonNullElse(wrapper.getCause(), wrapper);
        }
    }
}
