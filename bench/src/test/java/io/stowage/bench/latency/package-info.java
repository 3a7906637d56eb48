/** Tests of the latency benchmark. */
@NullMarked
package io.stowage.bench.latency;

import org.jspecify.annotations.NullMarked;
