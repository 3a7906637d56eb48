package io.stowage.client.keeper;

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
        SegmentGuard guard,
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
        final DiskAccess disks = new DiskAccess(daemons);

        final Lease lease = new Lease(settings);
        final Listings listings = new Listings(chunks, disks);
        final SiblingCheck siblings = new SiblingCheck(accounting, listings, chunks, lease);
        final DiskSurvey survey = new DiskSurvey(chunks, disks, access, settings.surveyTimeoutNs);
        final TableProof proof = new TableProof(access, table.loadTableIdentity(), extents, survey, settings.random);
        final TableDoubts doubts = new TableDoubts(proof, listings);
        final SegmentGuard guard = new SegmentGuard(
                daemons,
                access,
                chunks,
                listings,
                siblings,
                proof,
                doubts,
                lease,
                new Fencing(daemons.usesFencing(), proof, lease));
        accounting.setLayoutListeners(
                extent -> {
                    proof.onInserted();
                    doubts.onAllocated(extent);
                },
                (before, after) -> {
                    proof.onChanged(before.id());
                    listings.onChanged(before, after, chunk -> siblings.generation(before, chunk));
                });
        return new KeeperComponents(
                settings,
                accounting,
                chunks,
                disks,
                calls,
                new OrphanCollector(guard, disks, calls),
                new KeeperCounters(),
                new ReportRequests(),
                new WriteGate(guard),
                guard,
                new DestinationCheck(guard, disks, calls),
                new HungDisks());
    }

    Listings listings() {
        return guard.listings();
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
        return guard.sources(extent).stream()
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
