package io.stowage.client.blocking.internal;

/**
 * An extent manager whose rebuilds are blocked by data loss or because it is unresponsive, rather than by a lack of
 * slots or space.
 *
 * @param em the extent manager's id.
 * @param unrecoverable the number of segments with too few sources left to rebuild them, as of its last heartbeat.
 * @param silentMs how long it has been unresponsive; 0 unless that exceeds {@code EM_SESSION_TIMEOUT_MS}.
 * @param slotsBackInMs the time until the server reclaims its slots (permits for concurrent copies); 0 if it is
 *     responsive or holds none; -1 if they are not reclaimed automatically.
 */
public record ObstacleRow(int em, long unrecoverable, long silentMs, long slotsBackInMs) {}
