package io.stowage.client.blocking;

/**
 * What an extent manager has on one chunk.
 *
 * @param em            id.
 * @param segments      that it has reported there.
 * @param reservedBytes reserved there and not yet reported.
 * @param narrowest     segments of the narrowest extent that it may have there; 0: not known.
 */
public record HolderRow(int em, long segments, long reservedBytes, int narrowest) {}
