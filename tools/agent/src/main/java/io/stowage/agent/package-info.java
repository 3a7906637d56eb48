/** A storage node's agent: registers the node and its chunks, measures their disks and network, and keeps them alive. Begin with {@link io.stowage.agent.NodeAgent}. */
@NullMarked
package io.stowage.agent;

import org.jspecify.annotations.NullMarked;
