/**
 * A storage node's agent, which registers the node and its chunks, measures their disks and network, and sends their
 * keepalives. Start with {@link io.stowage.agent.NodeAgent}.
 *
 * <p>{@link io.stowage.agent.ChunkDirectory} offers the same measurement to storage daemons, and is the only supported API here.
 */
@NullMarked
package io.stowage.agent;

import org.jspecify.annotations.NullMarked;
