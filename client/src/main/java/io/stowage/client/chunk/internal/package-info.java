/** A chunk's protocol, which {@code ChunkClient} and the simulator drive. */
@NullMarked
package io.stowage.client.chunk.internal;

import org.jspecify.annotations.NullMarked;
