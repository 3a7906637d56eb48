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

    /**
     * The server's totals for the extent manager, and those of the listings.
     *
     * @param state whether the server's totals can be compared.
     * @param recordedSegments the segments that were last reported, including those of unwritten extents.
     * @param recordedBytes their nominal size.
     * @param listedSegments the segments on the disks, including leftovers, but not those of deleted extents.
     * @param listedBytes their nominal size according to the plan's kinds; a segment without one counts as 0.
     */
    public record Totals(
            State state, long recordedSegments, long recordedBytes, long listedSegments, long listedBytes) {
        /** Whether the server's totals describe what is on the disks. Only current ones can contradict a plan. */
        public enum State {
            /** They count nearly all listed segments. */
            CURRENT,
            /** The server was restored from a backup, or the disks have many segments that it does not count. */
            OUTDATED,
            /** The extent manager has never reported to this server. */
            MISSING
        }
    }

    /** The result of checking the kinds. */
    record Checks(Totals totals, List<String> contradictions, long deletedSurplus, long keptSurplus) {}

    private final ExtentTable table;
    private final @Nullable TableIdentity basis;
    private final @Nullable TableIdentity identity;
    private final List<Entry> entries;
    private final List<Integer> unlisted;
    private final int listedChunks;
    private final Checks checks;

    RebuildPlan(
            final ExtentTable table,
            final @Nullable TableIdentity identity,
            final List<Entry> entries,
            final List<Integer> unlisted,
            final int listedChunks,
            final Checks checks) {
        this.listedChunks = listedChunks;
        this.checks = checks;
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

    /** {@return the server's totals, and those of the listings} */
    public Totals totals() {
        return checks.totals;
    }

    /**
     * Describes how the kinds contradict the server's totals or the listings as a whole. A plan with a contradiction
     * cannot be applied. A contradiction within one extent only makes that extent ambiguous.
     *
     * @return one sentence for each contradiction; normally none.
     */
    public List<String> contradictions() {
        return checks.contradictions;
    }

    /** {@return the number of up-to-date segments that the keeper will delete, because repairs left them or they were confirmed} */
    public long deletedSurplus() {
        return checks.deletedSurplus;
    }

    /**
     * Counts the replicas beyond their kind's count that repairs do not explain. They stay in their extents, which then
     * have more replicas. If most extents of a kind have them, they may be shards, so those that the table does not know
     * are ambiguous.
     *
     * @return the number of segments that are kept until {@link TableRebuild#confirmSurplus}.
     */
    public long keptSurplus() {
        return checks.keptSurplus;
    }

    /**
     * Stores the entries, and last an identity that the server accepts. It changes no disk. After a failure or a crash,
     * plan and apply again.
     *
     * @throws IOException if the table fails.
     * @throws StowageException if a chunk did not answer, the plan has {@link #contradictions}, or a keeper has used the
     *     table since the plan was made.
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
     * @throws StowageException if another chunk did not answer, the plan has {@link #contradictions}, or a keeper has
     *     used the table since the plan was made.
     */
    public void applyWithout(final Collection<Integer> chunks) throws IOException {
        if (!checks.contradictions.isEmpty()) {
            throw new StowageException(String.join("; ", checks.contradictions)
                    + "; correct the kinds and plan again, or confirm them if they are right");
        }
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
        text.append("segments listed: " + totals().listedSegments + " with " + totals().listedBytes + " bytes\n");
        text.append("segments recorded by the server: " + totals().recordedSegments + " with " + totals().recordedBytes
                + " bytes (" + totals().state.name().toLowerCase(Locale.ROOT) + ")\n");
        contradictions().forEach(each -> text.append("contradiction: " + each + '\n'));
        text.append("surplus segments that are kept until confirmed: " + keptSurplus() + '\n');
        return text + "surplus segments that the keeper will delete: " + deletedSurplus() + "\nchunks listed: "
                + listedChunks + "\nchunks that did not answer: " + (unlisted.isEmpty() ? "none" : unlisted);
    }
}
