package io.stowage.client.keeper;

import io.stowage.client.StowageException;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What a {@link TableRebuild} has found, and would store in the table. */
public final class RebuildPlan {
    private static final int BATCH = 4_096;
    private static final int EXAMPLES = 10;

    /** How the disks compare with the table for one extent. */
    public enum Outcome {
        /** The table's entry is right. */
        UNCHANGED,
        /** The extent is on the disks, but not in the table. It may have been deleted shortly before the loss. */
        FOUND,
        /** It has other chunks, or another tier, than the table says. */
        MOVED,
        /** The table has an older generation, or other stale segments. */
        OUTDATED,
        /** It is not certain which segments have its data. They are all kept, and it cannot be read. */
        AMBIGUOUS,
        /** Too few segments have its last known write: it was deleted or is lost. What remains is kept, and it cannot be read. */
        MISSING
    }

    /**
     * The result for one extent.
     *
     * @param id the extent id.
     * @param outcome how the disks compare with the table.
     * @param extent the entry to store, or null if its kind is unknown; it is then among the
     *     {@link ExtentKeeper#unknownExtents unknown extents}, whose reads you must fail. If it is ambiguous or missing, all of its
     *     segments are stale, so the keeper lists it as {@link ExtentKeeper#lostExtents lost}.
     * @param reason why it is ambiguous or missing; otherwise empty.
     */
    public record Entry(long id, Outcome outcome, @Nullable Extent extent, String reason) {}

    private final ExtentTable table;
    private final @Nullable TableIdentity basis;
    private final @Nullable TableIdentity identity;
    private final List<Entry> entries;
    private final List<Integer> unlisted;
    private final int listedChunks;
    private final long surplus;

    RebuildPlan(
            final ExtentTable table,
            final @Nullable TableIdentity identity,
            final List<Entry> entries,
            final List<Integer> unlisted,
            final int listedChunks,
            final long surplus) {
        this.listedChunks = listedChunks;
        this.surplus = surplus;
        this.table = table;
        basis = table.loadTableIdentity();
        this.identity = identity;
        this.entries = entries;
        this.unlisted = unlisted;
    }

    /**
     * Lists the extents with one outcome. Extents that the table records as deleted have none.
     *
     * @param outcome the outcome.
     * @return the entries, ordered by id.
     */
    public List<Entry> entries(final Outcome outcome) {
        return entries.stream().filter(entry -> entry.outcome == outcome).toList();
    }

    /** {@return the ids of the chunks that did not answer, including lost ones that have not been removed} A chunk also counts if it
     * lists nothing although it should, as when it is not mounted, or if the server may have forgotten it. */
    public List<Integer> unlistedChunks() {
        return unlisted;
    }

    /**
     * Stores the entries, and last an identity that the server accepts. It changes no disk. After a failure or a crash,
     * plan and apply again.
     *
     * @throws IOException if the table fails.
     * @throws StowageException if a chunk did not answer, or a keeper has used the table since the plan was made.
     */
    public void apply() throws IOException {
        applyWithout(List.of());
    }

    /**
     * Applies the plan although chunks did not answer. <b>Extents and writes that only they hold are given up.</b>
     * Ambiguous extents stay unreadable until {@link ExtentKeeper#salvage}.
     *
     * @param chunks the ids of all {@link #unlistedChunks}, as confirmed by an operator.
     * @throws IOException if the table fails.
     * @throws StowageException if another chunk did not answer, or a keeper has used the table since the plan was made.
     */
    public void applyWithout(final Collection<Integer> chunks) throws IOException {
        if (!chunks.containsAll(unlisted)) {
            throw new StowageException(
                    "chunks " + unlisted
                            + " did not answer, and may hold newer data; start their daemons and plan again, or name them to go on without them");
        }
        if (!Objects.equals(basis, table.loadTableIdentity())) {
            throw new StowageException("the table has changed since the plan was made; plan again");
        }
        final List<Extent> changed = entries.stream()
                .filter(entry -> entry.outcome != Outcome.UNCHANGED)
                .map(Entry::extent)
                .filter(Objects::nonNull)
                .toList();
        for (int from = 0; from < changed.size(); from += BATCH) {
            table.saveTogether(changed.subList(from, Math.min(changed.size(), from + BATCH)));
        }
        if (identity != null) {
            table.saveTableIdentity(identity);
        }
    }

    /** {@return a summary for operators: the number of extents with each outcome, and examples of the problems} */
    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder();
        for (final Outcome outcome : Outcome.values()) {
            final List<Entry> group = entries(outcome);
            text.append(outcome.name().toLowerCase(Locale.ROOT) + ": " + group.size() + '\n');
            group.stream()
                    .limit(EXAMPLES)
                    .filter(entry -> !entry.reason.isEmpty())
                    .forEach(entry -> text.append("  extent " + entry.id + ": " + entry.reason + '\n'));
        }
        return text + "surplus segments that the keeper will delete: " + surplus + "\nchunks listed: " + listedChunks
                + "\nchunks that did not answer: " + (unlisted.isEmpty() ? "none" : unlisted);
    }
}
