package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.BlockCopier;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.TieredDisks;
import io.stowage.client.keeper.internal.basics.CounterValues;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the keeper's disks share with its reads and writes. It exists before the keeper, which needs the disks. */
@SuppressWarnings("doclint:missing")
public final class ReplicaLink {
    public final CounterValues counters = new CounterValues();

    final ReplicaSettings settings;
    final DaemonCalls calls;
    final Generations generations = new Generations();

    /** Null until the keeper exists, and in a table's rebuild, which only lists. */
    private @Nullable ReplicaAccess access;

    public ReplicaLink(final ReplicaSettings settings, final int manager) {
        this.settings = settings;
        calls = new DaemonCalls(settings, manager, counters);
    }

    /** {@return how many replicas a write needs, or 0 for half of them} */
    public int writeQuorum() {
        return settings.writeQuorum;
    }

    /** Creates the disks that the keeper is to call. */
    public TieredDisks newDisks() {
        final TieredDisks own = new ReplicaDisks(this);
        return settings.disks == null ? own : settings.disks.apply(own);
    }

    /** Notes a generation that all new ones must exceed. */
    public void onSeen(final long generation) {
        generations.onSeen(generation);
    }

    void bind(final ReplicaAccess keeper) {
        access = keeper;
    }

    BlockCopier newCopier(
            final Extent extent,
            final Chunk source,
            final ExtentKind target,
            final List<Chunk> destinations,
            final int blockBytes,
            final FencingToken token) {
        return new ReplicaCopier(
                Objects.requireNonNull(access), calls, extent, source, target, destinations, blockBytes, token);
    }

    /** Returns 0 while there is no epoch. */
    long epoch() {
        return access == null ? 0 : access.epoch();
    }

    static void requireFencing(final boolean isUsed) {
        if (!isUsed) {
            throw new StowageException("the disks of Replicas.Context.disks must use fencing; pass on usesFencing,"
                    + " fence and deleteFenced to the SDK's disks");
        }
    }
}
