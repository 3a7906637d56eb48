package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.SegmentStorage;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Creates the segments of unwritten thick extents in the background, because only a segment holds space on a disk.
 *
 * <p>Until then, thin writes must not take that space. The server leaves 5 % of a chunk free when it grants a segment. So
 * thin writes may use a share of the chunk in each <i>round</i>, which lasts until the extents that were waiting at its
 * start are created. An extent waits through at most two rounds.
 */
final class ThickSpace {
    static final String AWAITED = "a thick extent must get its space on the same disk first";

    private static final int ROUNDS_PER_CHUNK = 200;
    private static final int MAX_CREATIONS = 4;
    private static final int LOOKUPS_PER_POLL = 256;
    private static final long RETRY_NS = TimeUnit.MINUTES.toNanos(1);

    /** The waiting extents are numbered in the order of their arrival. */
    private record Waiting(long number, long id) {}

    private record Creation(Waiting waiting, Extent extent, CompletableFuture<?> result) {}

    private record Retry(long id, long dueAtNs) {}

    private static final class Disk {
        long lastNumber;
        long roundEndsAt;
        long thinBytes;
    }

    private final ReplicaAccess access;
    private final Queue<Waiting> queue = new ArrayDeque<>();
    private final List<Creation> creations = new ArrayList<>();
    private final Queue<Retry> retries = new ArrayDeque<>();
    private final Queue<Long> changed = new ArrayDeque<>();
    private final Int2ObjectHashMap<Disk> disks = new Int2ObjectHashMap<>();
    private long lastNumber;

    ThickSpace(final ReplicaAccess access) {
        this.access = access;
    }

    /** Notes an extent of the table, when it is loaded. */
    void onExtent(final @Nullable Extent extent) {
        if (extent != null && needsCreation(extent)) {
            queue.add(new Waiting(++lastNumber, extent.id()));
            extent.currentChunks()
                    .forEach(chunk -> disks.computeIfAbsent(chunk, _ -> new Disk()).lastNumber = lastNumber);
        }
    }

    /** Notes an extent that is new, or whose layout has changed. */
    void onChanged(final long id) {
        changed.add(id);
    }

    private static boolean needsCreation(final Extent extent) {
        return extent.generation() == 0 && extent.kind().dataShards() == 0 && DaemonCalls.isThick(extent.kind());
    }

    /** Returns whether a write may be sent. */
    boolean admits(final Extent extent, final int bytes) {
        if (disks.isEmpty() || bytes == 0 || DaemonCalls.isThick(extent.kind())) {
            return true;
        }
        final long firstOpen = firstOpenNumber();
        for (final int chunk : extent.currentChunks()) {
            final Disk disk = disks.get(chunk);
            if (disk == null || disk.lastNumber < firstOpen) {
                continue;
            }
            if (disk.roundEndsAt < firstOpen) {
                disk.roundEndsAt = disk.lastNumber;
                disk.thinBytes = 0;
            }
            if (disk.thinBytes + growthOf(bytes)
                    > access.capacityOf(chunk, extent.kind().tier()) / ROUNDS_PER_CHUNK) {
                return false;
            }
        }
        return true;
    }

    void charge(final Extent extent, final int bytes) {
        if (!disks.isEmpty() && !DaemonCalls.isThick(extent.kind())) {
            for (final int chunk : extent.currentChunks()) {
                final Disk disk = disks.get(chunk);
                if (disk != null) {
                    disk.thinBytes += growthOf(bytes);
                }
            }
        }
    }

    /** The keeper does not know which blocks exist, so every write counts as new data. */
    private static long growthOf(final int bytes) {
        return bytes + 2L * SegmentStorage.BLOCK_BYTES;
    }

    private long firstOpenNumber() {
        if (!creations.isEmpty()) {
            return creations.getFirst().waiting.number;
        }
        return queue.isEmpty() ? lastNumber + 1 : queue.element().number;
    }

    /** Starts the creations that are due. {@code create} returns the future of a write to an extent. */
    int poll(final LongFunction<CompletableFuture<?>> create) {
        if (queue.isEmpty() && creations.isEmpty() && changed.isEmpty() && retries.isEmpty()) {
            return 0;
        }
        creations.removeIf(creation -> creation.result.isDone() && onEnded(creation));
        try {
            lookUpChanged();
            return access.isActive() ? startCreations(create) : 0;
        } catch (final TableUnavailableException ignored) {
            return 0;
        } finally {
            if (queue.isEmpty() && creations.isEmpty()) {
                disks.clear();
            }
        }
    }

    private void lookUpChanged() {
        while (!retries.isEmpty() && retries.element().dueAtNs <= access.runningNs()) {
            changed.add(retries.remove().id);
        }
        for (; !changed.isEmpty(); changed.remove()) {
            onExtent(access.extentToRead(changed.element()));
        }
    }

    private int startCreations(final LongFunction<CompletableFuture<?>> create) {
        int work = 0;
        for (; work < LOOKUPS_PER_POLL && !queue.isEmpty() && creations.size() < MAX_CREATIONS; work++) {
            final Extent extent = access.extentToRead(queue.element().id);
            final Waiting waiting = queue.remove();
            if (extent == null || !needsCreation(extent)) {
                continue;
            }
            if (access.countAlive(extent.currentChunks()) < access.quorumOf(extent)) {
                retries.add(new Retry(waiting.id, access.runningNs() + RETRY_NS));
            } else {
                creations.add(new Creation(waiting, extent, create.apply(waiting.id)));
            }
        }
        return work;
    }

    /** A creation that keeps failing must not stop the thin writes to its disks, so they get a new share. */
    private boolean onEnded(final Creation creation) {
        if (creation.result.isCompletedExceptionally()) {
            retries.add(new Retry(creation.waiting.id, access.runningNs() + RETRY_NS));
            creation.extent
                    .currentChunks()
                    .forEach(chunk -> disks.computeIfAbsent(chunk, _ -> new Disk()).thinBytes = 0);
        }
        return true;
    }
}
