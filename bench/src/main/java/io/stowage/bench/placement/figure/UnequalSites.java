package io.stowage.bench.placement.figure;

/**
 * How much one policy can place on small sites of unequal nodes, and rebuild after a node is lost. Fractions are
 * relative to the optimal number of extents.
 *
 * @param meanPlaced the mean fraction placed before the first refusal, without headroom.
 * @param worstPlaced the same fraction for the worst site.
 * @param sitesBelow99Percent the number of sites with a fraction below 0.99.
 * @param roomKept a description of the policy's rebuild headroom.
 * @param meanPlacedWithRoom the mean fraction placed with that headroom.
 * @param losses the number of simulated node losses, one per node.
 * @param lossesRebuilt losses for which every segment found a destination.
 * @param segmentsLost the segments lost in all losses.
 * @param segmentsWithoutPlace lost segments that found no destination.
 */
public record UnequalSites(
        String policy,
        int sites,
        double meanPlaced,
        double worstPlaced,
        int sitesBelow99Percent,
        String roomKept,
        double meanPlacedWithRoom,
        int losses,
        int lossesRebuilt,
        long segmentsLost,
        long segmentsWithoutPlace) {}
