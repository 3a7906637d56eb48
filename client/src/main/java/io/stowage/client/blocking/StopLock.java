package io.stowage.client.blocking;

/**
 * The current holder of the stop lock, the cluster-wide lock that lets only one operator at a time take nodes down.
 *
 * @param owner the token that the holder chose in its request.
 * @param holder a human-readable name of the holder.
 * @param leftMs the time until the lock expires.
 * @param nodes the number of nodes that the lock keeps in maintenance.
 */
public record StopLock(long owner, String holder, long leftMs, int nodes) {}
