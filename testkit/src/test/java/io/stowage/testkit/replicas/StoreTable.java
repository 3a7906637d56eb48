package io.stowage.testkit.replicas;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.memory.DelayedTable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The table of the store under test, with one policy for all extents. */
class StoreTable extends DelayedTable {
    /** What happens to the asynchronous changes. */
    enum Commits {
        STORED,
        HELD,
        NOT_STORED,
        UNCERTAIN
    }

    /** Like the SQL tables, it keeps an extent's later generations in memory only. */
    static final class Recording extends StoreTable {
        @Override
        public StoreTable emptyLikeThis() {
            return new Recording();
        }

        @Override
        public CompletableFuture<Void> recordWriteAsync(final long id, final long generation) {
            return recordInMemoryAsync(id, generation);
        }
    }

    Commits commits = Commits.STORED;
    ExtentPolicy policy = ExtentPolicy.NONE;

    @Override
    public StoreTable emptyLikeThis() {
        return new StoreTable();
    }

    @Override
    public StoreTable asOnDisk() {
        final StoreTable copy = (StoreTable) super.asOnDisk();
        copy.policy = policy;
        return copy;
    }

    @Override
    public ExtentPolicy policy(final Extent extent) {
        return policy;
    }

    /** A blocking save follows the pending changes, and keeps the generations that they record. */
    @Override
    public void save(final Extent extent) {
        final boolean lowers = extent.generation() < generationOf(extent.id());
        pollChanges();
        final long kept = lowers ? 0 : generationOf(extent.id());
        apply(extent.id(), extent.withGeneration(Math.max(kept, extent.generation())), Fate.STORED);
    }

    @Override
    public void remove(final long id) {
        apply(id, null, Fate.STORED);
    }

    @Override
    public int pollChanges() {
        isStalled = commits == Commits.HELD;
        return super.pollChanges();
    }

    @Override
    protected Fate nextFate() {
        return switch (commits) {
            case STORED, HELD -> Fate.STORED;
            case NOT_STORED -> Fate.REFUSED;
            case UNCERTAIN -> Fate.LOST;
        };
    }

    @Override
    protected void apply(final long id, final @Nullable Extent extent, final Fate fate) {
        super.apply(id, extent, fate);
        if (extent == null && fate == Fate.STORED) {
            deleted.add(id);
        }
    }
}
