package io.stowage.bench.latency;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.Coding;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.fleet.Grants;
import io.stowage.bench.load.EmptyDisks;
import io.stowage.bench.load.PackedRows;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.memory.MemoryTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An in-memory extent table whose progress counters other threads may read. It starts with extents concentrated on one
 * chunk of each rack, so that rebalancing and a rebuild have data to move.
 */
final class WatchedTable extends MemoryTable implements EmptyDisks {
    /** The mean number of initial segments on each preloaded chunk, about a tenth of the smallest chunk's capacity. */
    private static final int SEGMENTS_PER_CHUNK = 400;

    private static final ExtentKind KIND = ExtentKind.replicas(BenchFleet.THICK, Coding.EXTENT_BYTES, Grants.REPLICAS);

    /** Simulates the duration of a copy. No data is copied. */
    private static final Executor COPY_TIME =
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

    private final int watchedChunk;
    private final String watchedAddress;
    private final int firstFreeId;
    private final AtomicLong onWatchedChunk = new AtomicLong();
    private final AtomicLong copied = new AtomicLong();
    private final AtomicLong unlisted = new AtomicLong();

    /**
     * Creates the table with its initial extents. Segments on the first chunk are counted, to track its rebuild.
     *
     * @param chunks the chunk ids, indexed as in {@code shape}.
     */
    WatchedTable(final FleetShape shape, final int[] chunks) {
        super(new PackedRows());
        identity = null;
        watchedChunk = chunks[0];
        unlisted.set(chunks.length);
        watchedAddress = shape.ip(0);
        firstFreeId = FleetShape.ZONES * shape.racksPerZone() * SEGMENTS_PER_CHUNK / Grants.REPLICAS;
        final SplittableRandom random = new SplittableRandom(firstFreeId);
        for (int id = 0; id < firstFreeId; id++) {
            final List<Segment> segments = new ArrayList<>();
            for (int i = 0; i < Grants.REPLICAS; i++) {
                final int rack = random.nextInt(shape.racksPerZone());
                segments.add(new Segment(chunks[rack * FleetShape.ZONES + (id + i) % FleetShape.ZONES], false));
            }
            final Extent extent = new Extent(id, KIND, 0, segments);
            store(extent);
            onWatchedChunk.addAndGet(countWatched(extent));
        }
    }

    @Override
    public void save(final Extent extent) throws IOException {
        final Extent before = extent(extent.id());
        super.save(extent);
        onWatchedChunk.addAndGet(countWatched(extent) - (before == null ? 0 : countWatched(before)));
        if (before != null && !extent.segments().stream().allMatch(each -> before.indexOf(each.chunk()) >= 0)) {
            copied.incrementAndGet();
        }
    }

    private int countWatched(final Extent extent) {
        return extent.indexOf(watchedChunk) >= 0 ? 1 : 0;
    }

    @Override
    public CompletableFuture<Long> copy(final Copy copy) {
        return CompletableFuture.supplyAsync(() -> 0L, COPY_TIME);
    }

    @Override
    public CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
        unlisted.decrementAndGet();
        return EmptyDisks.super.list(chunk);
    }

    /**
     * Returns whether the {@code ExtentKeeper} has requested as many segment listings as there are chunks, as it does
     * at startup.
     */
    boolean hasKeeperStarted() {
        return unlisted.get() <= 0;
    }

    long firstFreeId() {
        return firstFreeId;
    }

    String watchedAddress() {
        return watchedAddress;
    }

    long segmentsOnWatchedChunk() {
        return onWatchedChunk.get();
    }

    /** Returns the number of segments that have moved to another chunk. */
    long copiedSegments() {
        return copied.get();
    }
}
