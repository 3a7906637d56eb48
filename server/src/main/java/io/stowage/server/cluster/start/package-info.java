/**
 * How a member starts. Which directories it refuses is in {@link io.stowage.server.host.HostDirectory}.
 *
 * <p>{@link io.stowage.server.cluster.start.MemberAssembly} puts the parts of all other rooms together, in the order in which they have to
 * start, and takes them apart again. Only {@code ClusterMember} calls it.
 */
@NullMarked
package io.stowage.server.cluster.start;

import org.jspecify.annotations.NullMarked;
