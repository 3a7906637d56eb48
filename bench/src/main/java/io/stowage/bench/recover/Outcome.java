package io.stowage.bench.recover;

/**
 * The result of one rebuild. Times are in units of one copy's duration.
 *
 * @param time the time until all copies finished.
 * @param atRiskTime the time until no extent was without redundancy; 0 if none was.
 * @param mostSlots the peak number of slots in use on any chunk.
 */
record Outcome(double time, double atRiskTime, int mostSlots) {}
