/** Clusters of several processes on loopback, for Stowage, etcd and an Aeron Cluster echo, and the failover benchmark. */
@NullMarked
package io.stowage.bench.cluster;

import org.jspecify.annotations.NullMarked;
