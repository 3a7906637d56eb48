package io.stowage.engine.query;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.DomainLevel;
import io.stowage.codecs.NodesQueryDecoder;
import io.stowage.codecs.NodesReplyEncoder;
import io.stowage.codecs.PoolsQueryDecoder;
import io.stowage.codecs.PoolsReplyEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SelectedNodesQueryDecoder;
import io.stowage.codecs.TopologyQueryDecoder;
import io.stowage.codecs.TopologyReplyEncoder;
import io.stowage.engine.balance.Modes;
import io.stowage.engine.balance.PoolLoads;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.DomainTable;
import io.stowage.engine.state.NodeCopyLimits;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.function.IntPredicate;
import org.agrona.MutableDirectBuffer;

/** Answers queries for nodes, zones, racks, bricks and pools. */
final class TopologyQueries {
    private final Replies replies;
    private final ClusterTable cluster;
    private final DomainTable domains;
    private final NodeTable nodes;
    private final NodeCopyLimits copyLimits;
    private final PoolTable pools;
    private final PoolLoads loads;
    private final Modes modes;
    private final IntPredicate nodeIsUsed;
    private final IntPredicate poolIsUsed;
    private final IntPredicate domainIsUsed;
    private final ChunkSelection selection;
    private final IntPredicate nodeIsSelected;
    private final Page page = new Page();
    private final SelectedNodesQueryDecoder selectedNodes = new SelectedNodesQueryDecoder();
    private final NodesQueryDecoder nodesQuery = new NodesQueryDecoder();
    private final PoolsQueryDecoder poolsQuery = new PoolsQueryDecoder();
    private final TopologyQueryDecoder topologyQuery = new TopologyQueryDecoder();
    private final NodesReplyEncoder nodesReply = new NodesReplyEncoder();
    private final PoolsReplyEncoder poolsReply = new PoolsReplyEncoder();
    private final TopologyReplyEncoder topologyReply = new TopologyReplyEncoder();

    TopologyQueries(final Tables tables, final Replies replies, final CandidateIndex index) {
        cluster = tables.cluster;
        domains = tables.domains;
        nodes = tables.nodes;
        copyLimits = tables.copyLimits;
        pools = tables.pools;
        loads = new PoolLoads(tables, index);
        modes = new Modes(tables, replies);
        this.replies = replies;
        nodeIsUsed = nodes::isUsed;
        poolIsUsed = pools::isUsed;
        domainIsUsed = domains::isUsed;
        selection = new ChunkSelection(tables, replies);
        nodeIsSelected = selection::includesNode;
    }

    void nodes(final CommandContext query) {
        nodesQuery.wrap(query.buffer(), query.messageOffset(), query.blockLength(), query.version());
        sendNodes(query, nodesQuery.after(), nodesQuery.pageSize(), nodeIsUsed);
    }

    void selectedNodes(final CommandContext query) {
        selectedNodes.wrap(query.buffer(), query.messageOffset(), query.blockLength(), query.version());
        if (selection.accept(query, selectedNodes.selectionRaw(), selectedNodes.id())) {
            sendNodes(query, selectedNodes.after(), selectedNodes.pageSize(), nodeIsSelected);
        }
    }

    private void sendNodes(
            final CommandContext query, final long after, final long pageSize, final IntPredicate isListed) {
        page.select(after, pageSize, NodesReplyEncoder.RowsEncoder.sbeBlockLength(), nodes.highWater(), isListed);
        nodesReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(nodesReply.header(), query, ResultCode.OK, Reason.NONE);
        nodesReply.next(page.next());
        final NodesReplyEncoder.RowsEncoder rows = nodesReply.rowsCount(page.count());
        for (int node = page.first(), left = page.count(); left > 0; node++) {
            if (isListed.test(node)) {
                encode(rows.next(), node);
                left--;
            }
        }
        replies.send(query, nodesReply.encodedLength());
    }

    private void encode(final NodesReplyEncoder.RowsEncoder row, final int node) {
        final MutableDirectBuffer buffer = replies.buffer();
        final int offset = nodesReply.limit() - NodesReplyEncoder.RowsEncoder.sbeBlockLength();
        row.dataIp().high(nodes.ipHigh(node)).low(nodes.ipLow(node));
        row.maintenanceUntil(nodes.maintenanceUntilMs(node))
                .node(nodes.id(node))
                .chunks(nodes.chunks(node))
                .maintenance(nodes.inMaintenance(node) ? BooleanType.TRUE : BooleanType.FALSE);
        row.linkBytesPerSecond(
                copyLimits.isEnforced()
                        ? copyLimits.linkBytesPerSecond(node)
                        : NodesReplyEncoder.RowsEncoder.linkBytesPerSecondNullValue());
        nodes.copyName(node, buffer, offset + NodesReplyEncoder.RowsEncoder.nameEncodingOffset());
        domains.copyName(nodes.statedZone(node), buffer, offset + NodesReplyEncoder.RowsEncoder.zoneEncodingOffset());
        domains.copyName(nodes.statedRack(node), buffer, offset + NodesReplyEncoder.RowsEncoder.rackEncodingOffset());
        final int brickOffset = offset + NodesReplyEncoder.RowsEncoder.brickEncodingOffset();
        if (nodes.statedBrick(node) == RowTable.NONE) {
            buffer.setMemory(brickOffset, NodesReplyEncoder.RowsEncoder.brickEncodingLength(), (byte) 0);
        } else {
            domains.copyName(nodes.statedBrick(node), buffer, brickOffset);
        }
    }

    void pools(final CommandContext query) {
        poolsQuery.wrap(query.buffer(), query.messageOffset(), query.blockLength(), query.version());
        page.select(
                poolsQuery.after(),
                poolsQuery.pageSize(),
                PoolsReplyEncoder.RowsEncoder.sbeBlockLength(),
                pools.highWater(),
                poolIsUsed);
        poolsReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(poolsReply.header(), query, ResultCode.OK, Reason.NONE);
        poolsReply.next(page.next());
        loads.sum();
        final PoolsReplyEncoder.RowsEncoder rows = poolsReply.rowsCount(page.count());
        for (int pool = page.first(), left = page.count(); left > 0; pool++) {
            if (pools.isUsed(pool)) {
                rows.next()
                        .pool(pools.id(pool))
                        .chunks(pools.chunks(pool))
                        .capacityBytes(loads.capacity(pool, SpaceClass.CAPACITY))
                        .capacityAllocatedBytes(loads.allocated(pool, SpaceClass.CAPACITY))
                        .performanceBytes(loads.capacity(pool, SpaceClass.PERFORMANCE))
                        .performanceAllocatedBytes(loads.allocated(pool, SpaceClass.PERFORMANCE))
                        .capacityUsableBytes(loads.usable(pool, SpaceClass.CAPACITY))
                        .performanceUsableBytes(loads.usable(pool, SpaceClass.PERFORMANCE))
                        .pinnedBytes(loads.pinned(pool));
                modes.encode(pool, rows);
                pools.copyName(
                        pool,
                        replies.buffer(),
                        poolsReply.limit()
                                - PoolsReplyEncoder.RowsEncoder.sbeBlockLength()
                                + PoolsReplyEncoder.RowsEncoder.nameEncodingOffset());
                left--;
            }
        }
        replies.send(query, poolsReply.encodedLength());
    }

    void topology(final CommandContext query) {
        topologyQuery.wrap(query.buffer(), query.messageOffset(), query.blockLength(), query.version());
        page.select(
                topologyQuery.after(),
                topologyQuery.pageSize(),
                TopologyReplyEncoder.RowsEncoder.sbeBlockLength(),
                domains.highWater(),
                domainIsUsed);
        topologyReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(topologyReply.header(), query, ResultCode.OK, Reason.NONE);
        topologyReply.next(page.next()).topologyVersion(cluster.topologyVersion());
        final TopologyReplyEncoder.RowsEncoder rows = topologyReply.rowsCount(page.count());
        for (int domain = page.first(), left = page.count(); left > 0; domain++) {
            if (domains.isUsed(domain)) {
                final int parent = domains.parent(domain);
                rows.next()
                        .domain(domains.id(domain))
                        .parent(parent == RowTable.NONE ? 0 : domains.id(parent))
                        .nodes(domains.nodes(domain))
                        .level(DomainLevel.get((short) domains.level(domain)));
                domains.copyName(
                        domain,
                        replies.buffer(),
                        topologyReply.limit()
                                - TopologyReplyEncoder.RowsEncoder.sbeBlockLength()
                                + TopologyReplyEncoder.RowsEncoder.nameEncodingOffset());
                left--;
            }
        }
        replies.send(query, topologyReply.encodedLength());
    }
}
