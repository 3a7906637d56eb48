package io.stowage.client.blocking.internal;

import io.stowage.codecs.Tier;

/**
 * The extent widths (numbers of segments per extent) in use in one tier of a pool.
 *
 * @param widths a bit mask in which bit w is set if there are extents with w segments; 0 if unknown.
 * @param pool the pool id.
 * @param tier the tier.
 */
public record WidthsRow(long widths, int pool, Tier tier) {}
