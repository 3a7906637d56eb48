package io.stowage.engine.query;

import io.stowage.codecs.HeadroomReplyEncoder;
import io.stowage.codecs.ThinLimit;
import io.stowage.engine.candidate.FittingExtents;
import io.stowage.engine.candidate.HeadroomMeasure;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.SurvivableSpace;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;
import io.stowage.engine.table.RowTable;
import java.util.Arrays;

/** Computes how much more thin data fits into a pool's tier, with the limits of {@code SpaceLimits}, and which of them restricts it most. */
final class ThinTotals {
    private static final long NO_LIMIT = -1;

    /** The totals of a tier's eligible chunks under one limit. */
    private final class Bound {
        /** By host, which is a node or chunk, depending on {@code MIN_SPREAD}. */
        private final long[] freeSegments = new long[chunks.capacity()];

        private long ppm;
        private long usedBytes;
        private long allowedBytes;

        void clear(final long limitPpm, final int maxHosts) {
            Arrays.fill(freeSegments, 0, maxHosts, 0);
            ppm = limitPpm;
            usedBytes = allowedBytes = 0;
        }

        /** Adds a chunk, and returns how many more segments it can take. */
        long add(final int host, final long capacity, final long used) {
            final long allowed = ConfigTable.share(capacity, ppm);
            final long segments = Math.max(0, allowed - used) / segmentBytes;
            usedBytes += used;
            allowedBytes += allowed;
            freeSegments[host] += segments;
            return segments;
        }
    }

    private final ConfigTable config;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final SpaceLimits limits;
    private final TopologyOrder order;
    private final Bound thick;
    private final Bound watermark;
    private final Bound oversubscription;
    /** Measures under the pool's survival rule, with the limits of {@link #watermarkPpm} and {@link #nominalPpm}. */
    private final SurvivableSpace survivable;

    /** By host: the segments that fit under both thin limits. */
    private final long[] thinSegments;
    /** By the first topology position of a host: its index, or NONE if it has no eligible chunk. */
    private final int[] hostAt;

    private int hosts;
    private int width;
    private long segmentBytes;
    private long watermarkPpm;
    private long nominalPpm;

    ThinTotals(final Tables tables, final TopologyOrder order) {
        config = tables.config;
        chunks = tables.chunks;
        space = tables.chunkSpace;
        limits = tables.limits;
        this.order = order;
        thick = new Bound();
        watermark = new Bound();
        oversubscription = new Bound();
        thinSegments = new long[chunks.capacity()];
        hostAt = new int[chunks.capacity()];
        survivable = new SurvivableSpace(tables, order, this::freeUnderLimits);
    }

    /** Writes the thin fields of the pool tier that {@code headroom} has just measured. */
    void encode(
            final HeadroomReplyEncoder.RowsEncoder row,
            final int pool,
            final int tier,
            final HeadroomMeasure headroom) {
        row.thinLimit(ThinLimit.NONE)
                .thinLimitPpm(0)
                .thinUsedBytes(0)
                .thinUsableBytes(0)
                .thinNewBytes(0);
        if (!holdsThinData(pool, tier)) {
            return;
        }
        clear(pool);
        sum(pool, tier);
        width = Math.min(Math.max(1, headroom.widest()), hosts);
        final long newBytes =
                Math.min(fittingBytes(thinSegments), survivableBytes(pool, tier, watermark.ppm, oversubscription.ppm));
        if (newBytes >= Math.min(headroom.newBytes(), fittingBytes(thick.freeSegments))) {
            return;
        }
        final boolean isByNominalSize = watermark.ppm == thick.ppm
                || Math.min(
                                fittingBytes(oversubscription.freeSegments),
                                survivableBytes(pool, tier, NO_LIMIT, oversubscription.ppm))
                        < Math.min(
                                fittingBytes(watermark.freeSegments),
                                survivableBytes(pool, tier, watermark.ppm, NO_LIMIT));
        final Bound bound = isByNominalSize ? oversubscription : watermark;
        row.thinLimit(isByNominalSize ? ThinLimit.OVERSUBSCRIPTION : ThinLimit.WATERMARK)
                .thinLimitPpm(bound.ppm)
                .thinUsedBytes(bound.usedBytes)
                .thinUsableBytes(
                        newBytes == 0 ? Math.min(bound.usedBytes, bound.allowedBytes) : bound.usedBytes + newBytes)
                .thinNewBytes(newBytes);
    }

    /** Returns the raw bytes that the pool's survival rule allows under the given limits; unbounded without a rule. */
    private long survivableBytes(final int pool, final int tier, final long allocatedPpm, final long provisionedPpm) {
        watermarkPpm = allocatedPpm;
        nominalPpm = provisionedPpm;
        return survivable.applies(pool) ? Math.max(0, survivable.bytes(pool, tier)) : Long.MAX_VALUE;
    }

    private long freeUnderLimits(final int chunk, final int tier) {
        final long capacity = space.capacity(chunk, tier);
        return Math.min(
                freeUnder(watermarkPpm, capacity, space.allocated(chunk, tier)),
                freeUnder(nominalPpm, capacity, limits.nominal(chunk, tier)));
    }

    private static long freeUnder(final long ppm, final long capacity, final long used) {
        return ppm == NO_LIMIT ? Long.MAX_VALUE : Math.max(0, ConfigTable.share(capacity, ppm) - used);
    }

    private boolean holdsThinData(final int pool, final int tier) {
        for (int i = order.poolStart(pool); i < order.poolEnd(pool); i++) {
            final int chunk = order.chunk(order.inRowOrder(i));
            if (space.term(chunk, tier, Term.THIN_NOMINAL) + space.term(chunk, tier, Term.THIN_PENDING) > 0) {
                return true;
            }
        }
        return false;
    }

    private void clear(final int pool) {
        final int start = order.poolStart(pool);
        final int end = order.poolEnd(pool);
        thick.clear(ChunkLoads.WHOLE_PPM - config.value(Setting.HEADROOM_NEW_PPM), end - start);
        watermark.clear(Math.min(thick.ppm, config.value(Setting.THIN_WATERMARK_PPM, pool)), end - start);
        oversubscription.clear(config.value(Setting.OVERSUBSCRIPTION_PPM, pool), end - start);
        Arrays.fill(thinSegments, 0, end - start, 0);
        Arrays.fill(hostAt, start, end, RowTable.NONE);
        hosts = 0;
        segmentBytes = config.value(Setting.EXTENT_BYTES);
    }

    /** Reads each row once and in sequence, because the tables of a large fleet exceed the processor's caches. */
    private void sum(final int pool, final int tier) {
        final boolean nodesApart = RebuildHeadroom.nodesApart(config);
        for (int i = order.poolStart(pool); i < order.poolEnd(pool); i++) {
            final int position = order.inRowOrder(i);
            final int chunk = order.chunk(position);
            if (ChunkSelection.takesNewData(chunks, chunk) && ChunkQueries.hasTier(chunks, space, chunk, tier)) {
                add(chunk, tier, nodesApart ? order.start(position, TopologyOrder.NODE) : position);
            }
        }
    }

    private void add(final int chunk, final int tier, final int hostStart) {
        if (hostAt[hostStart] == RowTable.NONE) {
            hostAt[hostStart] = hosts++;
        }
        final int host = hostAt[hostStart];
        final long capacity = space.capacity(chunk, tier);
        final long allocated = space.allocated(chunk, tier);
        thick.add(host, capacity, allocated);
        thinSegments[host] += Math.min(
                watermark.add(host, capacity, allocated),
                oversubscription.add(host, capacity, limits.nominal(chunk, tier)));
    }

    /** Returns the raw bytes of new extents that fit if each of their segments needs its own host. */
    private long fittingBytes(final long[] freeSegments) {
        return hosts == 0 ? 0 : FittingExtents.count(freeSegments, hosts, width) * width * segmentBytes;
    }
}
