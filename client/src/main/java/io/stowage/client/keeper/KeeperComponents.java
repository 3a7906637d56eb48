package io.stowage.client.keeper;

import io.stowage.client.keeper.internal.guard.Evidence;
import io.stowage.client.keeper.internal.guard.OverwriteRules;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.ErrorHandler;

/** The components and state that the classes of one keeper share. */
record KeeperComponents(
        KeeperSettings settings,
        ExtentAccounting accounting,
        ChunkMap chunks,
        DiskAccess disks,
        CallDispatcher calls,
        OrphanCollector orphans,
        KeeperCounters counters,
        ReportRequests reports,
        WriteGate writes,
        Listings listings,
        SegmentGenerations generations,
        TableProof proof,
        TableDoubts doubts,
        Lease lease,
        Fencing fencing,
        EvidenceCollector evidence,
        Permits permits,
        GuardedTable guardedTable,
        DestinationCheck destinations,
        HungDisks hung) {
    /** Stays below the server's limit for the excluded chunks of a request. */
    private static final int MAX_UNUSABLE = 64;

    static KeeperComponents of(
            final ExtentTable table, final Disks daemons, final KeeperSettings settings, final ErrorHandler errors) {
        final CallDispatcher calls = new CallDispatcher(errors);
        final TableAccess access = new TableAccess(table, calls);
        final Collection<Extent> extents = table.extents();
        final ExtentAccounting accounting = new ExtentAccounting(extents, access);
        final ChunkMap chunks = new ChunkMap();
        final DiskAccess disks = GuardedDisks.readOnly(daemons);

        final Lease lease = new Lease(settings);
        final Listings listings = new Listings(chunks, disks);
        final SegmentGenerations generations = new SegmentGenerations(listings, lease);
        final DiskSurvey survey = new DiskSurvey(chunks, disks, access, settings.surveyTimeoutNs);
        final TableProof proof = new TableProof(access, table.loadTableIdentity(), extents, survey, settings.random);
        final TableDoubts doubts = new TableDoubts(proof, listings);
        final Fencing fencing = new Fencing(disks.usesFencing(), proof, lease);
        final WriteGate writes = new WriteGate(access, lease, fencing, generations);
        final EvidenceCollector evidence =
                new EvidenceCollector(access, chunks, disks, listings, generations, proof, doubts, lease, writes);
        final Permits permits = new Permits(evidence, listings, access);
        final GuardedDisks guardedDisks = new GuardedDisks(daemons, permits, fencing);
        accounting.setLayoutListeners(
                extent -> {
                    proof.onInserted();
                    doubts.onAllocated(extent);
                },
                (before, after) -> {
                    proof.onChanged(before.id());
                    listings.onChanged(before, after, chunk -> generations.generation(before, chunk));
                });
        return new KeeperComponents(
                settings,
                accounting,
                chunks,
                disks,
                calls,
                new OrphanCollector(permits, guardedDisks, access, proof, listings, chunks, disks, calls),
                new KeeperCounters(),
                new ReportRequests(),
                writes,
                listings,
                generations,
                proof,
                doubts,
                lease,
                fencing,
                evidence,
                permits,
                new GuardedTable(accounting, evidence, permits),
                new DestinationCheck(guardedDisks, evidence, access, chunks, listings, disks, calls),
                new HungDisks());
    }

    /** Returns the chunks whose segment of the extent must not be overwritten by a copy within its tier. */
    List<Integer> keptChunks(final Extent extent, final boolean isLastResort) {
        if (listings.strays(extent.id()).isEmpty()) {
            return List.of();
        }
        final Evidence known = evidence.collect(extent);
        return known.strays().stream()
                .filter(stray -> stray.place().tier() == known.entry().tier())
                .filter(stray -> OverwriteRules.reasonToKeep(known, stray, isLastResort) != null)
                .map(stray -> stray.place().chunk())
                .toList();
    }

    /** Returns the chunks that cannot be listed, or on which copies or a deletion of the extent's segment hang. */
    List<Integer> unusableChunks(final long extent) {
        return Stream.of(
                        orphans.stalledChunks(extent).stream(),
                        hung.chunks().stream(),
                        listings().unlistable())
                .flatMap(ids -> ids)
                .distinct()
                .limit(MAX_UNUSABLE)
                .toList();
    }

    /** Returns the chunks to read an extent from: those that the guard allows, except hung ones. */
    List<Integer> sources(final Extent extent) {
        return evidence.collect(extent).sources().stream()
                .filter(chunk -> !hung.chunks().contains(chunk))
                .toList();
    }

    /**
     * Returns an extent's policy, with its attached node or preferred zone cleared if no known chunk is there, because
     * the server might refuse it. Throws {@link TableUnavailableException} if the table fails.
     */
    ExtentPolicy policy(final Extent extent) {
        return chunks.withKnownLocations(accounting.table().policy(extent));
    }

    /**
     * Like {@link #policy}, but returns the empty policy if the table throws, because a preference must not block a
     * repair.
     */
    ExtentPolicy policyOrNone(final Extent extent) {
        return chunks.withKnownLocations(accounting.table().policyOrNone(extent));
    }
}
