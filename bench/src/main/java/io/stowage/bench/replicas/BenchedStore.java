package io.stowage.bench.replicas;

import static io.stowage.bench.replicas.ReplicasBenchmark.BLOCK_BYTES;

import io.stowage.bench.harness.BenchException;
import io.stowage.client.SessionContext;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.Replicas;
import io.stowage.client.keeper.SegmentTransport;
import io.stowage.sqlite.SqliteExtentTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** The tutorial's store with its default settings and its loop, under a closed load of random blocks. */
final class BenchedStore implements AutoCloseable {
    private static final long START_NS = TimeUnit.MINUTES.toNanos(2);

    private final SessionContext session;
    private final SqliteExtentTable table;
    private final ExtentKeeper keeper;
    private final IntSupplier transportPoll;
    private final ExtentKind kind;
    private final SplittableRandom random = new SplittableRandom(1);
    private final byte[] block = ReplicasBenchmark.block();

    BenchedStore(
            final SessionContext session,
            final Path directory,
            final SegmentTransport transport,
            final IntSupplier transportPoll,
            final ExtentKind kind)
            throws IOException {
        this.session = session;
        this.transportPoll = transportPoll;
        this.kind = kind;
        table = SqliteExtentTable.open(directory);
        keeper = ExtentKeeper.asyncConnect(new ExtentKeeper.Context(session, table, new Replicas.Context(transport)));
    }

    /** Creates the extents from 1 on, and writes their first {@code bytes}. */
    void create(final int extents, final int bytes) {
        final long startNs = System.nanoTime();
        pollUntil(() -> keeper.isReady() || System.nanoTime() - startNs > START_NS);
        final byte[] content = new byte[bytes];
        random.nextBytes(content);
        for (long id = 1; id <= extents; id++) {
            final CompletableFuture<?> created = keeper.allocate(id, kind)
                    .thenCompose(extent -> keeper.replicas().write(extent.id(), 0, content));
            pollUntil(created::isDone);
            require(created);
        }
    }

    /** Returns the rate of writes to the first {@code extents}. */
    double writesPerSecond(final int extents, final int depth, final long durationNs) {
        final long startNs = System.nanoTime();
        final long count = run(
                () -> keeper.replicas().write(random.nextLong(1, extents + 1), randomOffset(), block),
                depth,
                durationNs);
        return 1e9 * (double) count / (double) (System.nanoTime() - startNs);
    }

    /** Returns the number of reads. */
    long read(final int extents, final int depth, final long durationNs) {
        return run(
                () -> keeper.replicas().read(random.nextLong(1, extents + 1), randomOffset(), BLOCK_BYTES),
                depth,
                durationNs);
    }

    private long randomOffset() {
        return BLOCK_BYTES * random.nextLong(kind.segmentBytes() / BLOCK_BYTES);
    }

    private long run(final Supplier<CompletableFuture<?>> call, final int depth, final long durationNs) {
        final List<CompletableFuture<?>> open = new ArrayList<>();
        final long startNs = System.nanoTime();
        long count = 0;
        do {
            for (; open.size() < depth; count++) {
                open.add(call.get());
            }
            pollUntil(() -> open.removeIf(future -> future.isDone() && require(future)));
        } while (System.nanoTime() - startNs < durationNs);
        pollUntil(() -> open.stream().allMatch(future -> future.isDone() && require(future)));
        return count;
    }

    private static boolean require(final CompletableFuture<?> done) {
        if (done.isCompletedExceptionally()) {
            throw new BenchException("a request has failed: " + done.exceptionNow(), done.exceptionNow());
        }
        return true;
    }

    private void pollUntil(final BooleanSupplier isDone) {
        while (!isDone.getAsBoolean()) {
            session.idleStrategy().idle(transportPoll.getAsInt() + keeper.poll());
        }
    }

    @Override
    public void close() throws IOException {
        try (table) {
            keeper.close();
        }
    }
}
