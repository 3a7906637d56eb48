package io.stowage.client.blocking;

/**
 * What keeps an extent manager from rebuilding, and no waiting for slots or space will mend.
 *
 * @param em            id.
 * @param unrecoverable segments of which too few sources are left, as it said with its last heartbeat.
 * @param silentMs      how long it is silent; 0: not beyond its session time.
 * @param slotsBackInMs time until its slots come back; 0: it is not silent, or holds none; -1: not by themselves.
 */
public record ObstacleRow(int em, long unrecoverable, long silentMs, long slotsBackInMs) {}
