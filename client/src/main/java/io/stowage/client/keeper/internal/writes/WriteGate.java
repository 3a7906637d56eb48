package io.stowage.client.keeper.internal.writes;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.ExtentWrite;
import io.stowage.client.keeper.internal.basics.ApiFactory;
import io.stowage.client.keeper.internal.cluster.Lease;
import io.stowage.client.keeper.internal.listing.SegmentGenerations;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.trust.Fencing;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.agrona.collections.Long2LongCounterMap;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates the application's writes with the running copies and conversions. An extent has at most one of those, from
 * the call to the application until the result is saved or discarded.
 */
@SuppressWarnings("doclint:missing")
public final class WriteGate implements ApiFactory.WriteListener {
    private final TableAccess table;
    private final Lease lease;
    private final Fencing fencing;
    private final SegmentGenerations generations;
    private final Long2LongCounterMap openWrites = new Long2LongCounterMap(0);
    private final Map<Long, CopyProgress> copies = new LinkedHashMap<>();
    private final CopyTurns<CopyProgress> turns = new CopyTurns<>();

    private @Nullable StowageException stopCause;

    public WriteGate(
            final TableAccess table, final Lease lease, final Fencing fencing, final SegmentGenerations generations) {
        this.table = table;
        this.lease = lease;
        this.fencing = fencing;
        this.generations = generations;
    }

    /** Fails all further writes: one that waits might wait forever, and another keeper's copies would miss the rest. */
    public void stop(final StowageException cause) {
        stopCause = cause;
    }

    public void onCopyStarted(final long extent, final CopyProgress copy) {
        copies.put(extent, copy);
        turns.add(copy);
        copy.onStarted(openWrites.containsKey(extent), () -> turns.wake(copy));
    }

    public void onCopyEnded(final long extent) {
        final CopyProgress copy = Objects.requireNonNull(copies.remove(extent));
        turns.remove(copy);
        copy.onEnded();
    }

    public Collection<CopyProgress> copies() {
        return copies.values();
    }

    public boolean isWriting(final long extent) {
        return openWrites.containsKey(extent);
    }

    /** Returns whether a copy or conversion of the extent is running, or the outcome of its last change is not known. */
    public boolean isCopying(final long extent) {
        return copies.containsKey(extent) || table.isChanging(extent);
    }

    /** Returns whether a write that does not use {@link #tryWrite} must wait. */
    public boolean holdsUndeclaredWrites(final long extent) {
        return copies.containsKey(extent) || table.holdsWrites(extent);
    }

    public @Nullable ExtentWrite tryWrite(final long extent, final long offset, final long length) {
        if (offset < 0 || length < 0 || offset + length < 0) {
            throw new IllegalArgumentException("cannot write " + length + " bytes at offset " + offset);
        }
        if (stopCause != null) {
            throw new StowageException(
                    "cannot write extent " + extent + ": " + stopCause.getMessage(),
                    stopCause.result(),
                    stopCause.reason());
        }
        final CopyProgress copy = copyOf(extent);
        // An empty write precedes the read of an unwritten extent, which need not wait for its allocation.
        if (!lease.admitsWrites()
                || !fencing.isReady()
                || (table.holdsWrites(extent) && !(length == 0 && table.isInserting(extent)))
                || (copy != null && !copy.admitWrite(table, openWrites.containsKey(extent)))) {
            return null;
        }
        generations.onWrite(extent);
        openWrites.incrementAndGet(extent);
        return ApiFactory.INSTANCE.write(this, extent, offset, length, fencing.next());
    }

    @Override
    public void onClosed(final long extent, final long offset, final long length) {
        openWrites.decrementAndGet(extent);
        final CopyProgress copy = copyOf(extent);
        if (copy != null) {
            copy.onWritten(table, offset, length);
            turns.wake(copy);
        }
    }

    private @Nullable CopyProgress copyOf(final long extent) {
        return copies.isEmpty() ? null : copies.get(extent);
    }

    public int poll(final long nowNs) {
        int work = 0;
        // A step may call the keeper, and thereby end another copy.
        for (final CopyProgress copy : turns.next(nowNs)) {
            work += copy.poll(table, lease, isWriting(copy.extentId()), nowNs);
            if (copy.needsPoll()) {
                turns.wake(copy);
            }
        }
        return work;
    }
}
