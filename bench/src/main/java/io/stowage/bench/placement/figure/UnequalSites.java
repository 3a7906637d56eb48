package io.stowage.bench.placement.figure;

/**
 * What small sites of unequal nodes hold by one policy, and what of a lost node can be rebuilt. Shares are of the extents that fit.
 *
 * @param meanPlaced           share placed until the first refusal, with no room kept; mean of the sites.
 * @param worstPlaced          the same, of the worst site.
 * @param sitesBelow99Percent  sites with a share below 0.99.
 * @param roomKept             how new data then leaves room for a rebuild.
 * @param meanPlacedWithRoom   share placed with that; mean of the sites.
 * @param losses               of a node, each node of each site once.
 * @param lossesRebuilt        of these, losses of which every segment found a place again.
 * @param segmentsLost         in all losses.
 * @param segmentsWithoutPlace of these, segments that found none.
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
