package io.stowage.engine.query;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigReplyEncoder;
import io.stowage.codecs.LicenceReplyEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.StateHashReplyEncoder;
import io.stowage.codecs.StatusReplyEncoder;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.AssumedLocations;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ClusterTable.Count;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.RepositionTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;

/** Answers queries for the cluster's status, state hash, settings and licence. */
final class ClusterQueries {
    private static final Setting[] SETTINGS = Setting.values();

    private final Replies replies;
    private final ClusterTable cluster;
    private final ConfigTable config;
    private final AssumedLocations locations;
    private final NodeTable nodes;
    private final PoolTable pools;
    private final ChunkTable chunks;
    private final DiskTable disks;
    private final ExtentManagerTable ems;
    private final RepositionTable repositions;
    private final Tables tables;
    private final StatusReplyEncoder status = new StatusReplyEncoder();
    private final StateHashReplyEncoder hashReply = new StateHashReplyEncoder();
    private final ConfigReplyEncoder configReply = new ConfigReplyEncoder();
    private final LicenceReplyEncoder licenceReply = new LicenceReplyEncoder();
    private long levelHeldBy;

    ClusterQueries(final Tables tables, final Replies replies) {
        cluster = tables.cluster;
        config = tables.config;
        locations = tables.assumedLocations;
        nodes = tables.nodes;
        pools = tables.pools;
        chunks = tables.chunks;
        disks = tables.disks;
        ems = tables.ems;
        repositions = tables.repositions;
        this.replies = replies;
        this.tables = tables;
    }

    void levelHeldBy(final long members) {
        levelHeldBy = members;
    }

    void status(final CommandContext query, final long commandCount) {
        status.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(status.header(), query, ResultCode.OK, Reason.NONE);
        final boolean stable = cluster.isTopologyStable(query.timestampMs(), config);
        status.clusterHigh(cluster.clusterHigh())
                .clusterLow(cluster.clusterLow())
                .time(query.timestampMs())
                .commands(commandCount)
                .topologyVersion(cluster.topologyVersion())
                .nodeMapVersion(cluster.nodeMapVersion())
                .capacityBytes(cluster.capacity(SpaceClass.CAPACITY))
                .capacityAllocated(cluster.allocated(SpaceClass.CAPACITY))
                .performanceBytes(cluster.capacity(SpaceClass.PERFORMANCE))
                .performanceAllocated(cluster.allocated(SpaceClass.PERFORMANCE))
                .nodes(nodes.count())
                .chunks(chunks.count())
                .healthy(cluster.count(Count.HEALTHY))
                .eligible(cluster.count(Count.ELIGIBLE))
                .disconnected(cluster.count(Count.DISCONNECTED))
                .lost(cluster.count(Count.LOST))
                .isolated(cluster.count(Count.ISOLATED))
                .removing(cluster.count(Count.REMOVING))
                .ems(ems.count())
                .pools(pools.count())
                .zones(locations.zones())
                .racks(locations.racks())
                .topologyStable(stable ? BooleanType.TRUE : BooleanType.FALSE)
                .level(cluster.level())
                .newestLevel(FeatureLevel.NEWEST)
                .levelHeldBy(cluster.level() == FeatureLevel.NEWEST ? 0 : levelHeldBy)
                .reportsOwed(cluster.reportsOwed())
                .enabledCapabilities(cluster.enabledCapabilities())
                .heldCapabilities(cluster.heldCapabilities(false))
                .enabledEmCapabilities(cluster.enabledEmCapabilities())
                .heldEmCapabilities(cluster.heldCapabilities(true))
                .poorNodes(cluster.nodesWithDegradedNetwork())
                .nodesBehindUplinks(cluster.nodesBehindUplinks())
                .repositions(repositions.count())
                .repositionMs(cluster.repositionMs())
                .withoutSmart(chunksWithoutSmart());
        replies.send(query, status.encodedLength());
    }

    private long chunksWithoutSmart() {
        int count = 0;
        for (int chunk = 0; chunk < disks.highWater(); chunk++) {
            count += disks.name(chunk, 0) != 0 && !disks.hasSmart(chunk) && chunks.isPresent(chunk) ? 1 : 0;
        }
        return count == 0 ? StatusReplyEncoder.withoutSmartNullValue() : count;
    }

    void stateHash(final CommandContext query) {
        hashReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(hashReply.header(), query, ResultCode.OK, Reason.NONE);
        hashReply.hash(tables.hash());
        replies.send(query, hashReply.encodedLength());
    }

    void config(final CommandContext query) {
        configReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(configReply.header(), query, ResultCode.OK, Reason.NONE);
        final ConfigReplyEncoder.RowsEncoder rows = configReply.rowsCount(config.highWater());
        for (int i = 0; i < config.highWater(); i++) {
            final Setting setting = SETTINGS[i];
            rows.next()
                    .value(config.value(setting))
                    .minimum(setting.minimum())
                    .maximum(setting.maximum())
                    .key(setting.key())
                    .changed(config.isSet(setting) ? BooleanType.TRUE : BooleanType.FALSE);
        }
        replies.send(query, configReply.encodedLength());
    }

    void licence(final CommandContext query) {
        licenceReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(licenceReply.header(), query, ResultCode.OK, Reason.NONE);
        licenceReply
                .maxRawBytes(cluster.licensedRawBytes())
                .usedRawBytes(cluster.usedRawBytes())
                .expiry(cluster.licenceExpiryMs())
                .maxNodes(cluster.licensedNodes())
                .maxChunks(cluster.licensedChunks())
                .nodes(nodes.count())
                .chunks(chunks.count());
        replies.send(query, licenceReply.encodedLength());
    }
}
