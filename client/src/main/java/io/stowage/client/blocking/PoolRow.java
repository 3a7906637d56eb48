package io.stowage.client.blocking;

/**
 * A storage pool.
 *
 * @param pool the pool id.
 * @param name the pool name.
 * @param chunks the number of chunks in the pool.
 */
public record PoolRow(int pool, String name, int chunks) {}
