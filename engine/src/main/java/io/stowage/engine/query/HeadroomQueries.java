package io.stowage.engine.query;

import io.stowage.codecs.FailureDomain;
import io.stowage.codecs.HeadroomQueryDecoder;
import io.stowage.codecs.HeadroomReplyEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import io.stowage.engine.candidate.HeadroomMeasure;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.candidate.UsableFreeSpace;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.spread.SpreadSums;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpreadTable.Level;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.function.IntPredicate;

/**
 * Answers queries for how many chunks, nodes, bricks, racks or zones each pool could lose and still rebuild, and how
 * much new data fits. Scans every chunk for each tier.
 */
final class HeadroomQueries {
    private static final int CHUNK = 0;
    private static final int NODE = TopologyOrder.NODE + 1;
    private static final int BRICK = TopologyOrder.BRICK + 1;
    private static final int RACK = TopologyOrder.RACK + 1;
    private static final int ZONE = TopologyOrder.ZONE + 1;

    private final Replies replies;
    private final ClusterTable cluster;
    private final ConfigTable config;
    private final PoolTable pools;
    private final NodeTable nodes;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final ExtentWidthTable widths;
    private final HeadroomMeasure headroom;
    private final boolean[] hasCapacity;
    private final IntPredicate isListed;
    private final SpreadSums reported;
    private final ThinTotals thin;
    private final SurvivalTotals survival;
    private final Page page = new Page();
    private final HeadroomQueryDecoder query = new HeadroomQueryDecoder();
    private final HeadroomReplyEncoder reply = new HeadroomReplyEncoder();

    HeadroomQueries(
            final Tables tables,
            final Replies replies,
            final HeadroomMeasure headroom,
            final ThinTotals thin,
            final SurvivalTotals survival) {
        this.survival = survival;
        cluster = tables.cluster;
        config = tables.config;
        pools = tables.pools;
        nodes = tables.nodes;
        chunks = tables.chunks;
        space = tables.chunkSpace;
        widths = tables.extentWidths;
        this.replies = replies;
        reported = new SpreadSums(tables);
        this.headroom = headroom;
        this.thin = thin;
        hasCapacity = new boolean[pools.capacity() * SpaceClass.TIERS];
        isListed = row -> hasCapacity[row];
    }

    void headroom(final CommandContext command) {
        query.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int rowCount = findCapacity();
        final boolean isRefused =
                cluster.isLicenceExpired(command.timestampMs()) && !CommandContext.isTrue(query.ignoreLicence());
        page.select(
                query.after(), query.pageSize(), HeadroomReplyEncoder.RowsEncoder.sbeBlockLength(), rowCount, isListed);
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reply.header(), command, ResultCode.OK, Reason.NONE);
        reply.next(page.next()).configured(FailureDomain.get((short) config.value(Setting.REBUILD_HEADROOM)));
        final HeadroomReplyEncoder.RowsEncoder rows = reply.rowsCount(page.count());
        for (int row = page.first(), left = page.count(); left > 0; row++) {
            if (hasCapacity[row]) {
                reported.sum(row / SpaceClass.TIERS, row % SpaceClass.TIERS, command.timestampMs());
                encode(rows.next(), row / SpaceClass.TIERS, row % SpaceClass.TIERS);
                if (isRefused) {
                    rows.newBytes(0).extentsOfTwo(0).extentsOfThree(0);
                }
                left--;
            }
        }
        replies.send(command, reply.encodedLength());
    }

    /**
     * Marks in {@code hasCapacity} each pool's tiers in which a chunk has capacity, free or not. Returns the number of
     * array entries to scan, marked or not.
     */
    private int findCapacity() {
        final int rowCount = pools.highWater() * SpaceClass.TIERS;
        for (int row = 0; row < rowCount; row++) {
            hasCapacity[row] = false;
        }
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            for (int tier = 0; chunks.isUsed(chunk) && tier < SpaceClass.TIERS; tier++) {
                hasCapacity[chunks.pool(chunk) * SpaceClass.TIERS + tier] |= space.capacity(chunk, tier) > 0;
            }
        }
        return rowCount;
    }

    private void encode(final HeadroomReplyEncoder.RowsEncoder row, final int pool, final int tier) {
        headroom.measure(pool, tier);
        final UsableFreeSpace stranded = headroom.freeSpace();
        final FailureDomain domain = FailureDomain.get((short) headroom.level().ordinal());
        final int lost = headroom.worst();
        row.capacityBytes(headroom.capacityBytes())
                .allocatedBytes(headroom.allocatedBytes())
                .roomBytes(headroom.freeBytes())
                .keptBytes(headroom.keptBytes())
                .newBytes(headroom.newBytes())
                .pool(pools.id(pool))
                .chunks(headroom.eligibleDomains(CHUNK))
                .nodes(headroom.eligibleDomains(NODE))
                .bricks(headroom.eligibleDomains(BRICK))
                .racks(headroom.eligibleDomains(RACK))
                .zones(headroom.eligibleDomains(ZONE))
                .losableChunks(reported.losable(Level.CHUNK, headroom.losable(CHUNK)))
                .losableNodes(reported.losable(Level.NODE, headroom.losable(NODE)))
                .losableBricks(reported.losable(Level.BRICK, headroom.losable(BRICK)))
                .losableRacks(reported.losable(Level.RACK, headroom.losable(RACK)))
                .losableZones(reported.losable(Level.ZONE, headroom.losable(ZONE)))
                .tier(Tier.get((short) tier))
                .kept(headroom.keptBytes() == 0 ? FailureDomain.NONE : domain)
                .extentsOfTwo(headroom.extents(pool, tier, 2, 1))
                .extentsOfThree(headroom.extents(pool, tier, 3, 2))
                .strandedBytes(stranded.strandedBytes() + headroom.survivalStrandedBytes())
                .strandedThere(stranded.strandedOnNodeBytes())
                .missingBytes(stranded.missingBytes())
                .strandedNode(
                        stranded.strandedNode() == RowTable.NONE
                                ? 0
                                : nodes.id(chunks.node(headroom.chunkAt(stranded.strandedNode()))))
                .lossHeldBytes(headroom.worstHeldBytes())
                .lossRebuiltBytes(headroom.worstRebuiltBytes())
                .lossMissingBytes(headroom.worstMissingBytes())
                .lossChunk(lost == RowTable.NONE ? 0 : chunks.id(headroom.chunkAt(lost)))
                .lossDomain(domain)
                .widest((short) headroom.widest())
                .widths(widths.inUse(pool, tier));
        thin.encode(row, pool, tier, headroom);
        survival.encode(row, pool, tier, headroom);
        row.poolConfigured(FailureDomain.get((short) config.value(Setting.REBUILD_HEADROOM, pool)));
        pools.copyName(
                pool,
                replies.buffer(),
                reply.limit()
                        - HeadroomReplyEncoder.RowsEncoder.sbeBlockLength()
                        + HeadroomReplyEncoder.RowsEncoder.nameEncodingOffset());
    }
}
