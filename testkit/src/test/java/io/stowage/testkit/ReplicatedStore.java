package io.stowage.testkit;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentWrite;
import io.stowage.client.keeper.FencedException;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A replicated data path on the keeper's own calls, with fencing and an asynchronous table. Its futures complete in
 * {@link #poll}, and any number may be in flight. It follows docs/coding/own-data-path.md, except for one mutation.
 */
final class ReplicatedStore implements AutoCloseable {
    private static final ExtentPolicy POLICY = ExtentPolicy.of(SampleDisks.FAST);
    private static final long TIMEOUT_MS = 10_000;
    private static final CompletableFuture<Boolean> DONE = CompletableFuture.completedFuture(true);

    /** Each breaks one rule. */
    enum Mutation {
        NONE,
        WRITE_NOT_DECLARED,
        FAILED_WRITE_NOT_CLOSED,
        CHUNKS_REMEMBERED,
        MISS_NOT_MARKED,
        MARK_NOT_AWAITED,
        REFUSED_MARK_IGNORED,
        UNSTORED_WRITE_ACKNOWLEDGED,
        FIRST_GENERATION_NOT_AWAITED,
        LATER_GENERATIONS_NOT_RECORDED,
        GENERATION_FROM_EXTENT,
        COUNTER_RESTARTS_FROM_TABLE,
        ID_REUSED,
        WRITE_NOT_FLUSHED,
        OUTDATED_SEGMENT_READ,
        OUTDATED_SEGMENT_WRITTEN,
        STALE_SEGMENT_READ,
        WRITES_OVERLAP_WITH_ONE_TOKEN,
        WRITES_OVERTAKE,
        NEXT_WRITE_BEFORE_COMMIT,
        OVERTAKEN_READ_CACHED,
        TIMEOUT_WITHOUT_FENCING,
        FENCING_NOT_WAIVED,
        WRITE_WITHOUT_TOKEN,
        REJECTED_READ_MARKED,
        REJECTED_WRITE_MARKED,
        UNWRITTEN_READ_UNCHECKED
    }

    /** What became of a write on one replica. */
    private enum Outcome {
        STORED,
        MISSED,
        REJECTED
    }

    final SampleDisks disks;
    final ExtentKeeper keeper;

    private final TestStowage stowage;
    private final Mutation mutation;
    private final QueuedTable table;

    /** Steps that each poll tries, until they return true. */
    private final Queue<BooleanSupplier> steps = new ConcurrentLinkedQueue<>();

    /** For each extent, completes when the next write may begin. */
    private final Map<Long, CompletableFuture<Boolean>> turns = new HashMap<>();

    private final Map<Long, List<Integer>> rememberedChunks = new HashMap<>();
    private final Map<Long, FencingToken> sharedTokens = new HashMap<>();
    private final Map<Long, Integer> openWrites = new HashMap<>();
    private final Map<Long, byte[]> cache = new HashMap<>();
    private long lastId;
    private long lastGeneration;

    ReplicatedStore(final TestStowage stowage, final Mutation mutation) throws IOException {
        this.stowage = stowage;
        this.mutation = mutation;
        final SampleTable files =
                new SampleTable(stowage.directory(), is(Mutation.ID_REUSED) ? Mistake.ID_REUSED : Mistake.NONE, POLICY);
        table = new QueuedTable(files, stowage.executor(), Mistake.NONE);
        disks = new SampleDisks(stowage, stowage.executor(), Mistake.NONE);
        disks.isFenced = !is(Mutation.TIMEOUT_WITHOUT_FENCING) && !is(Mutation.FENCING_NOT_WAIVED);
        final var session = stowage.session();
        final ExtentKeeper.Context context = new ExtentKeeper.Context(session, table, disks).asyncTableChanges(true);
        if (is(Mutation.TIMEOUT_WITHOUT_FENCING)) {
            context.withoutFencing();
        }
        keeper = ExtentKeeper.connect(context);
        lastId = files.highestId();
        lastGeneration = is(Mutation.COUNTER_RESTARTS_FROM_TABLE)
                ? table.extents().stream().map(Extent::generation).reduce(0L, Math::max)
                : session.incarnation() << 32;
    }

    private boolean is(final Mutation planted) {
        return mutation == planted;
    }

    void poll() {
        keeper.poll();
        for (int count = steps.size(); count > 0; count--) {
            final BooleanSupplier step = steps.remove();
            if (!step.getAsBoolean()) {
                steps.add(step);
            }
        }
    }

    CompletableFuture<Extent> create() {
        return keeper.allocate(++lastId, POLICY);
    }

    CompletableFuture<Boolean> write(final long id, final int offset, final byte[] data) {
        cache.remove(id);
        final CompletableFuture<Boolean> turn = new CompletableFuture<>();
        final CompletableFuture<Boolean> previous = turns.put(id, turn);
        final boolean waits =
                previous != null && !is(Mutation.WRITES_OVERTAKE) && !is(Mutation.WRITES_OVERLAP_WITH_ONE_TOKEN);
        return (waits ? Objects.requireNonNull(previous) : DONE)
                .thenCompose(_ -> is(Mutation.WRITE_NOT_DECLARED)
                        ? writeReplicas(id, offset, data, keeper.fencingToken(), turn)
                        : writeDeclared(id, offset, data, turn))
                .whenComplete((_, _) -> turn.complete(true));
    }

    private CompletableFuture<Boolean> writeDeclared(
            final long id, final int offset, final byte[] data, final CompletableFuture<Boolean> turn) {
        return admit(id, offset, data.length).thenCompose(write -> {
            if (openWrites.merge(id, 1, Integer::sum) == 1 || !is(Mutation.WRITES_OVERLAP_WITH_ONE_TOKEN)) {
                sharedTokens.put(id, write.token());
            }
            return writeReplicas(id, offset, data, Objects.requireNonNull(sharedTokens.get(id)), turn)
                    .whenComplete((_, failure) -> {
                        openWrites.merge(id, -1, Integer::sum);
                        if (failure == null || !is(Mutation.FAILED_WRITE_NOT_CLOSED)) {
                            write.close();
                        }
                    });
        });
    }

    private CompletableFuture<ExtentWrite> admit(final long id, final int offset, final int length) {
        final CompletableFuture<ExtentWrite> admitted = new CompletableFuture<>();
        final BooleanSupplier step = () -> {
            try {
                final ExtentWrite write = keeper.tryWrite(id, offset, length);
                return write != null && admitted.complete(write);
            } catch (final RuntimeException stopped) {
                return admitted.completeExceptionally(stopped);
            }
        };
        if (!step.getAsBoolean()) {
            steps.add(step);
        }
        return admitted;
    }

    private CompletableFuture<Boolean> writeReplicas(
            final long id,
            final int offset,
            final byte[] data,
            final FencingToken token,
            final CompletableFuture<Boolean> turn) {
        final Extent extent = extent(id);
        final Extent next =
                extent.withGeneration(is(Mutation.GENERATION_FROM_EXTENT) ? extent.generation() + 1 : ++lastGeneration);
        final List<Integer> chunks = is(Mutation.CHUNKS_REMEMBERED)
                ? rememberedChunks.computeIfAbsent(id, _ -> extent.currentChunks())
                : extent.currentChunks();
        final List<CompletableFuture<Outcome>> requests = chunks.stream()
                .map(chunk -> request(() -> writeSegment(chunk, extent, next, offset, data, token))
                        .exceptionally(failure -> isRejection(failure) && !is(Mutation.REJECTED_WRITE_MARKED)
                                ? Outcome.REJECTED
                                : Outcome.MISSED))
                .toList();
        return CompletableFuture.allOf(requests.toArray(CompletableFuture<?>[]::new))
                .thenCompose(_ -> {
                    final CompletableFuture<Boolean> finished = finishWrite(
                            next,
                            chunks,
                            requests.stream().map(CompletableFuture::join).toList());
                    if (is(Mutation.NEXT_WRITE_BEFORE_COMMIT)) {
                        turn.complete(true);
                    }
                    return finished;
                });
    }

    /** The daemon's side of a write. */
    private Outcome writeSegment(
            final int chunk,
            final Extent extent,
            final Extent next,
            final int offset,
            final byte[] data,
            final FencingToken token)
            throws IOException {
        disks.fenced(
                is(Mutation.WRITE_WITHOUT_TOKEN) ? Mistake.NONE : Mistake.WRITE_NOT_FENCED,
                token,
                chunk,
                extent.kind().tier(),
                extent.id(),
                () -> {
                    if (!is(Mutation.OUTDATED_SEGMENT_WRITTEN)) {
                        requireCurrent(chunk, extent);
                    }
                    if (extent.generation() == 0) {
                        // A failed first write may have left data behind.
                        disks.write(chunk, extent, 0, new byte[SampleDisks.SIZE], false);
                    }
                    disks.write(chunk, next, offset, data, !is(Mutation.WRITE_NOT_FLUSHED));
                });
        return Outcome.STORED;
    }

    private CompletableFuture<Boolean> finishWrite(
            final Extent next, final List<Integer> chunks, final List<Outcome> outcomes) {
        if (outcomes.contains(Outcome.REJECTED)) {
            return CompletableFuture.failedFuture(new IOException("a daemon rejected the write"));
        }
        if (!outcomes.contains(Outcome.STORED)) {
            return is(Mutation.UNSTORED_WRITE_ACKNOWLEDGED)
                    ? DONE
                    : CompletableFuture.failedFuture(new IOException("no disk took the write"));
        }
        CompletableFuture<Boolean> marks = DONE;
        for (int i = 0; i < chunks.size(); i++) {
            if (outcomes.get(i) == Outcome.MISSED && !is(Mutation.MISS_NOT_MARKED)) {
                marks = marks.thenCombine(keeper.markStaleAsync(next.id(), chunks.get(i)), Boolean::logicalAnd);
            }
        }
        final CompletableFuture<Boolean> recorded =
                marks.thenCompose(areMarked -> areMarked || is(Mutation.REFUSED_MARK_IGNORED)
                        ? record(next)
                        : CompletableFuture.failedFuture(new IOException("too few replicas")));
        return is(Mutation.MARK_NOT_AWAITED) && !marks.isDone() ? DONE : recorded;
    }

    private CompletableFuture<Boolean> record(final Extent next) {
        final boolean isFirst = extent(next.id()).generation() == 0;
        if (!isFirst && is(Mutation.LATER_GENERATIONS_NOT_RECORDED)) {
            return DONE;
        }
        final CompletableFuture<Boolean> recorded =
                table.raiseGenerationAsync(next.id(), next.generation()).thenApply(_ -> true);
        return isFirst && is(Mutation.FIRST_GENERATION_NOT_AWAITED) ? DONE : recorded;
    }

    CompletableFuture<byte[]> read(final long id) {
        final byte[] cached = cache.get(id);
        if (cached != null) {
            return CompletableFuture.completedFuture(cached);
        }
        final Extent extent = extent(id);
        if (extent.generation() == 0) {
            return readUnwritten(id);
        }
        final List<Integer> chunks = extent.segments().stream()
                .filter(segment -> !segment.isStale() || is(Mutation.STALE_SEGMENT_READ))
                .map(Segment::chunk)
                .toList();
        return readAny(extent, chunks).thenApply(data -> {
            if (is(Mutation.OVERTAKEN_READ_CACHED)) {
                cache.put(id, data);
            }
            return data;
        });
    }

    private CompletableFuture<byte[]> readUnwritten(final long id) {
        if (is(Mutation.UNWRITTEN_READ_UNCHECKED)) {
            return CompletableFuture.completedFuture(new byte[SampleDisks.SIZE]);
        }
        return admit(id, 0, 0).thenApply(write -> {
            write.close();
            return new byte[SampleDisks.SIZE];
        });
    }

    private CompletableFuture<byte[]> readAny(final Extent extent, final List<Integer> chunks) {
        if (chunks.isEmpty()) {
            return CompletableFuture.failedFuture(new IOException("no readable replica"));
        }
        final int chunk = chunks.getFirst();
        final FencingToken token = keeper.fencingToken();
        return request(() -> readSegment(chunk, extent, token)).exceptionallyCompose(failure -> {
            if (isRejection(failure) && !is(Mutation.REJECTED_READ_MARKED)) {
                return CompletableFuture.failedFuture(failure);
            }
            // A read need not wait for the mark.
            final var _ = keeper.markStaleAsync(extent.id(), chunk);
            return readAny(extent, chunks.subList(1, chunks.size()));
        });
    }

    /** The daemon's side of a read. */
    private byte[] readSegment(final int chunk, final Extent extent, final FencingToken token) throws IOException {
        disks.checkEpoch(chunk, token);
        // With the check, a read of a stale segment would only be wasted.
        if (!is(Mutation.OUTDATED_SEGMENT_READ) && !(is(Mutation.STALE_SEGMENT_READ) && isStale(extent, chunk))) {
            requireCurrent(chunk, extent);
        }
        return disks.read(List.of(stowage.disk(chunk).asHealthyChunk()), extent, 0, SampleDisks.SIZE);
    }

    private static boolean isStale(final Extent extent, final int chunk) {
        return !extent.currentChunks().contains(chunk);
    }

    private void requireCurrent(final int chunk, final Extent extent) throws IOException {
        if (disks.generation(chunk, extent) < extent.generation()) {
            throw new IOException("outdated segment");
        }
    }

    /** Runs a request on the executor. A poll completes the future, with the reply or a timeout. */
    private <T> CompletableFuture<T> request(final Callable<T> request) {
        final CompletableFuture<T> result = new CompletableFuture<>();
        final List<Runnable> reply = new ArrayList<>();
        stowage.executor().execute(() -> {
            try {
                final T value = request.call();
                reply.add(() -> result.complete(value));
            } catch (final Exception failure) {
                reply.add(() -> result.completeExceptionally(failure));
            }
        });
        final long deadlineMs = stowage.cluster().nowMs() + TIMEOUT_MS;
        steps.add(() -> {
            reply.forEach(Runnable::run);
            if (stowage.cluster().nowMs() >= deadlineMs) {
                result.completeExceptionally(new TimeoutException());
            }
            return result.isDone();
        });
        return result;
    }

    private static boolean isRejection(final @Nullable Throwable failure) {
        return failure instanceof FencedException;
    }

    private Extent extent(final long id) {
        return Objects.requireNonNull(table.extent(id));
    }

    @Override
    public void close() {
        keeper.close();
    }
}
