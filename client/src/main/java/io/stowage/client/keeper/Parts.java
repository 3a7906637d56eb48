package io.stowage.client.keeper;

import java.util.HashSet;
import java.util.Set;
import org.agrona.ErrorHandler;

/**
 * What the parts of a keeper share.
 *
 * @param copying the extents with a running copy or conversion; each has at most one.
 */
record Parts(
        KeeperSettings settings,
        Books books,
        ChunkMap chunks,
        DiskAccess disks,
        Calls calls,
        Leftovers leftovers,
        ReportRequests reports,
        Set<Long> copying) {

    static Parts of(
            final ExtentTable table, final Disks daemons, final KeeperSettings settings, final ErrorHandler errors) {
        final Calls calls = new Calls(errors);
        final Books books = new Books(table.extents(), new TableAccess(table, calls));
        final ChunkMap chunks = new ChunkMap();
        final DiskAccess disks = new DiskAccess(daemons);

        return new Parts(
                settings,
                books,
                chunks,
                disks,
                calls,
                new Leftovers(books, chunks, disks, calls),
                new ReportRequests(),
                new HashSet<>());
    }

    /** An extent's policy, as it can be sent to the server. */
    ExtentPolicy policy(final Extent extent) {
        return chunks.withKnownLocations(books.table().policy(extent));
    }

    /** The same, or none if it cannot be read: a preference must not hold up a repair. */
    ExtentPolicy policyOrNone(final Extent extent) {
        return chunks.withKnownLocations(books.table().policyOrNone(extent));
    }
}
