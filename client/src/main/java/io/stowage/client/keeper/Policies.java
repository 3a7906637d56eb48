package io.stowage.client.keeper;

/** Reads the extents' policies, without the nodes and zones that the server would refuse. */
final class Policies {
    private final TableAccess table;
    private final ChunkMap chunks;

    Policies(final TableAccess table, final ChunkMap chunks) {
        this.table = table;
        this.chunks = chunks;
    }

    /**
     * Returns an extent's policy, with its attached node or preferred zone cleared if no known chunk is there, because
     * the server might refuse it. Throws {@link TableUnavailableException} if the table fails.
     */
    ExtentPolicy policy(final Extent extent) {
        return chunks.withKnownLocations(table.policy(extent));
    }

    /**
     * Like {@link #policy}, but returns the empty policy if the table throws, because a preference must not block a
     * repair.
     */
    ExtentPolicy policyOrNone(final Extent extent) {
        return chunks.withKnownLocations(table.policyOrNone(extent));
    }
}
