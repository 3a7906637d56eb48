package io.stowage.client.sql;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.client.sql.internal.DeletedIds;
import io.stowage.client.sql.internal.ExtentRows;
import io.stowage.client.sql.internal.IdentityRow;
import io.stowage.client.sql.internal.PropertyRows;
import io.stowage.client.sql.internal.SqlDatabase;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Changes that share a transaction, reduced to each row's value before and after it.
 *
 * <p>{@link #add} and {@link #publish} use the table's memory, and run on the keeper's thread. {@link #commit} uses only
 * the database, and may run on another thread in between. A batch is filled only once the previous one has ended.
 */
final class Batch {
    /** The values of a row; null if it does not exist. */
    private record Edit<T>(@Nullable T before, @Nullable T after) {}

    private final SqlDatabase database;
    private final DeletedIds deleted;
    private final Contents contents;
    private final Map<Long, Edit<Extent>> extents = new LinkedHashMap<>();
    private final Map<String, Edit<String>> properties = new LinkedHashMap<>();
    private final List<Change.DeletionLookup> lookups = new ArrayList<>();
    private final TableIdentity previousIdentity;
    private @Nullable TableIdentity nextIdentity;
    private int removals;
    private Set<Long> foundDeleted = Set.of();

    Batch(final SqlDatabase database, final DeletedIds deleted, final Contents contents) {
        this.database = database;
        this.deleted = deleted;
        this.contents = contents;
        previousIdentity = contents.identity;
    }

    /**
     * Returns false if a change must wait for the next batch. Nothing follows a removal of the same extent, because its
     * outcome depends on that removal. An extent is not created and removed at once, because a repetition of that
     * transaction would find the ID among the deleted ones.
     */
    boolean accepts(final Change change) {
        return switch (change) {
            case Change.Save save -> !removes(save.extent().id());
            case Change.Write write -> !removes(write.id());
            case Change.Removal removal -> !creates(removal.id());
            default -> true;
        };
    }

    private boolean removes(final long id) {
        final Edit<Extent> edit = removals == 0 ? null : extents.get(id);
        return edit != null && edit.after == null;
    }

    private boolean creates(final long id) {
        final Edit<Extent> edit = extents.get(id);
        return edit != null && edit.before == null;
    }

    /** Applies a queued write at once if its extent's first generation has become durable meanwhile. */
    boolean applyWithoutCommit(final Change change) {
        return change instanceof Change.Write write
                && !extents.containsKey(write.id())
                && contents.raiseGeneration(write.id(), write.generation());
    }

    /**
     * Adds a change that the batch {@link #accepts}.
     *
     * @throws IOException if it records a write to an extent that does not exist. The batch is unchanged.
     */
    void add(final Change change) throws IOException {
        switch (change) {
            case Change.Save save -> addSave(save);
            case Change.Removal removal -> addRemoval(removal.id());
            case Change.Write write -> addWrite(write);
            case Change.Property(String key, String value) ->
                properties.put(key, new Edit<>(contents.properties.get(key), value));
            case Change.Identity identity -> nextIdentity = identity.identity();
            case Change.DeletionLookup lookup -> lookups.add(lookup);
        }
    }

    private void addSave(final Change.Save save) {
        final Extent saved = save.extent();
        final Edit<Extent> edit = editOf(saved.id());
        final Extent after =
                edit.after == null || save.lowersGeneration() ? saved : atLeast(saved, edit.after.generation());
        extents.put(saved.id(), new Edit<>(edit.before, after));
    }

    private void addRemoval(final long id) {
        removals++;
        final Edit<Extent> edit = editOf(id);
        if (edit.before != null) {
            extents.put(id, new Edit<>(edit.before, null));
        }
    }

    private void addWrite(final Change.Write write) throws IOException {
        final Edit<Extent> edit = editOf(write.id());
        if (edit.after == null) {
            throw new IOException("extent " + write.id() + " does not exist");
        }
        extents.put(write.id(), new Edit<>(edit.before, atLeast(edit.after, write.generation())));
    }

    private Edit<Extent> editOf(final long id) {
        final Edit<Extent> edit = extents.get(id);
        if (edit != null) {
            return edit;
        }
        final Extent current = contents.extents.get(id);
        return new Edit<>(current, current);
    }

    private Edit<String> editOf(final String key) {
        return Objects.requireNonNull(properties.get(key));
    }

    private static Extent atLeast(final Extent extent, final long generation) {
        return extent.generation() < generation ? extent.withGeneration(generation) : extent;
    }

    /** Returns whether a commit is needed. Even a removal of nothing needs one, because it settles an uncertain commit. */
    boolean hasWrites() {
        return !extents.isEmpty() || removals > 0 || !properties.isEmpty() || nextIdentity != null;
    }

    /** Stores the changes and answers the lookups. Fails like {@link SqlDatabase#commit}. */
    void commit() throws IOException {
        database.commit(this::write, this::undo);
    }

    /** Answers the lookups of a batch without writes. */
    void read() throws IOException {
        foundDeleted = database.read(this::findDeleted);
    }

    private Set<Long> findDeleted() throws SQLException {
        return Set.copyOf(
                deleted.findAmong(lookups.stream().map(lookup -> lookup.id).toList()));
    }

    private void write() throws SQLException {
        foundDeleted = findDeleted();
        final List<Extent> saved = new ArrayList<>(extents.size());
        final List<Long> removed = new ArrayList<>();
        final List<Long> possiblyReused = new ArrayList<>();
        extents.forEach((id, edit) -> {
            if (edit.after == null) {
                removed.add(id);
            } else {
                saved.add(edit.after);
            }
            if (edit.before == null && deleted.mayContain(id)) {
                possiblyReused.add(id);
            }
        });
        deleted.requireAbsent(possiblyReused);
        ExtentRows.write(database, saved);
        ExtentRows.delete(database, removed);
        deleted.addAll(removed);
        PropertyRows.write(database, properties.keySet(), key -> editOf(key).after);
        if (nextIdentity != null) {
            IdentityRow.write(database, nextIdentity);
        }
    }

    private void undo() throws SQLException {
        final List<Extent> restored = new ArrayList<>();
        final List<Long> created = new ArrayList<>();
        for (final Map.Entry<Long, Edit<Extent>> entry : extents.entrySet()) {
            final Edit<Extent> edit = entry.getValue();
            if (edit.before == null) {
                created.add(entry.getKey());
            } else {
                restored.add(edit.before);
            }
            if (edit.after == null) {
                deleted.remove(entry.getKey());
            }
        }
        ExtentRows.write(database, restored);
        ExtentRows.delete(database, created);
        PropertyRows.write(database, properties.keySet(), key -> editOf(key).before);
        if (nextIdentity != null) {
            IdentityRow.write(database, previousIdentity);
        }
    }

    /** Makes the changes visible, once they are durable. */
    void publish() {
        extents.forEach(this::publishExtent);
        properties.forEach((key, edit) -> contents.properties.compute(key, (name, old) -> edit.after));
        if (nextIdentity != null) {
            contents.identity = nextIdentity;
        }
        for (final Change.DeletionLookup lookup : lookups) {
            // After an uncertain removal, the database has the deletion until the next commit reverts it.
            lookup.wasDeleted = foundDeleted.contains(lookup.id) && !contents.extents.containsKey(lookup.id);
        }
    }

    private void publishExtent(final Long id, final Edit<Extent> edit) {
        if (edit.after == null) {
            contents.extents.remove(id);
            return;
        }
        final Extent replaced = contents.extents.put(id, edit.after);
        if (replaced != null && edit.before != null && replaced.generation() > edit.before.generation()) {
            // A write was recorded in memory during the commit.
            contents.extents.put(id, atLeast(edit.after, replaced.generation()));
        }
    }
}
