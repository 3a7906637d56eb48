package io.stowage.client.blocking.internal;

import io.stowage.codecs.Tier;

/**
 * The usable free space in one tier of a pool. Segments of an extent need different nodes, so free space is
 * <em>stranded</em> if one node has more than the others can match.
 *
 * @param extentsOfTwo the number of extents with two replicas that still fit.
 * @param extentsOfThree the number of extents with three replicas that still fit.
 * @param strandedBytes the free space that the widest extents in use cannot occupy.
 * @param strandedThere the part of {@code strandedBytes} that is on {@code strandedNode}.
 * @param missingBytes the additional space on other nodes that would make the stranded space usable.
 * @param strandedNode the id of the node with the most stranded space; 0 if there is none.
 * @param pool the pool id.
 * @param tier the tier.
 */
public record UsableRoomRow(
        long extentsOfTwo,
        long extentsOfThree,
        long strandedBytes,
        long strandedThere,
        long missingBytes,
        int strandedNode,
        int pool,
        Tier tier) {}
