package io.stowage.sim.store;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * In-memory disks with random latency: each call takes effect after a delay, and completes after another. A segment's
 * data is represented by its generation number.
 */
public class MemoryDisks implements Disks {
    /** Identifies a segment's file by its extent and the chunk ID under which it was written. */
    public record Name(long extent, int chunk) {}

    /** The state of one disk and its storage daemon, which tests change directly. */
    public static final class Disk {
        public final Map<Name, Long> files = new HashMap<>();

        /** The generation of each segment file in the PERFORMANCE tier. */
        public final Map<Name, Long> fastFiles = new HashMap<>();

        public int chunk;
        public long incarnation = 1;
        public boolean isUp = true;
        public boolean refusesWrites;
        public boolean refusesReads;
        public boolean reportsFailure;
        public long bytes = 200L << 20;

        /** Whether the daemon acknowledges the segments of copies and conversions without storing them. */
        public boolean dropsCopies;

        /** Whether the daemon acknowledges deletions without carrying them out. */
        public boolean dropsDeletions;

        public int droppedCopies;
        public int droppedDeletions;
        public boolean ignoresListings;

        /** The size of the PERFORMANCE tier, or 0 if the disk has none. */
        public long fastBytes;

        /** Thin bytes that the daemon reports in addition to those of its segments. */
        public long thinDriftBytes;

        public Map<Name, Long> files(final Tier tier) {
            return tier == Tier.PERFORMANCE ? fastFiles : files;
        }

        public long generation(final Extent extent) {
            return files(extent.kind().tier()).getOrDefault(new Name(extent.id(), chunk), 0L);
        }

        public void put(final long extent, final long generation) {
            put(Tier.CAPACITY, extent, generation);
        }

        public void put(final Tier tier, final long extent, final long generation) {
            files(tier).put(new Name(extent, chunk), generation);
        }
    }

    private record Step(long atMs, Runnable action) {}

    /** All disks, by port. */
    public final Map<Integer, Disk> all = new TreeMap<>();

    public final List<Copy> copies = new ArrayList<>();
    public int deletions;
    public int listings;
    public int maxDelayMs = 300;

    /** An extra delay before deletions take effect and before copies complete. */
    public int extraDelayMs;

    /** Whether {@link Disk#dropsCopies} also applies to a copy that includes a write made after it began. */
    public boolean dropsCopiesWithLaterWrites = true;

    private final Random random;
    private final List<Step> steps = new ArrayList<>();
    private long nowMs;

    public MemoryDisks(final Random random) {
        this.random = random;
    }

    public Disk of(final int chunk) {
        return all.values().stream()
                .filter(disk -> disk.chunk == chunk)
                .findAny()
                .orElseThrow();
    }

    public void run(final long timeMs) {
        nowMs = timeMs;
        if (steps.isEmpty()) {
            return;
        }
        final List<Step> due = steps.stream().filter(step -> step.atMs <= nowMs).toList();
        steps.removeIf(step -> step.atMs <= nowMs);
        due.forEach(step -> step.action.run());
    }

    /** Discards all pending calls, as when the calling process is killed. */
    public void forgetCalls() {
        steps.clear();
    }

    @Override
    public CompletableFuture<Long> copy(final Copy copy) {
        copies.add(copy);
        final Extent extent = copy.extent();
        return read(copy.sources(), extent)
                .thenCompose(
                        generation -> write(copy.destination(), extent.kind().tier(), extent, generation))
                .thenCompose(generation -> pause(extraDelayMs).thenApply(_ -> generation));
    }

    @Override
    public CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
        return list(chunk, Tier.CAPACITY);
    }

    public CompletableFuture<List<StoredSegment>> list(final Chunk chunk, final Tier tier) {
        listings++;
        final Disk disk = all.get(chunk.port());
        if (disk != null && disk.ignoresListings) {
            return new CompletableFuture<>();
        }
        return later(() -> reach(chunk).files(tier).entrySet().stream()
                .map(file -> new StoredSegment(file.getKey().extent, file.getKey().chunk, file.getValue()))
                .toList());
    }

    @Override
    public CompletableFuture<?> delete(final Chunk chunk, final long extent) {
        return delete(chunk, Tier.CAPACITY, extent);
    }

    public CompletableFuture<?> delete(final Chunk chunk, final Tier tier, final long extent) {
        return pause(extraDelayMs)
                .thenCompose(_ -> later(() -> {
                    final Disk disk = reach(chunk);
                    if (disk.dropsDeletions) {
                        disk.droppedDeletions++;
                        return true;
                    }
                    // Deletes the file whatever chunk ID it was written under, so that a wrong deletion by the keeper
                    // does lose data.
                    deletions += disk.files(tier).keySet().removeIf(name -> name.extent == extent) ? 1 : 0;
                    return true;
                }));
    }

    public final CompletableFuture<Long> read(final List<Chunk> sources, final Extent extent) {
        return later(() -> sources.stream()
                .mapToLong(source -> read(reach(source), extent))
                .min()
                .orElseThrow());
    }

    public final CompletableFuture<Long> write(
            final Chunk chunk, final Tier tier, final Extent extent, final long generation) {
        return later(() -> {
            final Disk destination = reach(chunk);
            if (destination.refusesWrites || generation < extent.generation()) {
                throw new IllegalStateException("I/O error");
            }
            final boolean hasLaterWrite = generation > extent.generation();
            if (destination.dropsCopies && (dropsCopiesWithLaterWrites || !hasLaterWrite)) {
                destination.droppedCopies++;
            } else {
                destination.put(tier, extent.id(), generation);
            }
            return generation;
        });
    }

    private static long read(final Disk disk, final Extent extent) {
        if (disk.refusesReads) {
            throw new IllegalStateException("I/O error");
        }
        return disk.generation(extent);
    }

    private Disk reach(final Chunk chunk) {
        final Disk disk = Objects.requireNonNull(all.get(chunk.port()));
        if (!disk.isUp || disk.chunk != chunk.id()) {
            throw new IllegalStateException("connection refused");
        }
        return disk;
    }

    private <T> CompletableFuture<T> later(final Supplier<T> effect) {
        return pause().thenApply(_ -> effect.get()).thenCompose(result -> pause().thenApply(_ -> result));
    }

    private CompletableFuture<Boolean> pause() {
        return pause(random.nextInt(maxDelayMs));
    }

    public final CompletableFuture<Boolean> pause(final int ms) {
        final CompletableFuture<Boolean> over = new CompletableFuture<>();
        steps.add(new Step(nowMs + ms, () -> over.complete(true)));
        return over;
    }
}
