package io.stowage.engine.space;

import io.stowage.codecs.Reason;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;

/** The limits of elevating and reclassifying, from feature level 4 on. */
final class ConversionLimits {
    private final ConfigTable config;
    private final PoolTable pools;
    private final ChunkTable chunks;
    private final SpaceLimits limits;
    private final CandidateIndex index;

    ConversionLimits(final Tables tables, final CandidateIndex index) {
        config = tables.config;
        pools = tables.pools;
        chunks = tables.chunks;
        limits = tables.limits;
        this.index = index;
    }

    /** What a pool's PERFORMANCE tier takes below {@code ELEVATE_LOAD_PPM}, bytes. Unlimited if the pool lacks the tier: placement gives that reason. */
    long elevateBytes(final int pool) {
        index.prepare();
        final long capacity = index.fill().capacity(pool, SpaceClass.PERFORMANCE);
        final long left = ConfigTable.share(capacity, config.value(Setting.ELEVATE_LOAD_PPM))
                - index.fill().allocated(pool, SpaceClass.PERFORMANCE)
                - pools.elevateCorrection(pool);
        return capacity == 0 ? Long.MAX_VALUE : Math.max(0, left);
    }

    /**
     * Why a segment that is on a chunk cannot be reserved there in another class, or {@link Reason#NONE}. It counts twice until the old class is released,
     * so it may use the space that new data leaves free.
     */
    Reason againstReclassifying(final int chunk, final int pool, final int spaceClass, final long bytes) {
        if (chunks.pool(chunk) != pool || !index.isEligible(chunk)) {
            return Reason.CHUNKS_UNUSABLE;
        }
        return limits.fits(chunk, spaceClass, bytes, true) ? Reason.NONE : Reason.CHUNKS_FULL;
    }
}
