package io.stowage.bench.recover;

/**
 * The result of one simulated rebuild. Times are in units of one copy's duration.
 *
 * @param time the time until all copies finished.
 * @param atRiskTime the time until every extent could survive another segment loss; 0 if all always could.
 * @param mostSlots the peak number of concurrent copies on any chunk.
 */
record Outcome(double time, double atRiskTime, int mostSlots) {}
