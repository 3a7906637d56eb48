/** The format of a snapshot of the engine's tables, and the code that writes, verifies and loads it. */
@NullMarked
package io.stowage.engine.snapshot;

import org.jspecify.annotations.NullMarked;
