/** An extent table in memory, for the simulator, the benchmarks and tests. */
@NullMarked
package io.stowage.memory;

import org.jspecify.annotations.NullMarked;
