package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.TieredDisks;
import org.agrona.collections.Long2ObjectHashMap;

/** What the keeper's disks share with its reads and writes. It exists before the keeper, which needs the disks. */
@SuppressWarnings("doclint:missing")
public final class ReplicaLink {
    final ReplicaSettings settings;
    final DaemonCalls calls;
    final Generations generations = new Generations();

    /** The write of each extent that some replicas may have, and others not. */
    final Long2ObjectHashMap<SegmentChange> unfinishedWrites = new Long2ObjectHashMap<>();

    public ReplicaLink(final ReplicaSettings settings, final int manager) {
        this.settings = settings;
        calls = new DaemonCalls(settings, manager);
    }

    /** Creates the disks that the keeper is to call. */
    public TieredDisks newDisks() {
        return settings.disks.apply(new ReplicaDisks(calls, generations, unfinishedWrites::get));
    }

    /** Notes a generation that all new ones must exceed. */
    public void onSeen(final long generation) {
        generations.onSeen(generation);
    }

    static void requireFencing(final boolean isUsed) {
        if (!isUsed) {
            throw new StowageException("the disks of Replicas.Context.disks must use fencing; pass on usesFencing,"
                    + " fence and deleteFenced to the SDK's disks");
        }
    }
}
