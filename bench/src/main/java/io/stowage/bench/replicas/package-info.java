/** Measures the data path of the tutorial's store: {@code Replicas}, the TCP transport and the file storage. */
@NullMarked
package io.stowage.bench.replicas;

import org.jspecify.annotations.NullMarked;
