/** Tests of the latency curve. */
@NullMarked
package io.stowage.bench.curve;

import org.jspecify.annotations.NullMarked;
