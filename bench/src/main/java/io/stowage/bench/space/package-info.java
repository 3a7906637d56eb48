/** Measures the engine's memory use, and whether the cost of space accounting depends on the cluster size. */
@NullMarked
package io.stowage.bench.space;

import org.jspecify.annotations.NullMarked;
