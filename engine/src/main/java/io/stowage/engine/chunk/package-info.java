/**
 * The lifecycle of a chunk: registration, keepalives, health, isolation and removal.
 *
 * <p>The dispatcher calls these handlers for commands and ticks. Placement and queries read the resulting state.
 */
@NullMarked
package io.stowage.engine.chunk;

import org.jspecify.annotations.NullMarked;
