/** Tests of the benchmark fleet. */
@NullMarked
package io.stowage.bench.fleet;

import org.jspecify.annotations.NullMarked;
