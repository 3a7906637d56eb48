/** The transport over Aeron Cluster, and its search for the leader. */
@NullMarked
package io.stowage.client.internal.cluster;

import org.jspecify.annotations.NullMarked;
