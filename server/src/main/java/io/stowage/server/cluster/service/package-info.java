/**
 * The engine as a service of Aeron Cluster: every member validates, journals and applies the log's entries identically.
 *
 * <p>{@link io.stowage.server.cluster.service.StowageService} has the callbacks. They all run on one thread, and reach
 * the rest of the member through {@code MemberHost}. A request passes {@code MemberRequests} and then {@code EntryApplier}.
 * {@code ClusterRules} follows the feature level and the limits.
 */
@NullMarked
package io.stowage.server.cluster.service;

import org.jspecify.annotations.NullMarked;
