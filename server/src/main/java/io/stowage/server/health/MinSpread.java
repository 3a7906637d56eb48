package io.stowage.server.health;

import io.stowage.client.blocking.ConfigRow;
import io.stowage.codecs.ConfigKey;
import java.util.List;

/** Interprets the {@code MIN_SPREAD} setting, which determines whether the segments of an extent may share a node. */
public final class MinSpread {
    private MinSpread() {}

    /** Returns whether each segment of an extent needs a separate node, rather than just a separate chunk. */
    public static boolean isNode(final List<ConfigRow> config) {
        return config.stream().anyMatch(row -> row.key() == ConfigKey.MIN_SPREAD && row.value() != 0);
    }

    /**
     * Adds a warning if segments may share a node although the cluster has several. Unavailable nodes count too,
     * because that is exactly when one node would get all replicas.
     */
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
