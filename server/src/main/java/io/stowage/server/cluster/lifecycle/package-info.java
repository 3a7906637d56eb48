/**
 * Decides what a member does next: wait, fetch the state, vote, hand over, or stop. Start with {@link
 * io.stowage.server.cluster.lifecycle.MemberLifecycle}; {@code docs/internals/member.md} has the diagram.
 *
 * <p>These classes get the time and their observations as parameters, and leave all blocking work to {@link
 * io.stowage.server.cluster.lifecycle.MemberActions}. The same code therefore runs in a seeded simulation.
 */
@NullMarked
package io.stowage.server.cluster.lifecycle;

import org.jspecify.annotations.NullMarked;
