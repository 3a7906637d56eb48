package io.stowage.engine.query;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChunksQueryDecoder;
import io.stowage.codecs.ChunksReplyEncoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SelectedChunksQueryDecoder;
import io.stowage.codecs.SelectedSpaceQueryDecoder;
import io.stowage.codecs.SilenceHold;
import io.stowage.codecs.SpaceQueryDecoder;
import io.stowage.codecs.SpaceReplyEncoder;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import io.stowage.engine.chunk.ChunkStates;
import io.stowage.engine.chunk.LossDelay;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.DomainTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.SafetyVersion;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.StopNodeTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;
import io.stowage.engine.state.UnexplainedSegments;
import io.stowage.engine.table.RowTable;
import java.util.function.IntPredicate;

/** Answers queries for the list of chunks and for the breakdown of their used space. */
final class ChunkQueries {
    private final Replies replies;
    private final NodeTable nodes;
    private final DomainTable domains;
    private final StopNodeTable stopNodes;
    private final UnexplainedSegments unexplained;
    private final ExtentManagerTable ems;
    private final SafetyVersion safety;
    private final PoolTable pools;
    private final ChunkTable chunks;
    private final DiskTable disks;
    private final ChunkSpaceTable space;
    private final ClusterTable cluster;
    private final ConfigTable config;
    private final LossDelay lossDelay;
    private final IntPredicate isUsed;
    private final IntPredicate hasTier;
    private final ChunkSelection selection;
    private final IntPredicate isSelected;
    private final IntPredicate isSelectedTier;
    private final Page page = new Page();
    private final SelectedChunksQueryDecoder selectedChunks = new SelectedChunksQueryDecoder();
    private final SelectedSpaceQueryDecoder selectedSpace = new SelectedSpaceQueryDecoder();
    private final ChunksQueryDecoder chunksQuery = new ChunksQueryDecoder();
    private final ChunksReplyEncoder chunksReply = new ChunksReplyEncoder();
    private final SpaceQueryDecoder spaceQuery = new SpaceQueryDecoder();
    private final SpaceReplyEncoder spaceReply = new SpaceReplyEncoder();

    ChunkQueries(final Tables tables, final Replies replies) {
        nodes = tables.nodes;
        domains = tables.domains;
        stopNodes = tables.stopNodes;
        unexplained = new UnexplainedSegments(tables);
        ems = tables.ems;
        safety = tables.safety;
        pools = tables.pools;
        chunks = tables.chunks;
        disks = tables.disks;
        space = tables.chunkSpace;
        cluster = tables.cluster;
        config = tables.config;
        this.replies = replies;
        lossDelay = new LossDelay(tables);
        isUsed = chunks::isUsed;
        hasTier = this::hasTier;
        selection = new ChunkSelection(tables, replies);
        isSelected = selection::includes;
        isSelectedTier = index -> selection.includes(index / SpaceClass.TIERS) && hasTier(index);
    }

    void chunks(final CommandContext query) {
        chunksQuery.wrap(query.buffer(), query.messageOffset(), query.blockLength(), query.version());
        sendChunks(query, chunksQuery.after(), chunksQuery.pageSize(), isUsed);
    }

    void selectedChunks(final CommandContext query) {
        selectedChunks.wrap(query.buffer(), query.messageOffset(), query.blockLength(), query.version());
        if (selection.accept(query, selectedChunks.selectionRaw(), selectedChunks.id())) {
            sendChunks(query, selectedChunks.after(), selectedChunks.pageSize(), isSelected);
        }
    }

    private void sendChunks(
            final CommandContext query, final long after, final long pageSize, final IntPredicate isListed) {
        page.select(after, pageSize, ChunksReplyEncoder.RowsEncoder.sbeBlockLength(), chunks.highWater(), isListed);
        chunksReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(chunksReply.header(), query, ResultCode.OK, Reason.NONE);
        chunksReply.next(page.next()).safetyVersion(safety.current()).topologyVersion(cluster.topologyVersion());
        final ChunksReplyEncoder.RowsEncoder rows = chunksReply.rowsCount(page.count());
        lossDelay.scan();
        for (int chunk = page.first(), left = page.count(); left > 0; chunk++) {
            if (isListed.test(chunk)) {
                encode(rows.next(), chunk);
                encodeLossDelay(rows, chunk, query.timestampMs());
                encodeLoad(rows, chunk);
                left--;
            }
        }
        replies.send(query, chunksReply.encodedLength());
    }

    private void encode(final ChunksReplyEncoder.RowsEncoder row, final int chunk) {
        final int node = chunks.node(chunk);
        row.ip().high(nodes.ipHigh(node)).low(nodes.ipLow(node));
        row.incarnation(chunks.incarnation(chunk))
                .lastKeepAlive(chunks.lastKeepAliveMs(chunk))
                .capacityBytes(space.capacity(chunk, SpaceClass.CAPACITY))
                .capacityAllocated(space.allocated(chunk, SpaceClass.CAPACITY))
                .performanceBytes(space.capacity(chunk, SpaceClass.PERFORMANCE))
                .performanceAllocated(space.allocated(chunk, SpaceClass.PERFORMANCE))
                .capabilities(chunks.capabilities(chunk))
                .chunk(chunks.id(chunk))
                .node(nodes.id(node))
                .zone(domains.id(nodes.zone(node)))
                .rack(domains.id(nodes.rack(node)))
                .brick(nodes.brick(node) == RowTable.NONE ? 0 : domains.id(nodes.brick(node)))
                .stopping((short) stopNodes.checks(node))
                .pool(pools.id(chunks.pool(chunk)))
                .survivalRule(SurvivalRule.get((short) config.value(Setting.SURVIVE_LOSS_OF, chunks.pool(chunk))))
                .port(chunks.port(chunk))
                .adminState(AdminState.get((short) chunks.adminState(chunk)))
                .health(Health.get((short) chunks.health(chunk)))
                .isolation(ChunkStates.isolationOf(chunks.isolation(chunk)))
                .slots(chunks.slots(chunk))
                .running(chunks.runningCommands(chunk));
        final int em = unexplained.firstEm(chunk);
        row.unexplainedEm(em == RowTable.NONE ? 0 : ems.id(em));
        final long bootId = disks.bootId(chunk);
        row.bootId(bootId == 0 ? ChunksReplyEncoder.RowsEncoder.bootIdNullValue() : bootId);
    }

    /**
     * Writes the chunk's I/O rates into its reply row. Marks them unknown if the chunk is not sending keepalives, or if
     * they are all zero and its daemon does not state that it measures them.
     */
    private void encodeLoad(final ChunksReplyEncoder.RowsEncoder row, final int chunk) {
        final int health = chunks.health(chunk);
        final boolean isKnown = (health == Health.HEALTHY.value() || health == Health.WARNING.value())
                && (chunks.isLoadMeasured(chunk) || !chunks.hasSameTraffic(chunk, 0, 0, 0, 0));
        row.loadKnown(isKnown ? BooleanType.TRUE : BooleanType.FALSE)
                .readIops(isKnown ? Integer.toUnsignedLong(chunks.readIops(chunk)) : 0)
                .writeIops(isKnown ? Integer.toUnsignedLong(chunks.writeIops(chunk)) : 0)
                .readBytesPerSecond(isKnown ? chunks.readBytesPerSecond(chunk) : 0)
                .writeBytesPerSecond(isKnown ? chunks.writeBytesPerSecond(chunk) : 0);
    }

    private void encodeLossDelay(final ChunksReplyEncoder.RowsEncoder row, final int chunk, final long nowMs) {
        if (chunks.health(chunk) == Health.DISCONNECTED.value()) {
            final long pausedMs = cluster.pausedMs();
            final SilenceHold hold = lossDelay.hold(chunk, nowMs - pausedMs);
            row.hold(hold).lostAt(lossDelay.lostAtMs(chunk, hold, pausedMs));
        } else {
            row.hold(SilenceHold.NONE).lostAt(ChunksReplyEncoder.RowsEncoder.lostAtNullValue());
        }
    }

    void space(final CommandContext query) {
        spaceQuery.wrap(query.buffer(), query.messageOffset(), query.blockLength(), query.version());
        final int entryLength = SpaceReplyEncoder.RowsEncoder.sbeBlockLength();
        final int chunkId = (int) spaceQuery.chunk();
        if (chunkId == 0) {
            page.select(
                    spaceQuery.after(),
                    spaceQuery.pageSize(),
                    entryLength,
                    chunks.highWater() * SpaceClass.TIERS,
                    hasTier);
        } else {
            final int chunk = chunks.findById(chunkId);
            if (chunk == RowTable.NONE) {
                replies.send(query, ResultCode.UNKNOWN_CHUNK, Reason.NONE, 0, chunkId);
                return;
            }
            page.select((long) chunk * SpaceClass.TIERS, 0, entryLength, (chunk + 1) * SpaceClass.TIERS, hasTier);
        }
        sendSpace(query, hasTier);
    }

    void selectedSpace(final CommandContext query) {
        selectedSpace.wrap(query.buffer(), query.messageOffset(), query.blockLength(), query.version());
        if (selection.accept(query, selectedSpace.selectionRaw(), selectedSpace.id())) {
            page.select(
                    selectedSpace.after(),
                    selectedSpace.pageSize(),
                    SpaceReplyEncoder.RowsEncoder.sbeBlockLength(),
                    chunks.highWater() * SpaceClass.TIERS,
                    isSelectedTier);
            sendSpace(query, isSelectedTier);
        }
    }

    private void sendSpace(final CommandContext query, final IntPredicate isListed) {
        spaceReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(spaceReply.header(), query, ResultCode.OK, Reason.NONE);
        spaceReply.next(page.next());
        final SpaceReplyEncoder.RowsEncoder rows = spaceReply.rowsCount(page.count());
        for (int index = page.first(), left = page.count(); left > 0; index++) {
            if (isListed.test(index)) {
                encode(rows.next(), index / SpaceClass.TIERS, index % SpaceClass.TIERS);
                left--;
            }
        }
        replies.send(query, spaceReply.encodedLength());
    }

    /**
     * Returns whether a chunk's tier appears in the space listing: the chunk offers it, or still has space counted
     * there. {@code index} is {@code chunkRow * TIERS + tier}.
     */
    private boolean hasTier(final int index) {
        return hasTier(chunks, space, index / SpaceClass.TIERS, index % SpaceClass.TIERS);
    }

    static boolean hasTier(final ChunkTable chunks, final ChunkSpaceTable space, final int chunk, final int tier) {
        return chunks.isUsed(chunk)
                && (chunks.offers(chunk, tier)
                        || space.allocated(chunk, tier) != 0
                        || space.term(chunk, tier, Term.THIN_NOMINAL) != 0);
    }

    private void encode(final SpaceReplyEncoder.RowsEncoder row, final int chunk, final int tier) {
        final long capacity = space.capacity(chunk, tier);
        final long allocated = space.allocated(chunk, tier);
        final int prioritized = SpaceClass.PRIORITIZED;
        row.capacity(capacity)
                .total(space.total(chunk, tier))
                .failed(space.failed(chunk, tier))
                .allocated(allocated)
                .free(Math.max(0, capacity - allocated))
                .thick(space.term(chunk, tier, Term.THICK))
                .thickPending(space.term(chunk, tier, Term.THICK_PENDING))
                .thickRx(space.term(chunk, tier, Term.THICK_RX))
                .thinUsed(space.term(chunk, tier, Term.THIN_USED))
                .thinNewFresh(space.term(chunk, tier, Term.THIN_NEW_FRESH))
                .thinNewAging(space.term(chunk, tier, Term.THIN_NEW_AGING))
                .thinPending(space.term(chunk, tier, Term.THIN_PENDING))
                .thinRx(space.term(chunk, tier, Term.THIN_RX))
                .thinNominal(space.term(chunk, tier, Term.THIN_NOMINAL))
                .thickPrioritized(space.term(chunk, tier, prioritized, Term.THICK))
                .thickPendingPrioritized(space.term(chunk, tier, prioritized, Term.THICK_PENDING))
                .thickRxPrioritized(space.term(chunk, tier, prioritized, Term.THICK_RX))
                .thinUsedPrioritized(space.term(chunk, tier, prioritized, Term.THIN_USED))
                .thinNewFreshPrioritized(space.term(chunk, tier, prioritized, Term.THIN_NEW_FRESH))
                .thinNewAgingPrioritized(space.term(chunk, tier, prioritized, Term.THIN_NEW_AGING))
                .thinPendingPrioritized(space.term(chunk, tier, prioritized, Term.THIN_PENDING))
                .thinRxPrioritized(space.term(chunk, tier, prioritized, Term.THIN_RX))
                .thinNominalPrioritized(space.term(chunk, tier, prioritized, Term.THIN_NOMINAL))
                .prefetched(space.term(chunk, tier, Term.PREFETCHED))
                .prefetchedPrioritized(space.term(chunk, tier, prioritized, Term.PREFETCHED))
                .chunk(chunks.id(chunk))
                .segments(chunks.segments(chunk, tier))
                .tier(tier == SpaceClass.CAPACITY ? Tier.CAPACITY : Tier.PERFORMANCE);
    }
}
