package io.stowage.client.blocking.internal;

import io.stowage.codecs.FailureDomain;
import io.stowage.codecs.Tier;

/**
 * An estimate of how much data could be rebuilt after the worst loss of one failure domain, for one tier of a pool.
 *
 * @param heldBytes the data in that domain.
 * @param rebuiltBytes approximately how much of it could be rebuilt elsewhere.
 * @param missingBytes approximately how much more free space other nodes would need to rebuild all of it; 0 if they
 *     have enough.
 * @param chunk the id of a chunk in that domain; 0 if no chunk holds data.
 * @param widest the number of segments in the widest extent; 0 if unknown.
 * @param domain the kind of failure domain: that of {@code REBUILD_HEADROOM}, or a chunk if that is {@code NONE}.
 * @param pool the pool id.
 * @param tier the tier.
 */
public record LossRow(
        long heldBytes,
        long rebuiltBytes,
        long missingBytes,
        int chunk,
        int widest,
        FailureDomain domain,
        int pool,
        Tier tier) {}
