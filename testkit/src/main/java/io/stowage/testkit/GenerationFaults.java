package io.stowage.testkit;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.StoredSegment;
import java.util.List;
import java.util.SplittableRandom;

/** The incidents of a {@link FaultRun} that compare the generations on the disks with those in the table. */
record GenerationFaults(FaultRun<?> run, TestStowage stowage, CheckedStore<?> store, SplittableRandom random) {
    /** Long enough for a write to end, and too short for the server to notice. */
    private static final long OUTAGE_MS = 3_000;

    /** A store need not wait until a later generation is recorded. */
    private static final long RECORDING_MS = 10_000;

    void recordWrite() {
        run.begin("the recording of a write");
        final Extent extent = run.writtenExtent();
        final long id = extent.id();
        final Cluster cluster = stowage.cluster();
        // The keeper would otherwise take the generation from the disks, and hide the store's mistake.
        cluster.unlistedChunks.addAll(extent.currentChunks());
        store.write(id);
        final long stored = generationOn(stowage.disk(extent.currentChunks().getFirst()), extent);
        final long endMs = cluster.nowMs() + RECORDING_MS;
        while (store.extent(id).generation() < stored && cluster.nowMs() < endMs) {
            cluster.tick(true);
        }
        Rule.RECORD_GENERATION.check(
                store.extent(id).generation() >= stored,
                () -> "Extent " + id + " has generation " + stored + " on its disks, and "
                        + store.extent(id).generation() + " in the table");
        cluster.unlistedChunks.clear();
        run.settle();
    }

    void failWriteOnAllButOne() {
        failWriteOnAllButOne(false);
        failWriteOnAllButOne(true);
    }

    /**
     * Lets a write reach only a disk that the server takes for disconnected. The keeper then refuses to mark all the
     * others stale, so the write must fail. That disk is now ahead, and the next write must still get past it.
     */
    private void failWriteOnAllButOne(final boolean restarts) {
        run.begin("a write that reaches only a disconnected disk" + (restarts ? ", and a power cut" : ""));
        final Extent first = run.writtenExtent();
        final long id = first.id();
        store.write(id);
        final TestDisk reached = stowage.disk(run.any(first.currentChunks()));
        reached.silence();
        stowage.await("the keeper takes " + reached + " for disconnected", () -> !isAlive(reached));
        final Extent before = store.extent(id);
        // The keeper must not learn the failed write's generation.
        stowage.cluster().unlistedChunks.add(reached.id());
        final List<TestDisk> others = before.currentChunks().stream()
                .map(stowage::disk)
                .filter(disk -> !disk.equals(reached))
                .toList();
        others.forEach(TestDisk::stop);
        run.after(OUTAGE_MS, () -> start(others));
        final boolean hasFailed = !store.attempt(() -> Rule.REFUSED_MARK.explain(
                "Only the disconnected " + reached + " was up",
                () -> store.overwriteUnverified(id, random::nextBytes)));
        final long ahead = generationOn(reached, before);
        start(others);
        // A store may raise the generation only when a segment misses a write.
        if (hasFailed && before.generation() > first.generation() && ahead > before.generation()) {
            if (restarts) {
                reached.stop();
                run.powerCycle();
            }
            writeAbove(id, ahead, reached);
        }
        stowage.cluster().unlistedChunks.clear();
        reached.start();
        run.verifyAll();
    }

    private void writeAbove(final long id, final long ahead, final TestDisk reached) {
        // It ends a write that waits for this disk.
        run.after(OUTAGE_MS, reached::start);
        if (store.attempt(() -> store.overwriteUnverified(id, random::nextBytes))) {
            final Extent after = store.extent(id);
            final long stored = generationOn(stowage.disk(after.currentChunks().getLast()), after);
            Rule.RISING_GENERATION.check(
                    stored > ahead || !CheckedStore.hasSameLayout(after, store.extent(id)),
                    () -> "A failed write left generation " + ahead + " of extent " + id + " on " + reached
                            + ", and the next write has generation " + stored);
        }
    }

    private boolean isAlive(final TestDisk disk) {
        final Chunk chunk = store.observed().keeper.chunk(disk.id());
        return chunk != null && chunk.isAlive();
    }

    private static void start(final List<TestDisk> disks) {
        disks.stream().filter(disk -> !disk.isUp()).forEach(TestDisk::start);
    }

    /** Returns the generation that a disk lists for an extent; 0 if it has no segment. */
    private long generationOn(final TestDisk disk, final Extent extent) {
        final List<StoredSegment> listed = Rule.LIST_SEGMENTS.require(
                "list " + disk,
                () -> stowage.await(ObservedDisks.listTier(
                        store.observed().disks,
                        disk.asHealthyChunk(),
                        extent.kind().tier())));
        return listed.stream()
                .filter(segment -> segment.extent() == extent.id())
                .map(StoredSegment::generation)
                .reduce(0L, Math::max);
    }
}
