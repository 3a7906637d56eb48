/** Measures the accuracy and cost of detecting nodes with a degraded network. */
@NullMarked
package io.stowage.bench.network;

import org.jspecify.annotations.NullMarked;
