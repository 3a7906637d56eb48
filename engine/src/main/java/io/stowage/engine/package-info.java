/**
 * The deterministic state machine, which turns log entries into replies and keeps its state in off-heap tables.
 *
 * <p>{@link io.stowage.engine.Engine} is the entry point for servers. Each subpackage has one responsibility. No code
 * here uses a clock, file, socket, thread, logger or external source of randomness.
 */
@NullMarked
package io.stowage.engine;

import org.jspecify.annotations.NullMarked;
