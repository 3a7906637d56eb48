package io.stowage.testkit.replicas;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.TableIdentity;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A table whose commits a test can hold or fail. */
class MemoryTable implements ExtentTable {
    /** What happens to the asynchronous changes. */
    enum Commits {
        STORED,
        HELD,
        NOT_STORED,
        UNCERTAIN
    }

    private record Change(Runnable store, CompletableFuture<Void> future) {}

    private final Map<Long, Extent> shown = new TreeMap<>();
    private final Map<Long, Extent> durable = new TreeMap<>();
    private final Set<Long> deleted = new HashSet<>();
    private final Queue<Change> pending = new ArrayDeque<>();
    private TableIdentity identity = TableIdentity.UNASSIGNED;

    Commits commits = Commits.STORED;
    ExtentPolicy policy = ExtentPolicy.NONE;

    /** Like the SQL tables, it keeps an extent's later generations in memory only. */
    static final class Recording extends MemoryTable {
        @Override
        public CompletableFuture<Void> recordWriteAsync(final long id, final long generation) {
            return raiseGeneration(id, generation);
        }
    }

    /** Returns what a restart finds. */
    MemoryTable afterCrash() {
        final MemoryTable next = this instanceof Recording ? new Recording() : new MemoryTable();
        next.shown.putAll(durable);
        next.durable.putAll(durable);
        next.deleted.addAll(deleted);
        next.identity = identity;
        next.policy = policy;
        return next;
    }

    @Override
    public Collection<Extent> extents() {
        return List.copyOf(shown.values());
    }

    @Override
    public @Nullable Extent extent(final long id) {
        return shown.get(id);
    }

    @Override
    public ExtentPolicy policy(final Extent extent) {
        return policy;
    }

    @Override
    public boolean wasDeleted(final long id) {
        return deleted.contains(id);
    }

    @Override
    public TableIdentity loadTableIdentity() {
        return identity;
    }

    @Override
    public void save(final Extent extent) {
        final Runnable store = saving(extent);
        pollChanges();
        store.run();
    }

    private Runnable saving(final Extent extent) {
        final boolean lowers = extent.generation() < generation(extent.id());
        return () -> {
            final Extent stored =
                    lowers ? extent : extent.withGeneration(Math.max(extent.generation(), generation(extent.id())));
            shown.put(stored.id(), stored);
            durable.put(stored.id(), stored);
        };
    }

    long generation(final long id) {
        return shown.containsKey(id) ? Objects.requireNonNull(shown.get(id)).generation() : 0;
    }

    @Override
    public void remove(final long id) {
        shown.remove(id);
        durable.remove(id);
        deleted.add(id);
    }

    @Override
    public void saveTableIdentity(final TableIdentity next) {
        identity = next;
    }

    @Override
    public CompletableFuture<Void> saveAsync(final Extent extent) {
        return submit(saving(extent));
    }

    @Override
    public CompletableFuture<Void> removeAsync(final long id) {
        return submit(() -> remove(id));
    }

    @Override
    public CompletableFuture<Void> saveTableIdentityAsync(final TableIdentity next) {
        return submit(() -> saveTableIdentity(next));
    }

    final CompletableFuture<Void> raiseGeneration(final long id, final long generation) {
        final Runnable raise = () ->
                shown.computeIfPresent(id, (_, now) -> now.withGeneration(Math.max(generation, now.generation())));
        if (generation(id) > 0) {
            raise.run();
            return CompletableFuture.completedFuture(null);
        }
        return submit(() -> {
            raise.run();
            durable.computeIfPresent(id, (_, _) -> shown.get(id));
        });
    }

    private CompletableFuture<Void> submit(final Runnable store) {
        final Change change = new Change(store, new CompletableFuture<>());
        pending.add(change);
        return change.future;
    }

    @Override
    public int pollChanges() {
        int work = 0;
        for (Change change; commits != Commits.HELD && (change = pending.poll()) != null; work++) {
            switch (commits) {
                case NOT_STORED -> change.future.completeExceptionally(new IOException("the database is down"));
                case UNCERTAIN ->
                    change.future.completeExceptionally(new IllegalStateException("the commit timed out"));
                case STORED, HELD -> {
                    change.store.run();
                    change.future.complete(null);
                }
            }
        }
        return work;
    }
}
