package io.stowage.server.health;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the finding for chunks on which more is allocated than they can hold. The totals of a pool hide such a chunk,
 * although writes to its extents can fail.
 */
final class OverfullFindings {
    private OverfullFindings() {}

    static void add(final List<Finding> findings, final Fleet fleet) {
        final List<Concern> overfull = new ArrayList<>();
        // Other chunks have a finding of their own, and their capacity may be outdated.
        for (final ChunkRow chunk :
                fleet.chunks(each -> each.health() == Health.HEALTHY && each.adminState() == AdminState.IN_USE)) {
            final List<String> tiers = new ArrayList<>();
            addTier(tiers, Tier.CAPACITY, chunk.capacityAllocated(), chunk.capacityBytes());
            addTier(tiers, Tier.PERFORMANCE, chunk.performanceAllocated(), chunk.performanceBytes());
            if (!tiers.isEmpty()) {
                overfull.add(new Concern("chunk", chunk.chunk(), fleet.name(chunk), String.join("; ", tiers)));
            }
        }
        if (!overfull.isEmpty()) {
            findings.add(Finding.of(
                    HealthCode.CHUNK_OVERFULL,
                    Figures.count(overfull.size(), "chunk") + " with more space allocated than available:"
                            + " writes can fail",
                    overfull));
        }
    }

    private static void addTier(final List<String> tiers, final Tier tier, final long allocated, final long capacity) {
        if (allocated > capacity) {
            tiers.add(Figures.bytes(allocated - capacity) + " more than the " + Figures.bytes(capacity) + " of its "
                    + tier + " tier");
        }
    }
}
