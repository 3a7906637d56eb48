package io.stowage.client.keeper.internal.table;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cluster.ChunkMap;

/** Reads the extents' policies, without the nodes and zones that the server would refuse. */
@SuppressWarnings("doclint:missing")
public final class Policies {
    private final TableAccess table;
    private final ChunkMap chunks;

    public Policies(final TableAccess table, final ChunkMap chunks) {
        this.table = table;
        this.chunks = chunks;
    }

    /**
     * Returns an extent's policy, with its attached node or preferred zone cleared if no known chunk is there, because
     * the server might refuse it. Throws {@link TableUnavailableException} if the table fails.
     */
    public ExtentPolicy policy(final Extent extent) {
        return chunks.withKnownLocations(table.policy(extent));
    }

    /**
     * Like {@link #policy}, but returns the empty policy if the table throws, because a preference must not block a
     * repair.
     */
    public ExtentPolicy policyOrNone(final Extent extent) {
        return chunks.withKnownLocations(table.policyOrNone(extent));
    }
}
