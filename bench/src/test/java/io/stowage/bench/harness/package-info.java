/** Tests of the benchmark harness. */
@NullMarked
package io.stowage.bench.harness;

import org.jspecify.annotations.NullMarked;
