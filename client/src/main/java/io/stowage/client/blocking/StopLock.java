package io.stowage.client.blocking;

/**
 * The cluster's stop lock, while somebody holds it.
 *
 * @param owner  the number that its owner has chosen.
 * @param holder who took it, for people.
 * @param leftMs time until it expires, milliseconds.
 * @param nodes  how many nodes it keeps in maintenance.
 */
public record StopLock(long owner, String holder, long leftMs, int nodes) {}
