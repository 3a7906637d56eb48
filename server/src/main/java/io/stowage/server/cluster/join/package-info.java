/**
 * Decides whether a member may vote, and whose messages it accepts. Raft assumes that a member never forgets an entry or a vote, and
 * that all members share one history. Aeron Cluster checks neither.
 *
 * <p>{@code JoinRules} has the rules, which {@code MemberLifecycle} applies before the consensus module starts. {@code PeerObserver}
 * learns the others' {@code PeerState} by datagrams to their consensus ports. There {@code ConsensusFilter} answers, and drops the
 * traffic of other clusters.
 */
@NullMarked
package io.stowage.server.cluster.join;

import org.jspecify.annotations.NullMarked;
