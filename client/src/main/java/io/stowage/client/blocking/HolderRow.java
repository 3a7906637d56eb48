package io.stowage.client.blocking;

/**
 * What an extent manager has on one chunk.
 *
 * @param em            id.
 * @param segments      that it has reported there.
 * @param reservedBytes reserved there and not yet reported.
 */
public record HolderRow(int em, long segments, long reservedBytes) {}
