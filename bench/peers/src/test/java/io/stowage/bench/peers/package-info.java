/** Tests of the peer benchmarks. They run only with the Maven profile {@code peers}. */
@NullMarked
package io.stowage.bench.peers;

import org.jspecify.annotations.NullMarked;
