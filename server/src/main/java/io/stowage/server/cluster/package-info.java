/**
 * A cluster member: the engine as a service of Aeron Cluster, whose replicated log is authoritative.
 *
 * <p>The command line launches a {@link io.stowage.server.cluster.ClusterMember}. Requests are delivered from the log, so
 * every member validates, journals and applies the same ones, and only the leader replies. The state must not depend on
 * a local clock, the outcome of a send, or which member applies it.
 *
 * <p>The parts of a member are in the subpackages, which the architecture page lists in dependency order.
 */
@NullMarked
package io.stowage.server.cluster;

import org.jspecify.annotations.NullMarked;
