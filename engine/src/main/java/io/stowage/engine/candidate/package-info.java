/**
 * Indexes of the chunks that can take segments. Chunks are ordered so that each pool and failure domain is a contiguous
 * range, with prefix sums of capacity and range maxima of free space.
 *
 * <p>The indexes are derived from the tables, and are not part of a snapshot or the state hash. {@code space},
 * {@code chunk} and {@code topology} update them; {@code placement} reads them.
 */
@NullMarked
package io.stowage.engine.candidate;

import org.jspecify.annotations.NullMarked;
