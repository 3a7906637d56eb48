package io.stowage.client.blocking;

import io.stowage.codecs.Tier;

/**
 * How many segments the extents in one tier of a pool have.
 *
 * @param widths bit w stands for extents of w segments; 0: none is known.
 * @param pool   id.
 * @param tier   of the pool.
 */
public record WidthsRow(long widths, int pool, Tier tier) {}
