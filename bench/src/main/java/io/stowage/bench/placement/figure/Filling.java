package io.stowage.bench.placement.figure;

import org.jspecify.annotations.Nullable;

/**
 * How evenly a policy filled a cluster, with the same fields as the peers' JSON. Nullable figures are null if not
 * measured.
 *
 * @param peer the policy's name.
 * @param refreshEvery the decisions between usage reports to the policy; 0 if it ignores usage.
 * @param endedBy null or "fill" if the target was reached, otherwise the reason for stopping.
 * @param meanUtilisation the final mean, not weighted by capacity.
 * @param overfull the number of chunks filled beyond their capacity.
 * @param rackViolations extents whose replicas are not on distinct racks.
 * @param zoneSpread the mean number of zones per extent; negative if not measured.
 * @param newChunkShare the added chunks' share of the next writes, divided by their share of the capacity.
 * @param failuresAfter failed decisions after chunks were removed and added.
 * @param skewAfter the max/mean utilisation of the old chunks after those writes.
 * @param skewLater the max/mean utilisation of all chunks after further filling.
 */
public record Filling(
        String peer,
        int refreshEvery,
        int chunks,
        @Nullable String endedBy,
        long decisions,
        long failures,
        double meanUtilisation,
        double maxUtilisation,
        double maxOverMean,
        double stddev,
        double minUtilisation,
        long overfull,
        long rackViolations,
        double zoneSpread,
        @Nullable Double newChunkShare,
        long failuresAfter,
        @Nullable Double skewAfter,
        @Nullable Double skewLater) {
    private static final String AS_WANTED = "fill";

    /** Returns whether the target fill was reached, without the policy giving up or timing out. */
    public boolean isWhole() {
        return endedBy == null || endedBy.equals(AS_WANTED);
    }
}
