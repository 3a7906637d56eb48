package io.stowage.bench.placement.figure;

/**
 * Results of sending random requests to randomly filled clusters.
 *
 * @param refusedThoughFeasible requests refused although enough nodes had free space.
 * @param brokenRules segments placed on an unusable or overfull chunk, or on the node of a sibling.
 */
public record Feasibility(int clusters, long requests, long refused, long refusedThoughFeasible, long brokenRules) {}
