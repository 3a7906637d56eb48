/**
 * Decides whether a member may vote, and whose messages it accepts. Raft assumes that a member never forgets an entry or a vote, and
 * that all members share one history. Aeron Cluster checks neither.
 *
 * <p>{@code JoinRules} has the rules, and {@link io.stowage.server.cluster.join.JoinGate} applies them before the consensus module
 * starts. Members learn each other's {@code PeerState} by datagrams to the consensus port, where {@code ConsensusFilter} answers, and
 * drops the traffic of other clusters. {@code MembershipWatch} stops a member that does not belong.
 */
@NullMarked
package io.stowage.server.cluster.join;

import org.jspecify.annotations.NullMarked;
