package io.stowage.testkit;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.FencingToken;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;

/** The incidents of a {@link FaultRun} in which a request reaches its disk too late, or is rejected there. */
record LateRequests(FaultRun<?> run, TestStowage stowage, CheckedStore<?> store, SplittableRandom random) {
    /** Longer than a usual timeout of a write, and the repair that follows it. */
    private static final long DELAY_MS = 90_000;

    private static final long REJECTION_MS = 5_000;

    /** Long enough for the tasks and commits that a call has left behind. */
    private static final Duration AFTERMATH = Duration.ofSeconds(1);

    void deleteLate() {
        final ObservedDisks observed = store.observed();
        if (observed.usesFencing()) {
            run.begin("a late deletion");
            final long id = run.any(store.ids());
            final FencingToken late = observed.keeper.fencingToken();
            store.write(id);
            final Extent extent = store.extent(id);
            for (final int chunk : extent.currentChunks()) {
                new FencingChecks(stowage, observed.disks)
                        .requireRejected(extent, stowage.disk(chunk).asHealthyChunk(), late, "a write");
            }
        }
    }

    /** Holds back the first task of a write until the store has given it up, and has written the segment again. */
    void writeLate() {
        run.begin("a write that reaches a disk after its timeout");
        final long id = run.writtenExtent().id();
        final VirtualExecutor executor = stowage.cluster().executor;
        stowage.advance(AFTERMATH);
        executor.delayNext(DELAY_MS);
        store.attempt(() -> store.overwriteUnverified(id, random::nextBytes));
        executor.delayNext(0);
        stowage.await("the extent is repaired", () -> run.isSettled() || !executor.hasLateTask());
        store.attempt(() -> store.overwriteUnverified(id, random::nextBytes));
        executor.releaseLateTask();
        stowage.advance(AFTERMATH);
        Rule.LATE_REQUEST.explain("A request of an earlier write has arrived", run::verifyAll);
    }

    void rejectRequests() {
        if (store.observed().usesFencing()) {
            // A store may read any segment, and would give up a write that no disk takes.
            reject("read", Integer.MAX_VALUE, store::readUnverified);
            reject("write", 1, id -> store.overwriteUnverified(id, random::nextBytes));
        }
    }

    /** Fences some of an extent's disks as a successor would, and then accesses the extent. */
    private void reject(final String name, final int disks, final LongConsumer access) {
        run.begin("a " + name + " that a daemon rejects");
        final Cluster cluster = stowage.cluster();
        final Extent extent = run.writtenExtent();
        final long id = extent.id();
        final ObservedDisks observed = store.observed();
        final List<Integer> fenced =
                extent.currentChunks().stream().limit(disks).toList();
        // With a listing, the keeper would rightly mark a segment that the write has left behind.
        cluster.unlistedChunks.addAll(fenced);
        final long epoch = observed.keeper.fencingToken().epoch() + 1;
        for (final int chunk : fenced) {
            new FencingChecks(stowage, observed.disks)
                    .requireEpoch(stowage.disk(chunk).asHealthyChunk(), epoch, epoch);
        }
        store.attemptFor(REJECTION_MS, () -> {
            store.attempt(() -> access.accept(id));
            stowage.advance(AFTERMATH);
        });
        Rule.REJECTED_REQUEST.check(
                store.extent(id).segments().stream()
                        .noneMatch(segment -> segment.isStale() && fenced.contains(segment.chunk())),
                () -> "The chunks " + fenced + " rejected a " + name + ", and the table now has " + store.extent(id));
        cluster.unlistedChunks.clear();
        run.powerCycle();
        run.verifyAll();
    }
}
