package io.stowage.testkit;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

/** The incidents of a {@link FaultRun} that keep several reads and writes in flight on one or two extents. */
final class OverlappingCalls<S> {
    private static final int MAX_IN_FLIGHT = 8;
    private static final int NEW_EXTENTS = 4;

    /** Writes stay within the first blocks, so that many are for the same bytes. */
    private static final int WRITTEN_BLOCKS = 8;

    private static final long BURST_MS = 3_000;
    private static final long OUTAGE_MS = 1_500;

    private final FaultRun<S> run;
    private final StoreContract<S> contract;
    private final CheckedStore<S> store;
    private final SplittableRandom random;
    private final Cluster cluster;
    private final List<InFlight> inFlight = new ArrayList<>();

    /** A call, and what to check in the tick in which it succeeds. */
    private record InFlight(CallHistory.Call call, Runnable onSuccess) {}

    OverlappingCalls(
            final FaultRun<S> run,
            final StoreContract<S> contract,
            final CheckedStore<S> store,
            final SplittableRandom random) {
        this.run = run;
        this.contract = contract;
        this.store = store;
        this.random = random;
        cluster = contract.stowage().cluster();
    }

    void run() {
        run.begin("a write that is not awaited");
        final CallHistory single = historyOf(run.writtenExtent().id());
        startWrite(single);
        finishWithoutFaults(List.of(single));
        if (contract.writesOneAtATime()) {
            return;
        }
        overlapOnWrittenExtents();
        for (int i = 0; i < NEW_EXTENTS; i++) {
            overlapFirstWrites();
        }
        overlapDuringOutage();
        overlapUntilPowerCut();
    }

    private void overlapOnWrittenExtents() {
        run.begin("overlapping calls");
        final List<CallHistory> histories = twoWrittenExtents();
        callFor(BURST_MS, histories);
        finishWithoutFaults(histories);
    }

    /** The burst is short, so that later writes do not cover what the second has erased of the first. */
    private void overlapFirstWrites() {
        run.begin("overlapping first writes");
        final long id = store.create();
        final CallHistory history = new CallHistory(
                id, new byte[ClusterContract.sizeOf(store.extent(id).kind())]);
        startRead(history);
        for (int i = 0; i < 3; i++) {
            startWrite(history);
        }
        startRead(history);
        finishWithoutFaults(List.of(history));
        store.delete(id);
    }

    /** The calls go on while the stale mark is pending, and while the segment is refreshed. */
    private void overlapDuringOutage() {
        run.begin("overlapping calls while a disk stops and returns");
        final List<CallHistory> histories = twoWrittenExtents();
        callFor(OUTAGE_MS, histories);
        final TestDisk disk = contract.stowage()
                .disk(run.any(store.extent(histories.getFirst().id).currentChunks()));
        disk.stop();
        run.after(OUTAGE_MS, disk::start);
        callFor(OUTAGE_MS + 2 * BURST_MS, histories);
        awaitCalls();
        finish(Rule.WRITE_ORDER, histories);
    }

    private void overlapUntilPowerCut() {
        run.begin("a power cut during overlapping calls");
        final List<CallHistory> histories = twoWrittenExtents();
        callFor(BURST_MS, histories);
        inFlight.forEach(each -> each.call.end(null, new CancellationException("the power was cut")));
        inFlight.clear();
        run.powerCycle();
        finish(Rule.DURABLE_DATA, histories);
    }

    private List<CallHistory> twoWrittenExtents() {
        final List<Long> ids = new ArrayList<>(store.ids());
        final List<Long> chosen =
                List.of(ids.remove(random.nextInt(ids.size())), ids.remove(random.nextInt(ids.size())));
        chosen.forEach(store::write);
        run.settle();
        return chosen.stream().map(this::historyOf).toList();
    }

    private CallHistory historyOf(final long id) {
        return new CallHistory(id, store.takeContent(id));
    }

    private void callFor(final long timeMs, final List<CallHistory> histories) {
        for (final long endMs = cluster.nowMs() + timeMs; cluster.nowMs() < endMs; tick()) {
            for (int calls = random.nextInt(3); calls > 0 && inFlight.size() < MAX_IN_FLIGHT; calls--) {
                if (random.nextBoolean()) {
                    startWrite(run.any(histories));
                } else {
                    startRead(run.any(histories));
                }
            }
        }
    }

    private void startWrite(final CallHistory history) {
        final int block = CheckedStore.BLOCK_BYTES;
        final int offset = block * random.nextInt(Math.min(WRITTEN_BLOCKS, Math.ceilDiv(history.size, block)));
        final byte[] data = new byte[Math.min(history.size - offset, block * random.nextInt(1, 3))];
        random.nextBytes(data);
        final List<TestDisk> down = store.disksDown();
        final CallHistory.Call call = history.beginWrite(offset, data);
        inFlight.add(new InFlight(call, () -> store.checkAcknowledged(history.id, down)));
        final var _ = start(() -> contract.startWrite(store.store(), history.id, offset, data.clone())
                        .thenApply(_ -> history))
                .whenComplete((_, failure) -> call.end(null, failure));
    }

    private void startRead(final CallHistory history) {
        final CallHistory.Call call = history.beginRead();
        inFlight.add(new InFlight(call, () -> {}));
        final var _ = start(() -> contract.startRead(store.store(), history.id).thenApply(byte[]::clone))
                .whenComplete(call::end);
    }

    private <T> CompletableFuture<T> start(final Callable<CompletableFuture<T>> call) {
        try {
            return store.call(call);
        } catch (final CheckedStore.CallFailed failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    private void tick() {
        cluster.tick(true);
        for (final InFlight ended :
                inFlight.stream().filter(each -> !each.call.isPending()).toList()) {
            inFlight.remove(ended);
            if (ended.call.hasSucceeded()) {
                ended.onSuccess.run();
            }
        }
    }

    private void awaitCalls() {
        while (!inFlight.isEmpty()) {
            tick();
        }
    }

    private void finishWithoutFaults(final List<CallHistory> histories) {
        awaitCalls();
        histories.forEach(CallHistory::checkSuccess);
        finish(Rule.WRITE_ORDER, histories);
    }

    /** Checks the segments and the reads, and gives each extent a known content again. */
    private void finish(final Rule rule, final List<CallHistory> histories) {
        run.settle();
        for (final CallHistory history : histories) {
            final Extent extent = store.extent(history.id);
            // Shards from before and after a failed write may decode to anything.
            if (extent.kind().needed() == 1 || !history.hasFailedWrite()) {
                checkSegments(rule, history, extent);
                history.checkReads();
            }
            store.write(history.id);
        }
    }

    private void checkSegments(final Rule rule, final CallHistory history, final Extent extent) {
        final List<byte[]> contents = new ArrayList<>();
        for (final List<Chunk> chunks : contract.readSets(extent)) {
            store.checkSegments(rule, extent, chunks, found -> {
                history.checkContent(rule, found, () -> ClusterContract.describe(extent, chunks));
                contents.add(history.withoutFailedWrites(found));
                Rule.WRITE_ORDER.checkBytes(
                        contents.getFirst(),
                        contents.getLast(),
                        () -> "The segments differ. " + ClusterContract.describe(extent, chunks));
            });
        }
    }
}
