/**
 * Builds and fills the clusters that benchmarks run on. The commands go through a
 * {@link io.stowage.engine.local.Commander}, to an in-process engine or to a server.
 */
@NullMarked
package io.stowage.bench.fleet;

import org.jspecify.annotations.NullMarked;
