package io.stowage.client.blocking.internal;

/**
 * A hash of the server's whole replicated state.
 *
 * @param hash the hash of all tables.
 * @param position the log position of that state.
 */
public record StateHash(long hash, long position) {}
