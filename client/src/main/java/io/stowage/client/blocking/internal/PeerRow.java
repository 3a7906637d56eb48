package io.stowage.client.blocking.internal;

/**
 * A peer node to which another node sends network probes.
 *
 * @param chunk the id of the chunk that represents the peer.
 * @param ip the peer's IP address on the data network.
 * @param port the UDP port on which it answers probes.
 * @param isComplained whether the probing node has recently reported a degraded path to the peer.
 * @param complains whether the peer has recently reported a degraded path to the probing node.
 */
public record PeerRow(int chunk, String ip, int port, boolean isComplained, boolean complains) {}
