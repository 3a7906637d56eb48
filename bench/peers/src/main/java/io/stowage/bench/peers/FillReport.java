package io.stowage.bench.peers;

/**
 * The results of filling a cluster with one policy. Utilisations are fractions, where 1 is full.
 *
 * @param version the version of the policy's library.
 * @param considersCapacity whether the policy weighs free space.
 * @param promisedRacks the number of racks over which the policy aims to spread three replicas.
 * @param chunks the initial number of chunks.
 * @param seed the benchmark's random seed; the policies themselves cannot be seeded.
 * @param refreshEvery the number of decisions between usage reports to the policy.
 * @param endedBy {@code fill} if the target was reached, {@code refusals} after too many consecutive refusals, or
 *     {@code time} at the time limit.
 * @param filled the fraction of the capacity in use after the fill.
 * @param decisions the number of decisions, including failed ones.
 * @param failures decisions that did not return three distinct chunks.
 * @param overfull the number of chunks filled beyond their capacity.
 * @param rackViolations decisions whose replicas are not on three racks.
 * @param zoneSpread the mean number of zones per decision.
 * @param decisionsAfter decisions made after new chunks were added.
 * @param failuresAfter failures after new chunks were added.
 * @param newChunkShare the new chunks' share of the later segments, divided by their share of the capacity.
 */
record FillReport(
        String peer,
        String version,
        boolean considersCapacity,
        int promisedRacks,
        int chunks,
        long seed,
        int refreshEvery,
        long segmentBytes,
        String endedBy,
        double filled,
        int decisions,
        int failures,
        double meanUtilisation,
        double minUtilisation,
        double maxUtilisation,
        double maxOverMean,
        double stddev,
        int overfull,
        int rackViolations,
        double zoneSpread,
        double seconds,
        int newChunks,
        int decisionsAfter,
        int failuresAfter,
        double newChunkShare) {}
