/**
 * The chunk's side of the protocol: registration, and keepalives that carry a space measurement with the last log
 * position (fence) received before it.
 *
 * <p>These classes are pure state machines: time is a parameter and frames are sent through a {@code FrameSink}. Not
 * thread-safe.
 */
@NullMarked
package io.stowage.client.chunk;

import org.jspecify.annotations.NullMarked;
