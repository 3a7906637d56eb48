/**
 * The subcommands of {@code stowage bench}. Each is a {@code BenchmarkCommand} that runs a benchmark from a subpackage,
 * and returns a {@link io.stowage.bench.output.Report}. This module is not part of the distribution.
 */
@NullMarked
package io.stowage.bench;

import org.jspecify.annotations.NullMarked;
