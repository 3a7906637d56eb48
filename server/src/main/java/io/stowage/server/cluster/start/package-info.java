/**
 * The startup of a member. {@link io.stowage.server.host.HostDirectory} decides which data directories are refused.
 *
 * <p>{@link io.stowage.server.cluster.start.MemberAssembly} starts the components of the other subpackages in order,
 * and stops them again. Only {@code ClusterMember} calls it.
 */
@NullMarked
package io.stowage.server.cluster.start;

import org.jspecify.annotations.NullMarked;
