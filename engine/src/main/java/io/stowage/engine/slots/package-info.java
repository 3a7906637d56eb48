/**
 * Concurrency limits: slots for repositions, which are taken together with their space, and quotas for sinks and
 * elevates.
 */
@NullMarked
package io.stowage.engine.slots;

import org.jspecify.annotations.NullMarked;
