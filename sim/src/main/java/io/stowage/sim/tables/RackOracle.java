package io.stowage.sim.tables;

import io.stowage.client.keeper.Chunk;
import java.util.Collection;
import java.util.concurrent.TimeUnit;

/** Checks the part of S31 that needs a survival rule: an acknowledged write is in two racks, except in an outage. */
final class RackOracle {
    private final History history;
    private final Cluster cluster;

    RackOracle(final History history, final Cluster cluster) {
        this.history = history;
        this.cluster = cluster;
    }

    /** Returns whether the chunks are in more than one rack. Without the rule, there is only one. */
    boolean span(final Collection<Integer> chunks) {
        return chunks.stream().map(this::rackOf).distinct().count() > 1;
    }

    private String rackOf(final int chunk) {
        return cluster.rackOf(cluster.disk(chunk).node);
    }

    /** Notes the outages of which the server has told a process. */
    void observe(final ReplicaManager manager) {
        if (manager.keeper.knowsChunks()) {
            for (final int id : cluster.disks.keySet()) {
                final Chunk chunk = manager.keeper.chunk(id);
                if (chunk == null || !chunk.isAlive() || chunk.isLost()) {
                    manager.seenAbsent.add(id);
                }
            }
        }
    }

    /** Judges a write that was sent to both racks. */
    void onAcknowledged(final ReplicaManager manager, final long stamp, final Collection<Integer> storedOn) {
        // A keeper waives a rack that has held up its writes for a third of the timeout.
        if (TimeUnit.MILLISECONDS.toNanos(manager.runningMs) >= manager.settings.timeoutNs / 3) {
            return;
        }
        observe(manager);
        history.count("write checked under the survival rule");
        history.require(
                span(storedOn) || manager.seenAbsent.stream().anyMatch(absent -> isInOtherRack(absent, storedOn)),
                ReplicaOracle.INVARIANT,
                () -> Cells.describe(stamp) + " was acknowledged, but " + storedOn + " are in one rack");
    }

    private boolean isInOtherRack(final int chunk, final Collection<Integer> others) {
        return others.stream().noneMatch(other -> rackOf(other).equals(rackOf(chunk)));
    }
}
