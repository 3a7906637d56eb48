package io.stowage.client.blocking.internal;

/**
 * A layout of the extents in one tier of a pool, such as three replicas or a 4+2 erasure code.
 *
 * @param width the number of segments of an extent.
 * @param tolerance how many of them may be lost. Under the survival rule, no failure domain may hold more.
 * @param known false if the tolerance is assumed, because no such extent was granted since feature level 8.
 */
public record LayoutRow(int width, int tolerance, boolean known) {}
