package io.stowage.testkit;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.Segment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;

/** The incidents of a {@link FaultRun} that need an exact order of faults and calls, which a random workload rarely has. */
record DataPathFaults(FaultRun<?> run, TestStowage stowage, CheckedStore<?> store, SplittableRandom random) {
    /** Too short for the server to notice. */
    private static final long OUTAGE_MS = 2_000;

    private static final Duration COPY_TIMEOUT = Duration.ofMinutes(5);

    /** Long enough for the keeper to repeat a failed listing and to confirm a difference. */
    private static final Duration COMPARISON_TIME = Duration.ofSeconds(40);

    /** Exposes a read of a stale segment, whichever one the store prefers, and a copy that leaves old data in it. */
    void refreshWithZeros() {
        run.begin("the refresh of a segment that missed a write of zeros");
        final Extent extent = run.writtenExtent();
        for (final int chunk : extent.currentChunks()) {
            stop(List.of(chunk));
            store.attempt(() -> store.overwrite(extent.id(), _ -> {}));
            stowage.await("the disk is up again", stowage.disk(chunk)::isUp);
            store.attempt(() -> store.read(extent.id()));
            run.verifyAll();
            store.overwrite(extent.id(), random::nextBytes);
            run.settle();
        }
    }

    /** Fails a write on every disk. If the write stays open, the extent's next copy cannot end. */
    void failWrite() {
        run.begin("a write while all disks of its extent are down");
        final Extent extent = run.writtenExtent();
        final long id = extent.id();
        stop(extent.currentChunks());
        if (!store.attempt(() -> store.write(id))) {
            stowage.advance(Duration.ofMillis(OUTAGE_MS));
            store.markStale(id, run.any(extent.currentChunks()));
            final Cluster cluster = stowage.cluster();
            final long endMs = cluster.nowMs() + COPY_TIMEOUT.toMillis();
            stowage.await("the extent is repaired", () -> run.isSettled() || cluster.nowMs() > endMs);
            Rule.CLOSE_WRITE.check(
                    store.extent(id).segments().stream().noneMatch(Segment::isStale),
                    () -> "No copy of extent " + id + " succeeds since a write to it failed" + cluster.diagnosis());
        }
        run.verifyAll();
    }

    /** Exposes a store that remembers where an extent was. */
    void writeAfterRebuild() {
        run.begin("a write after a rebuild");
        final Extent extent = run.writtenExtent();
        run.lose(List.of(stowage.disk(run.any(extent.currentChunks()))));
        run.verifyAll();
        Rule.CURRENT_SEGMENTS.explain("A segment has moved since the last write", () -> store.write(extent.id()));
    }

    void rollBackDisks() {
        rollBackDisk("read", store::readDamaged);
        rollBackDisk("write", store::write);
    }

    /**
     * Restores an earlier image of a disk during a power cut, so that the store has nothing of it cached. The store
     * accesses one outdated segment before the keeper can list the disk. The keeper must find the others.
     */
    private void rollBackDisk(final String name, final LongConsumer access) {
        run.begin("a " + name + " after a disk was rolled back");
        final Cluster cluster = stowage.cluster();
        final Extent accessed = run.writtenExtent();
        final TestDisk disk = stowage.disk(accessed.currentChunks().getFirst());
        final Map<Path, byte[]> image = cluster.drive.backUp(disk.directory());
        final List<Extent> outdated = extentsOn(disk).stream()
                .filter(extent -> store.ids().contains(extent.id()))
                .toList();
        outdated.forEach(extent -> store.overwrite(extent.id(), random::nextBytes));
        run.settle();
        // A store need not raise the generation with every write, but then nothing reveals the rollback.
        if (!outdated.stream().allMatch(this::hasNewerGeneration)
                || extentsOn(disk).stream()
                        .anyMatch(extent ->
                                extent.kind().segments() == extent.kind().needed())) {
            return;
        }
        store.cutPower();
        cluster.drive.replace(disk.directory(), image);
        cluster.unlistedChunks.add(disk.id());
        stowage.onTick(run::onTick);
        run.after(20_000, cluster.unlistedChunks::clear);
        store.open(Rule.DURABLE_SAVE);
        final String situation = "The disk of " + disk + " has lost its latest writes";
        if (hasNewerGeneration(accessed)) {
            Rule.CHECK_GENERATION.explain(situation, () -> store.attempt(() -> access.accept(accessed.id())));
        }
        cluster.unlistedChunks.clear();
        stowage.advance(COMPARISON_TIME);
        Rule.DISK_ROLLBACK.explain(situation, run::verifyAll);
    }

    private boolean hasNewerGeneration(final Extent before) {
        return store.extent(before.id()).generation() > before.generation();
    }

    private List<Extent> extentsOn(final TestDisk disk) {
        return run.allExtents().stream()
                .filter(extent -> extent.indexOf(disk.id()) >= 0)
                .toList();
    }

    private void stop(final List<Integer> chunks) {
        final List<TestDisk> disks = chunks.stream().map(stowage::disk).toList();
        disks.forEach(TestDisk::stop);
        run.after(OUTAGE_MS, () -> disks.forEach(TestDisk::start));
    }
}
