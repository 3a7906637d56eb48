/**
 * Single-threaded JMH benchmarks of the engine and the codecs, without network or journal.
 *
 * <p>{@link io.stowage.bench.micro.MicroBenchmarks} runs them in forked JVMs, always with the allocation profiler.
 */
@NullMarked
package io.stowage.bench.micro;

import org.jspecify.annotations.NullMarked;
