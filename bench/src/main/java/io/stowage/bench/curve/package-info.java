/** The latency curve of {@code bench peers}: requests at fixed rates, timed from when each was due. */
@NullMarked
package io.stowage.bench.curve;

import org.jspecify.annotations.NullMarked;
