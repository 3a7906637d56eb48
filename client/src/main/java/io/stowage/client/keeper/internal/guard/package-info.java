/**
 * Decides whether a segment may be deleted, overwritten or given up by the table. Start with
 * {@link io.stowage.client.keeper.internal.guard.SegmentGuard}. This package uses no other part of the keeper.
 */
@NullMarked
package io.stowage.client.keeper.internal.guard;

import org.jspecify.annotations.NullMarked;
