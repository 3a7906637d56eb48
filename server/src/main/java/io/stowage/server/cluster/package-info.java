/**
 * A cluster member: the engine as a service of Aeron Cluster, whose replicated log is authoritative.
 *
 * <p>Applications launch a {@link io.stowage.server.cluster.ClusterMember}. Requests are delivered from the log, so
 * every member validates, journals and applies the same ones, and only the leader replies. The state must not depend on
 * a local clock, the outcome of a send, or which member applies it.
 *
 * <p>This package is the public API. Its subpackages are internal: {@code start} (startup), {@code join} (when a member
 * may vote), {@code service} (applying the log), {@code session} (client sessions and replies), {@code datagram}
 * (datagram sessions of chunks), {@code leadership} (leadership transfer), {@code status} (member health),
 * {@code agreement} (state comparison), {@code members} (addresses) and {@code log} (recovery and retention).
 * {@code start} uses all of them, and {@code service} those that handle log entries.
 */
@NullMarked
package io.stowage.server.cluster;

import org.jspecify.annotations.NullMarked;
