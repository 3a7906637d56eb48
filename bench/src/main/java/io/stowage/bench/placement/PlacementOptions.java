package io.stowage.bench.placement;

import java.nio.file.Path;
import java.util.List;

/**
 * Options of the placement benchmark.
 *
 * @param chunks the cluster sizes for timing.
 * @param fullPercents the percentages of full chunks, each timed separately.
 * @param decisions the decisions per batch.
 * @param batches the batches per round.
 * @param rounds the rounds per policy and cluster.
 * @param fillChunks the cluster sizes for measuring evenness.
 * @param segmentsPerUnit the segments that fit on the smallest chunk during a fill.
 * @param feasibilityClusters the number of random clusters for the feasibility check, and of unequal sites.
 * @param withPeers whether to measure HDFS and Ozone.
 * @param withCrush whether to measure CRUSH.
 * @param directory the directory for the cluster files.
 */
public record PlacementOptions(
        List<Integer> chunks,
        List<Integer> fullPercents,
        int decisions,
        int batches,
        int rounds,
        List<Integer> fillChunks,
        int segmentsPerUnit,
        int feasibilityClusters,
        boolean withPeers,
        boolean withCrush,
        long seed,
        Path directory) {
    /** The fraction of the capacity to which clusters are filled. */
    public static final double FILL_SHARE = 0.8;

    /** The size of each cluster in the feasibility check. */
    public static final int FEASIBILITY_CHUNKS = 100;

    /** Checks the options. */
    public PlacementOptions {
        chunks = List.copyOf(chunks);
        fullPercents = List.copyOf(fullPercents);
        fillChunks = List.copyOf(fillChunks);
        for (final int percent : fullPercents) {
            if (percent < 0 || percent > 99) {
                throw new IllegalArgumentException("the share of full chunks must be between 0 and 99, not " + percent);
            }
        }
        if (decisions < 1 || batches < 1 || rounds < 1) {
            throw new IllegalArgumentException("decisions, batches and rounds must be at least 1");
        }
    }
}
