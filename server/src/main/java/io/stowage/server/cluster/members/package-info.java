/**
 * The members' addresses and reachability: the member list, name resolution, and a member's view of the others.
 *
 * <p>{@code MemberMoves} applies member lists from the log. {@code MoveWatch} stops a member that a list has moved to
 * another machine.
 */
@NullMarked
package io.stowage.server.cluster.members;

import org.jspecify.annotations.NullMarked;
