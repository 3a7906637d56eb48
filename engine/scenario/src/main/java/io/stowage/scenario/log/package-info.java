/**
 * In-memory logs of engine entries, and their replay into a new engine.
 *
 * <p>Each scenario and simulation keeps one. The shrinker removes entries from a log to minimise a failure.
 */
@NullMarked
package io.stowage.scenario.log;

import org.jspecify.annotations.NullMarked;
