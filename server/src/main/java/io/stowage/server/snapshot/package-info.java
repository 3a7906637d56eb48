/**
 * Snapshots of the engine's state. They are created from the journal and published atomically, and startup loads the
 * newest valid one.
 */
@NullMarked
package io.stowage.server.snapshot;

import org.jspecify.annotations.NullMarked;
