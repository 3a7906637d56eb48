package io.stowage.client.keeper.internal.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentTable;
import java.lang.ref.WeakReference;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AbandonedChangesTest {
    @Test
    void shouldNotKeepADiscardedTableInMemory() {
        final WeakReference<ExtentTable> table = new WeakReference<>(abandoned());

        System.gc();

        assertThat(table.get()).isNull();
    }

    @Test
    void shouldRememberAChangeThatTheTableCanStillComplete() {
        final StalledTable table = abandoned();

        System.gc();

        assertThatThrownBy(() -> AbandonedChanges.requireNone(table)).hasMessageContaining("has left changes pending");
        table.change.complete(null);
        AbandonedChanges.requireNone(table);
    }

    private static StalledTable abandoned() {
        final StalledTable table = new StalledTable();
        // Like a keeper's callback, this one refers to the table.
        var _ = table.change.thenRun(table::extents);
        AbandonedChanges.add(table, List.of(table.change));
        return table;
    }

    private static final class StalledTable implements ExtentTable {
        private final CompletableFuture<Void> change = new CompletableFuture<>();

        @Override
        public Collection<Extent> extents() {
            return List.of();
        }

        @Override
        public @Nullable Extent extent(final long id) {
            return null;
        }

        @Override
        public void save(final Extent extent) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void remove(final long id) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean wasDeleted(final long id) {
            return false;
        }
    }
}
