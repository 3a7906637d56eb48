package io.stowage.client.keeper.internal.table;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.ExtentTable;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;

/**
 * Remembers the changes that closed keepers have left pending. A new keeper on the same table object would not know of
 * them, and would admit writes to a layout that one of them then replaces.
 */
final class AbandonedChanges {
    /**
     * A pending future refers to its keeper and so to the table, which would then never be collected. Whoever can still
     * make a change holds its future, so a weak reference is enough.
     */
    private static final Map<ExtentTable, List<WeakReference<CompletableFuture<?>>>> BY_TABLE =
            Collections.synchronizedMap(new WeakHashMap<>());

    private AbandonedChanges() {}

    static void add(final ExtentTable table, final List<CompletableFuture<?>> changes) {
        if (!changes.isEmpty()) {
            BY_TABLE.put(
                    table,
                    changes.stream()
                            .map(WeakReference<CompletableFuture<?>>::new)
                            .toList());
        }
    }

    static void requireNone(final ExtentTable table) {
        final List<WeakReference<CompletableFuture<?>>> changes = BY_TABLE.isEmpty() ? null : BY_TABLE.get(table);
        if (changes == null) {
            return;
        }
        table.pollChanges();
        if (changes.stream().map(WeakReference::get).anyMatch(change -> change != null && !change.isDone())) {
            throw new StowageException("a closed keeper has left changes pending in this table; try again later,"
                    + " or close the table and open it again");
        }
        BY_TABLE.remove(table);
    }
}
