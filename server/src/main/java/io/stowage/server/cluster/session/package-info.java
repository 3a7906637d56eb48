/**
 * Client sessions of a cluster: authentication, authorisation and replies.
 *
 * <p>{@link io.stowage.server.cluster.session.ClusterReplies} sends the leader's replies to each
 * {@code ClusterSession}. Members are also clients of their own cluster, through {@code MemberSession}.
 */
@NullMarked
package io.stowage.server.cluster.session;

import org.jspecify.annotations.NullMarked;
