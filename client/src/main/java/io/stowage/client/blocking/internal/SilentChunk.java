package io.stowage.client.blocking.internal;

import io.stowage.codecs.SilenceHold;

/**
 * A chunk that is unresponsive (DISCONNECTED) but not LOST yet.
 *
 * @param chunk the chunk id.
 * @param node the id of its node.
 * @param hold the reason, if any, why it does not become LOST after the usual delay.
 * @param lostAtMs when it becomes LOST if nothing changes, in milliseconds of the server's clock; 0 if that will not
 *     happen automatically.
 */
public record SilentChunk(int chunk, int node, SilenceHold hold, long lostAtMs) {}
