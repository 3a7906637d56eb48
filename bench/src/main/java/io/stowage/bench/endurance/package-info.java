/**
 * Runs one engine under a long and varied load with lost replies, restarts and invalid input, and checks that its
 * accounting is correct at the end.
 */
@NullMarked
package io.stowage.bench.endurance;

import org.jspecify.annotations.NullMarked;
