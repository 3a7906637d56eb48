/** The text and JSON output shared by all benchmarks. */
@NullMarked
package io.stowage.bench.output;

import org.jspecify.annotations.NullMarked;
