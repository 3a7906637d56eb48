package io.stowage.client.keeper;

import java.util.HashSet;
import java.util.Set;
import org.agrona.ErrorHandler;

/**
 * The components and state that the classes of one keeper share.
 *
 * @param copying the ids of the extents with a running copy or conversion; each has at most one.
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

    /** Returns an extent's policy, without any node or zone that the server might not know. */
    ExtentPolicy policy(final Extent extent) {
        return chunks.withKnownLocations(books.table().policy(extent));
    }

    /**
     * Like {@link #policy}, but returns the empty policy if the table throws, because a preference must not block a
     * repair.
     */
    ExtentPolicy policyOrNone(final Extent extent) {
        return chunks.withKnownLocations(books.table().policyOrNone(extent));
    }
}
