/**
 * What each member knows about every member: log position, free space, flush latency and certificate.
 *
 * <p>Reports bypass the replicated log ({@code StatusExchange}), because nothing is committed while the leader's disk hangs.
 */
@NullMarked
package io.stowage.server.cluster.status;

import org.jspecify.annotations.NullMarked;
