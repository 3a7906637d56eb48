/**
 * Applies the guard: collects its evidence, and makes every change of a disk, and every stale mark, with its permit.
 */
@NullMarked
package io.stowage.client.keeper.internal.safety;

import org.jspecify.annotations.NullMarked;
