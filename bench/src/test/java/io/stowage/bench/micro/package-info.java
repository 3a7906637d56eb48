/** Tests of the JMH benchmarks' fixtures and report. */
@NullMarked
package io.stowage.bench.micro;

import org.jspecify.annotations.NullMarked;
