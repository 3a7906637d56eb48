package io.stowage.engine.topology;

import io.stowage.codecs.Role;
import io.stowage.codecs.TopologyChangedEncoder;
import io.stowage.codecs.TopologyStableEncoder;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.AssumedLocations;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.DomainTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Names;
import io.stowage.engine.state.NodeCopyTable;
import io.stowage.engine.state.NodeHealthTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.ReportedLocationTable;
import io.stowage.engine.state.SafetyVersion;
import io.stowage.engine.state.StopNodeTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Maintains the nodes' locations, and announces changes through the topology and node map versions. Zones, racks and
 * bricks are created and deleted with their nodes.
 */
public final class Topology {
    private final ClusterTable cluster;
    private final ConfigTable config;
    private final DomainTable domains;
    private final NodeTable nodes;
    private final ReportedLocationTable reported;
    private final AssumedLocations assumed;
    private final NodeHealthTable paths;
    private final NodeCopyTable copies;
    private final StopNodeTable stopNodes;
    private final SafetyVersion safety;
    private final CandidateIndex candidates;
    private final Replies replies;
    private final TopologyChangedEncoder topologyChanged = new TopologyChangedEncoder();
    private final TopologyStableEncoder topologyStable = new TopologyStableEncoder();

    public Topology(final Tables tables, final CandidateIndex candidates, final Replies replies) {
        cluster = tables.cluster;
        config = tables.config;
        domains = tables.domains;
        nodes = tables.nodes;
        reported = tables.reportedLocations;
        assumed = tables.assumedLocations;
        paths = tables.nodeHealth;
        copies = tables.nodeCopies;
        stopNodes = tables.stopNodes;
        safety = tables.safety;
        this.candidates = candidates;
        this.replies = replies;
    }

    /**
     * Creates a node in the default location, for a chunk that registers at an unknown address.
     *
     * @return its row, or {@link RowTable#NONE} if a table is full.
     */
    public int createUnplaced(final long ipHigh, final long ipLow) {
        return create(ipHigh, ipLow, LocationNames.DEFAULT);
    }

    int create(final long ipHigh, final long ipLow, final LocationNames names) {
        if (nodes.isFull() || !hasRowsForLocation()) {
            return RowTable.NONE;
        }
        final int node = nodes.create(cluster.nextNodeId(), ipHigh, ipLow);
        nodes.name(node, names.buffer, LocationNames.NODE);
        place(node, names);
        cluster.raiseNodeMapVersion();
        return node;
    }

    /** Deletes the node if it has no chunks. The caller announces the topology change. */
    public void removeIfEmpty(final int node) {
        if (nodes.chunks(node) == 0) {
            remove(node);
        }
    }

    void remove(final int node) {
        leaveDomains(node);
        reported.clearRow(node);
        paths.clearRow(node);
        copies.clearRow(node);
        stopNodes.clearRow(node);
        nodes.remove(node);
        cluster.raiseNodeMapVersion();
    }

    /** Returns whether the domain table has three free rows, enough for a new zone, rack and brick. */
    boolean hasRowsForLocation() {
        return domains.count() + DomainTable.BRICK + 1 <= domains.limit();
    }

    void place(final int node, final LocationNames names) {
        final int zone = findOrCreate(DomainTable.ZONE, RowTable.NONE, names);
        final int rack = findOrCreate(DomainTable.RACK, zone, names);
        final int brick = names.hasBrick() ? findOrCreate(DomainTable.BRICK, rack, names) : RowTable.NONE;
        domains.addNodes(brick == RowTable.NONE ? rack : brick, 1);
        nodes.place(node, zone, rack, brick);
    }

    void leaveDomains(final int node) {
        final int brick = nodes.statedBrick(node);
        domains.addNodes(brick == RowTable.NONE ? nodes.statedRack(node) : brick, -1);
    }

    boolean isLocatedAt(final int node, final LocationNames names) {
        final int brick = nodes.statedBrick(node);
        return (brick == RowTable.NONE ? !names.hasBrick() : hasName(brick, names))
                && hasName(nodes.statedZone(node), names)
                && hasName(nodes.statedRack(node), names);
    }

    private boolean hasName(final int domain, final LocationNames names) {
        final int offset = LocationNames.offset(domains.level(domain));
        return cluster.level() >= FeatureLevel.V0_2
                ? domains.hasTrimmedName(domain, names.buffer, offset)
                : domains.hasName(domain, names.buffer, offset);
    }

    /**
     * Increments the topology version, invalidates what depends on it, and notifies extent managers, the service
     * manager and operators.
     */
    public void changed(final CommandContext command) {
        cluster.raiseTopologyVersion(command.timestampMs());
        assumed.update();
        safety.outdateAll();
        candidates.invalidate();
        topologyChanged
                .wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader())
                .position(command.position())
                .topologyVersion(cluster.topologyVersion())
                .nodeMapVersion(cluster.nodeMapVersion());
        replies.announce(command, Role.EXTENT_MANAGER, topologyChanged.encodedLength());
        replies.announce(command, Role.SERVICE_MANAGER, topologyChanged.encodedLength());
        replies.announce(command, Role.OPERATOR, topologyChanged.encodedLength());
    }

    /**
     * Derives again where the nodes without a location count, after the feature level or a chunk's pool has changed.
     * Announces a topology change if there are any.
     */
    public void reassume(final CommandContext command) {
        assumed.update();
        if (nodes.hasAssumptions()) {
            changed(command);
        }
    }

    /**
     * Notifies operators and the service manager, once per topology version, when the topology has been unchanged for
     * {@code TOPOLOGY_STABLE_MS}. The announced version is stored in the state, because ticks can be far apart.
     */
    public void onTick(final CommandContext command) {
        if (!cluster.isTopologyStable(command.timestampMs(), config)) {
            cluster.announcedStableVersion(0);
        } else if (cluster.announcedStableVersion() != cluster.topologyVersion()) {
            cluster.announcedStableVersion(cluster.topologyVersion());
            topologyStable
                    .wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader())
                    .position(command.position())
                    .topologyVersion(cluster.topologyVersion())
                    .nodeMapVersion(cluster.nodeMapVersion());
            replies.announce(command, Role.SERVICE_MANAGER, topologyStable.encodedLength());
            replies.announce(command, Role.OPERATOR, topologyStable.encodedLength());
        }
    }

    private int findOrCreate(final int level, final int parent, final LocationNames names) {
        final int offset = LocationNames.offset(level);
        final LocationNames source = Names.isEmpty(names.buffer, offset) ? LocationNames.DEFAULT : names;
        final int found = find(level, parent, source);
        return found != RowTable.NONE
                ? found
                : domains.create(cluster.nextDomainId(), level, parent, source.buffer, offset);
    }

    private int find(final int level, final int parent, final LocationNames names) {
        final int offset = LocationNames.offset(level);
        final int found = domains.find(level, parent, names.buffer, offset);
        if (found != RowTable.NONE || cluster.level() < FeatureLevel.V0_2) {
            return found;
        }
        final int similar = domains.findSimilar(level, parent, names.buffer, offset);
        return similar != RowTable.NONE && domains.hasTrimmedName(similar, names.buffer, offset)
                ? similar
                : RowTable.NONE;
    }

    /**
     * Returns the ID of an existing zone, rack or brick whose name differs only in spaces and letter case from one that
     * {@code names} would create under the same parent; people would confuse the two. Returns 0 if there is none, and
     * always at feature level 1.
     */
    int findLookalike(final LocationNames names) {
        if (cluster.level() < FeatureLevel.V0_2) {
            return 0;
        }
        int parent = RowTable.NONE;
        for (int level = DomainTable.ZONE;
                level < DomainTable.BRICK || (level == DomainTable.BRICK && names.hasBrick());
                level++) {
            final int known = find(level, parent, names);
            if (known == RowTable.NONE) {
                // Lower levels need no check, because a new domain has no children.
                final int similar = domains.findSimilar(level, parent, names.buffer, LocationNames.offset(level));
                return similar == RowTable.NONE ? 0 : domains.id(similar);
            }
            parent = known;
        }
        return 0;
    }
}
