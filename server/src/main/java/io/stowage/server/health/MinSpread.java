package io.stowage.server.health;

import io.stowage.client.blocking.ConfigRow;
import io.stowage.codecs.ConfigKey;
import java.util.List;

/** The setting {@code MIN_SPREAD}: whether the segments of an extent may share a node. */
public final class MinSpread {
    private MinSpread() {}

    /** Whether each segment needs a node of its own; else a chunk is enough. */
    public static boolean isNode(final List<ConfigRow> config) {
        return config.stream().anyMatch(row -> row.key() == ConfigKey.MIN_SPREAD && row.value() != 0);
    }

    /** A single node has no choice. Nodes count whatever their state: it is while the others are away that one gets all replicas. */
    static void addFinding(final List<Finding> findings, final Observation seen) {
        if (!seen.areNodesApart() && seen.status().nodes() > 1) {
            findings.add(Finding.of(
                    HealthCode.MIN_SPREAD_CHUNK,
                    "the cluster has " + Figures.count(seen.status().nodes(), "node")
                            + ", but all replicas of an extent may still share one",
                    List.of()));
        }
    }
}
