/** Fault tests of a cluster: failover, partitions, power loss, and the replacement and restore of members. */
@NullMarked
package io.stowage.system.cluster;

import org.jspecify.annotations.NullMarked;
