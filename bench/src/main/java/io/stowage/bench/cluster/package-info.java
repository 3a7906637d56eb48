/**
 * Benchmarks of a multi-process cluster on loopback: throughput and latency compared with an Aeron Cluster echo,
 * failover, and snapshot stalls.
 */
@NullMarked
package io.stowage.bench.cluster;

import org.jspecify.annotations.NullMarked;
