/**
 * Compares the message schema and the configuration keys with those of the last release, which are in
 * {@code src/test/resources/baseline}. Stored journals and configuration files depend on both, so they may only grow.
 */
@NullMarked
package io.stowage.tools.baseline;

import org.jspecify.annotations.NullMarked;
