/** Rebuilds, refreshes and moves segments. Start with {@code RepairJob}, which lists the states. */
@NullMarked
package io.stowage.client.keeper.internal.repair;

import org.jspecify.annotations.NullMarked;
