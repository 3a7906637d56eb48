/**
 * Leadership transfer, on an operator's request, for node maintenance, or because the leader is unfit.
 *
 * <p>Aeron Cluster cannot transfer leadership. The leader therefore leaves, the others hold an election, and it rejoins
 * as a follower. {@link io.stowage.server.cluster.leadership.LeadershipTransfer} is the state machine, and
 * {@code MemberLifecycle} leaves and rejoins.
 *
 * <ol>
 *   <li>The leader's service reads {@code cluster transfer-leader} from the log ({@code LeadershipControl.onCommand}),
 *       or finds its node in maintenance ({@code MaintenanceWatch}): {@code REQUESTED}.
 *   <li>The host's thread checks that enough other members are reachable to elect a leader: {@code GRANTED} or
 *       {@code REFUSED}.
 *   <li>The service replies to the operator while it still can ({@code LeadershipControl.work}): {@code LEAVING}, if
 *       granted.
 *   <li>The host closes the engine, service and consensus module ({@code MemberCore}), waits until another member
 *       leads, and reopens them: {@code NONE}.
 * </ol>
 *
 * <p>Aeron Cluster runs the elections. After each one, {@code MemberCoordinator.lead} or {@code follow} notifies the
 * member's components.
 */
@NullMarked
package io.stowage.server.cluster.leadership;

import org.jspecify.annotations.NullMarked;
