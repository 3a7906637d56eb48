/** Allocates new extents, from the server or from a stock of prefetched placements. */
@NullMarked
package io.stowage.client.keeper.internal.allocation;

import org.jspecify.annotations.NullMarked;
