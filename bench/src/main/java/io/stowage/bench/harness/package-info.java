/** Shared by all benchmarks: option checks, temporary directories, ports and server processes. */
@NullMarked
package io.stowage.bench.harness;

import org.jspecify.annotations.NullMarked;
