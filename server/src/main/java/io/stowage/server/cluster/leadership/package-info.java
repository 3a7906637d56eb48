/**
 * How a leader lets another member lead, because an operator wants it or the maintenance of its node.
 *
 * <p>Aeron Cluster cannot pass leadership on. So the leader leaves, the others elect, and it comes back as a follower. Read two files:
 * {@link io.stowage.server.cluster.leadership.HandOver} is the state machine, {@link io.stowage.server.cluster.leadership.HandOverHost} leaves
 * and comes back.
 *
 * <ol>
 *   <li>The leader's service reads {@code cluster transfer-leader} in the log ({@code LeadershipControl.onCommand}), or finds its node in
 *       maintenance ({@code MaintenanceWatch}): {@code ASKED}.
 *   <li>The host's thread looks whether enough others are there to elect ({@code HandOverHost.judge}): {@code GRANTED} or {@code REFUSED}.
 *   <li>The service answers the operator while it still can ({@code LeadershipControl.work}): {@code LEAVING}, if it was granted.
 *   <li>The host closes engine, service and consensus module ({@code MemberCore}), waits until another member leads, and opens them anew
 *       ({@code HandOverHost.leaveAndComeBack}): {@code NONE}.
 * </ol>
 *
 * <p>Elections themselves are Aeron Cluster's. Whatever led to one, {@code MemberCoordinator.lead} and {@code follow} tell the parts of a member.
 */
@NullMarked
package io.stowage.server.cluster.leadership;

import org.jspecify.annotations.NullMarked;
