package io.stowage.bench.load;

import io.stowage.bench.harness.BenchException;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.TableIdentity;
import java.io.IOException;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** A table whose blocking commits take longer, like those of a distant or busy database. */
record SlowCommits(ExtentTable table, long delayMs) implements ExtentTable {
    void delay() {
        try {
            Thread.sleep(delayMs);
        } catch (final InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new BenchException("interrupted");
        }
    }

    @Override
    public Collection<Extent> extents() {
        return table.extents();
    }

    @Override
    public @Nullable Extent extent(final long id) {
        return table.extent(id);
    }

    @Override
    public void save(final Extent extent) throws IOException {
        delay();
        table.save(extent);
    }

    @Override
    public void saveTogether(final Collection<Extent> batch) throws IOException {
        delay();
        table.saveTogether(batch);
    }

    @Override
    public void remove(final long id) throws IOException {
        delay();
        table.remove(id);
    }

    @Override
    public boolean wasDeleted(final long id) {
        return table.wasDeleted(id);
    }

    @Override
    public @Nullable TableIdentity loadTableIdentity() {
        return table.loadTableIdentity();
    }

    @Override
    public void saveTableIdentity(final TableIdentity identity) throws IOException {
        delay();
        table.saveTableIdentity(identity);
    }
}
