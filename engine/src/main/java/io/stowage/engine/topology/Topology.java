package io.stowage.engine.topology;

import io.stowage.codecs.Role;
import io.stowage.codecs.TopologyChangedEncoder;
import io.stowage.codecs.TopologyStableEncoder;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.DomainTable;
import io.stowage.engine.state.Names;
import io.stowage.engine.state.NodeHealthTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.SafetyVersion;
import io.stowage.engine.state.StopNodeTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Where nodes stand, and the two versions that tell everybody when that changed. Zones, racks and bricks come and go with
 * the nodes that name them.
 */
public final class Topology {
    private final ClusterTable cluster;
    private final ConfigTable config;
    private final DomainTable domains;
    private final NodeTable nodes;
    private final NodeHealthTable paths;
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
        paths = tables.nodeHealth;
        stopNodes = tables.stopNodes;
        safety = tables.safety;
        this.candidates = candidates;
        this.replies = replies;
    }

    /**
     * Makes a node that nobody has placed yet, for a chunk that registers on an unknown address.
     *
     * @return its row, or {@link RowTable#NONE} at a limit.
     */
    public int createUnplaced(final long ipHigh, final long ipLow) {
        return create(ipHigh, ipLow, PlaceNames.DEFAULT);
    }

    int create(final long ipHigh, final long ipLow, final PlaceNames names) {
        if (nodes.isFull() || !hasRoomForPlace()) {
            return RowTable.NONE;
        }
        final int node = nodes.create(cluster.nextNodeId(), ipHigh, ipLow);
        nodes.name(node, names.buffer, PlaceNames.NODE);
        place(node, names);
        cluster.raiseNodeMapVersion();
        return node;
    }

    /** A chunk was found on another node: the one that it has left goes with its last chunk. */
    public void removeIfEmpty(final int node) {
        if (nodes.chunks(node) == 0) {
            remove(node);
        }
    }

    void remove(final int node) {
        displace(node);
        paths.forget(node);
        stopNodes.forget(node);
        nodes.remove(node);
        cluster.raiseNodeMapVersion();
    }

    /** A place names at most three domains that are not known yet. */
    boolean hasRoomForPlace() {
        return domains.count() + DomainTable.BRICK + 1 <= domains.capacity();
    }

    void place(final int node, final PlaceNames names) {
        final int zone = findOrCreate(DomainTable.ZONE, RowTable.NONE, names);
        final int rack = findOrCreate(DomainTable.RACK, zone, names);
        final int brick = names.hasBrick() ? findOrCreate(DomainTable.BRICK, rack, names) : RowTable.NONE;
        domains.addNodes(brick == RowTable.NONE ? rack : brick, 1);
        nodes.place(node, zone, rack, brick);
    }

    void displace(final int node) {
        final int brick = nodes.brick(node);
        domains.addNodes(brick == RowTable.NONE ? nodes.rack(node) : brick, -1);
    }

    boolean standsAt(final int node, final PlaceNames names) {
        final int brick = nodes.brick(node);
        return (brick == RowTable.NONE ? !names.hasBrick() : isCalled(brick, names))
                && isCalled(nodes.zone(node), names)
                && isCalled(nodes.rack(node), names);
    }

    private boolean isCalled(final int domain, final PlaceNames names) {
        final int offset = PlaceNames.offset(domains.level(domain));
        return cluster.level() >= RulesLevel.V0_2
                ? domains.isCalled(domain, names.buffer, offset)
                : domains.hasName(domain, names.buffer, offset);
    }

    /** Raises the topology version and tells everybody. */
    public void changed(final CommandContext command) {
        cluster.raiseTopologyVersion(command.timestampMs());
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

    /** Announces that the topology has become stable, once. The state remembers that, because ticks can be far apart. */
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

    private int findOrCreate(final int level, final int parent, final PlaceNames names) {
        final int offset = PlaceNames.offset(level);
        final PlaceNames source = Names.isEmpty(names.buffer, offset) ? PlaceNames.DEFAULT : names;
        final int found = find(level, parent, source);
        return found != RowTable.NONE
                ? found
                : domains.create(cluster.nextDomainId(), level, parent, source.buffer, offset);
    }

    private int find(final int level, final int parent, final PlaceNames names) {
        final int offset = PlaceNames.offset(level);
        final int found = domains.find(level, parent, names.buffer, offset);
        if (found != RowTable.NONE || cluster.level() < RulesLevel.V0_2) {
            return found;
        }
        final int similar = domains.findSimilar(level, parent, names.buffer, offset);
        return similar != RowTable.NONE && domains.isCalled(similar, names.buffer, offset) ? similar : RowTable.NONE;
    }

    /**
     * A domain beside which a place would get another one whose name differs in blanks and case alone: for people they are the same.
     *
     * @return its id; 0: there is none.
     */
    int findLookalike(final PlaceNames names) {
        if (cluster.level() < RulesLevel.V0_2) {
            return 0;
        }
        int parent = RowTable.NONE;
        for (int level = DomainTable.ZONE;
                level < DomainTable.BRICK || (level == DomainTable.BRICK && names.hasBrick());
                level++) {
            final int known = find(level, parent, names);
            if (known == RowTable.NONE) {
                // In a domain that is new there is no other one.
                final int similar = domains.findSimilar(level, parent, names.buffer, PlaceNames.offset(level));
                return similar == RowTable.NONE ? 0 : domains.id(similar);
            }
            parent = known;
        }
        return 0;
    }
}
