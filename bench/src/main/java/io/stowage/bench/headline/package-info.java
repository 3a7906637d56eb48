/** The table in the README: a part of each of three benchmarks, with the peers beside us. */
@NullMarked
package io.stowage.bench.headline;

import org.jspecify.annotations.NullMarked;
