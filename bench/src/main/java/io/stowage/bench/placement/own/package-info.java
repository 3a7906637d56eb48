/**
 * Measures the speed, evenness and correctness of Stowage's placement, using only commands that a client could send.
 */
@NullMarked
package io.stowage.bench.placement.own;

import org.jspecify.annotations.NullMarked;
