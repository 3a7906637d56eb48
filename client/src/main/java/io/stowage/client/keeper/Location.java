package io.stowage.client.keeper;

/**
 * Where a chunk is, by the ids that an {@link ExtentPolicy} and an {@link ExtentKind} use.
 *
 * @param node the id of its node.
 * @param zone the id of its zone; 0 if the server is older than 0.4.
 * @param pool the id of its pool.
 */
public record Location(int node, int zone, int pool) {}
