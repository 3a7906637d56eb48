/**
 * Transport-independent types for the frames that a client sends and receives.
 *
 * <p>The protocols in {@code space} and {@code chunk} depend only on these types, which the transports in
 * {@code client} and the simulator implement. Nothing here blocks or holds more than a few fields of state.
 */
@NullMarked
package io.stowage.client.frame;

import org.jspecify.annotations.NullMarked;
