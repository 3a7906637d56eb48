package io.stowage.sim.protocol;

/**
 * The kind of space that one item of a request asks for.
 *
 * @param spaceClass the space class of its segments.
 * @param width the extent's number of segments, including the requested ones; 0 for temporary replicas, which do not
 *     widen an extent.
 */
record RequestedItem(int spaceClass, int width) {}
