package io.stowage.sim.tables;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.memory.MemoryTable;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The table of a store that uses {@code Replicas}. It records each write with the default method, which saves it. */
sealed class ReplicaTable extends UnreliableTable {
    /** Keeps all generations but an extent's first in memory, until the extent's next save. */
    static final class InMemory extends ReplicaTable {
        InMemory(final History history, final Mode mode, final LongFunction<ExtentPolicy> policies) {
            super(history, mode, policies);
        }

        @Override
        public MemoryTable emptyLikeThis() {
            return new InMemory(history, mode, policies);
        }

        @Override
        public CompletableFuture<Void> recordWriteAsync(final long id, final long generation) {
            return recordInMemoryAsync(id, generation);
        }
    }

    /** Runs after each commit of an extent, and before its answer. */
    Runnable commitListener = () -> {};

    /** Each extent's replica count before its last commit. */
    private final Map<Long, Integer> earlierReplicas = new HashMap<>();

    ReplicaTable(final History history, final Mode mode, final LongFunction<ExtentPolicy> policies) {
        super(history, mode, policies);
    }

    @Override
    public MemoryTable emptyLikeThis() {
        return new ReplicaTable(history, mode, policies);
    }

    @Override
    public CompletableFuture<Void> saveAsync(final Extent extent) {
        if (mode == Mode.ASYNCHRONOUS) {
            return super.saveAsync(extent);
        }
        try {
            save(extent);
            return CompletableFuture.completedFuture(null);
        } catch (final IOException | IllegalStateException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    /** Returns the lowest replica count that the keeper may assume. It learns of a commit only with the answer. */
    int knownReplicas(final Extent extent) {
        final int replicas = extent.segments().size();
        return isPending(extent.id())
                ? Math.min(replicas, earlierReplicas.getOrDefault(extent.id(), replicas))
                : replicas;
    }

    /** A blocking save follows the generations that are being recorded, and keeps them. */
    @Override
    public void save(final Extent extent) throws IOException {
        final long shown = generationOf(extent.id());
        while (isPending(extent.id()) && commitNext()) {
            history.count("save behind a pending generation");
        }
        super.save(
                extent.generation() < shown
                        ? extent
                        : extent.withGeneration(Math.max(extent.generation(), generationOf(extent.id()))));
    }

    @Override
    protected void apply(final long id, final @Nullable Extent extent, final Fate fate) {
        final Extent earlier = onDisk(id);
        if (earlier != null) {
            earlierReplicas.put(id, earlier.segments().size());
        }
        super.apply(id, extent, fate);
        if (onDisk(id) != null) {
            deleted.remove(id);
        } else if (earlier != null) {
            deleted.add(id);
        }
        commitListener.run();
    }
}
