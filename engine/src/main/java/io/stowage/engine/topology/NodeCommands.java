package io.stowage.engine.topology;

import io.stowage.codecs.MoveNodeDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RegisterNodeDecoder;
import io.stowage.codecs.RegisterNodeReplyEncoder;
import io.stowage.codecs.RemoveNodeDecoder;
import io.stowage.codecs.RenameNodeDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LocatedBy;
import io.stowage.engine.state.Names;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.ReportedLocationTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.table.RowTable;
import org.agrona.DirectBuffer;

/** Handles the commands that register, move, rename and remove nodes. */
public final class NodeCommands {
    /** The schema version from which a daemon sends no location unless it was given one. */
    private static final int NO_DEFAULTS_VERSION = 9;

    private final ClusterTable cluster;
    private final LocationRules rules;
    private final ReportedLocationTable reported;
    private final Topology topology;
    private final NodeTable nodes;
    private final ChunkTable chunks;
    private final Renumbering renumbering;
    private final Troubles faults;
    private final Replies replies;
    private final LocationNames names = new LocationNames();
    private final RegisterNodeDecoder registerNode = new RegisterNodeDecoder();
    private final MoveNodeDecoder moveNode = new MoveNodeDecoder();
    private final RenameNodeDecoder renameNode = new RenameNodeDecoder();
    private final RemoveNodeDecoder removeNode = new RemoveNodeDecoder();
    private final RegisterNodeReplyEncoder registerReply = new RegisterNodeReplyEncoder();

    public NodeCommands(
            final Tables tables, final Topology topology, final Renumbering renumbering, final Replies replies) {
        cluster = tables.cluster;
        rules = new LocationRules(tables);
        reported = tables.reportedLocations;
        nodes = tables.nodes;
        chunks = tables.chunks;
        faults = tables.faults;
        this.topology = topology;
        this.renumbering = renumbering;
        this.replies = replies;
    }

    /**
     * Registers a node, identified by its data IP address, or completes one that a chunk's registration created.
     * Repeating a registration succeeds, but one with a different name is refused. So is one with a different location,
     * unless {@link LocationRules} let it move the node.
     */
    public void registerNode(final CommandContext command) {
        registerNode.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int name = command.messageOffset() + RegisterNodeDecoder.nameEncodingOffset();
        final long ipHigh = registerNode.dataIp().high();
        final long ipLow = registerNode.dataIp().low();
        if (!isWellFormed(command.buffer(), name)
                || !readLocation(
                        command,
                        RegisterNodeDecoder.zoneEncodingOffset(),
                        RegisterNodeDecoder.rackEncodingOffset(),
                        RegisterNodeDecoder.brickEncodingOffset())) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_NAME, 0, 0);
            return;
        }
        names.read(LocationNames.NODE, command.buffer(), name, isTrimmed());
        if ((ipHigh | ipLow) == 0 || (cluster.level() >= FeatureLevel.V0_2 && !IpAddresses.isHost(ipHigh, ipLow))) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_ADDRESS, 0, 0);
            return;
        }
        if (!renumbering.updateAddress(command, names, ipHigh, ipLow)) {
            faults.noteSecondDisk((int) command.header().sender(), command.timestampMs(), ipHigh, ipLow, 0);
            replies.send(
                    command,
                    ResultCode.CONFLICT,
                    Reason.CHUNK_ELSEWHERE,
                    0,
                    command.header().sender());
            return;
        }
        final int known = nodes.findByIp(ipHigh, ipLow);
        if (senderOf(command) == LocatedBy.DAEMON && command.version() < NO_DEFAULTS_VERSION) {
            rules.dropOldDefaults(known, names);
        }
        if (known != RowTable.NONE && nodes.locatedBy(known) != LocatedBy.NOBODY) {
            if (command.header().role() == Role.CHUNK && nodes.hasName(known, names.buffer, LocationNames.NODE)) {
                nodes.clearFormerName(known);
            }
            final boolean hasName = nodes.hasCurrentOrFormerName(known, names.buffer, LocationNames.NODE);
            if (cluster.level() >= FeatureLevel.V0_9) {
                correctLocation(command, known, hasName);
            }
            if (hasName && topology.isLocatedAt(known, names)) {
                reply(command, known);
            } else {
                replies.send(command, ResultCode.CONFLICT, Reason.NODE_DIFFERS, nodes.id(known), 0);
            }
        } else if (known == RowTable.NONE && isOfRemovedChunk(command)) {
            // A daemon that is still running must not recreate a node that was removed with its chunk.
            replies.send(
                    command,
                    ResultCode.CONFLICT,
                    Reason.CHUNK_REMOVED,
                    0,
                    command.header().sender());
        } else if (!refuseIfLookalike(command)) {
            if (known == RowTable.NONE) {
                create(command, ipHigh, ipLow);
            } else if (cluster.level() >= FeatureLevel.V0_5
                    && !topology.isLocatedAt(known, names)
                    && !topology.hasRowsForLocation()) {
                replies.send(command, ResultCode.BUSY, Reason.LIMIT_REACHED, 0, 0);
            } else {
                if (nodes.hasFormerName(known)) {
                    // An operator has already renamed the node, so that name stays.
                    nodes.formerName(known, names.buffer, LocationNames.NODE);
                } else {
                    nodes.name(known, names.buffer, LocationNames.NODE);
                }
                move(command, known);
                nodes.locatedBy(known, senderOf(command));
                reply(command, known);
            }
        }
    }

    private LocatedBy senderOf(final CommandContext command) {
        if (cluster.level() < FeatureLevel.V0_9) {
            return LocatedBy.UNRECORDED;
        }
        return command.header().role() == Role.CHUNK ? LocatedBy.DAEMON : LocatedBy.OPERATOR;
    }

    /**
     * Moves a node that registers again, if the rules allow that, and records what its daemon reports. A location that
     * cannot be created is only recorded, because a refusal would keep the daemon from serving its data.
     */
    private void correctLocation(final CommandContext command, final int node, final boolean hasName) {
        final LocatedBy sender = senderOf(command);
        if (sender == LocatedBy.DAEMON && topology.isLocatedAt(node, names)) {
            reported.clearRow(node);
        } else if (sender == LocatedBy.DAEMON) {
            reported.put(node, names.buffer, LocationNames.ZONE);
        }
        rules.keepKnown(node, names);
        rules.keepBrick(node, names);
        if (hasName
                && !topology.isLocatedAt(node, names)
                && rules.mayMove(node, sender, names)
                && topology.hasRowsForLocation()
                && topology.findLookalike(names) == 0) {
            if (rules.hasNoLocation(node) || sender == LocatedBy.OPERATOR) {
                nodes.locatedBy(node, sender);
            }
            move(command, node);
        }
    }

    private boolean isOfRemovedChunk(final CommandContext command) {
        final int sender = (int) command.header().sender();
        return cluster.level() >= FeatureLevel.V0_3
                && command.header().role() == Role.CHUNK
                && sender != 0
                && chunks.findById(sender) == RowTable.NONE
                && cluster.isRemovedChunkId(sender);
    }

    private boolean isWellFormed(final DirectBuffer buffer, final int offset) {
        return Names.isWellFormed(buffer, offset) && (!isTrimmed() || Names.isPrintable(buffer, offset));
    }

    private boolean isTrimmed() {
        return cluster.level() >= FeatureLevel.V0_2;
    }

    /** Reads the zone, rack and brick names at the given message offsets. Returns false if any is malformed. */
    private boolean readLocation(final CommandContext command, final int zone, final int rack, final int brick) {
        final DirectBuffer buffer = command.buffer();
        final int message = command.messageOffset();
        if (!isWellFormed(buffer, message + zone)
                || !isWellFormed(buffer, message + rack)
                || !isWellFormed(buffer, message + brick)) {
            return false;
        }
        names.read(LocationNames.ZONE, buffer, message + zone, isTrimmed());
        names.read(LocationNames.RACK, buffer, message + rack, isTrimmed());
        names.read(LocationNames.BRICK, buffer, message + brick, isTrimmed());
        return true;
    }

    private boolean refuseIfLookalike(final CommandContext command) {
        final int other = topology.findLookalike(names);
        if (other != 0) {
            replies.send(command, ResultCode.CONFLICT, Reason.SIMILAR_NAME, other, 0);
        }
        return other != 0;
    }

    private void create(final CommandContext command, final long ipHigh, final long ipLow) {
        final int licensed = cluster.licensedNodes();
        if (licensed != 0 && nodes.count() >= licensed) {
            replies.send(command, ResultCode.LICENCE_EXCEEDED, Reason.LICENCE_NODES, licensed, nodes.count());
            return;
        }
        if (cluster.isLicenceExpired(command.timestampMs())) {
            replies.send(command, ResultCode.LICENCE_EXCEEDED, Reason.LICENCE_EXPIRED, 0, cluster.licenceExpiryMs());
            return;
        }
        final int node = topology.create(ipHigh, ipLow, names);
        if (node == RowTable.NONE) {
            replies.send(command, ResultCode.BUSY, Reason.LIMIT_REACHED, nodes.limit(), nodes.count());
            return;
        }
        nodes.locatedBy(node, senderOf(command));
        topology.changed(command);
        reply(command, node);
    }

    /** Moves a node with all its chunks to another zone, rack or brick. */
    public void moveNode(final CommandContext command) {
        moveNode.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int node = nodes.findById((int) moveNode.node());
        if (node == RowTable.NONE) {
            replies.send(command, ResultCode.UNKNOWN_NODE, Reason.NONE, 0, moveNode.node());
        } else if (!readLocation(
                command,
                MoveNodeDecoder.zoneEncodingOffset(),
                MoveNodeDecoder.rackEncodingOffset(),
                MoveNodeDecoder.brickEncodingOffset())) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_NAME, 0, 0);
        } else if (!topology.hasRowsForLocation()) {
            replies.send(command, ResultCode.BUSY, Reason.LIMIT_REACHED, 0, 0);
        } else {
            if (cluster.level() >= FeatureLevel.V0_9) {
                rules.keepKnown(node, names);
            }
            if (topology.isLocatedAt(node, names) || !refuseIfLookalike(command)) {
                move(command, node);
                nodes.locatedBy(node, senderOf(command));
                reported.clearRow(node);
                replies.send(command, ResultCode.OK);
            }
        }
    }

    /** Renames a node. Its data IP address still identifies it. */
    public void renameNode(final CommandContext command) {
        renameNode.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int name = command.messageOffset() + RenameNodeDecoder.nameEncodingOffset();
        final int node = nodes.findById((int) renameNode.node());
        if (node == RowTable.NONE) {
            replies.send(command, ResultCode.UNKNOWN_NODE, Reason.NONE, 0, renameNode.node());
        } else if (!isWellFormed(command.buffer(), name)) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_NAME, 0, 0);
        } else {
            names.read(LocationNames.NODE, command.buffer(), name, isTrimmed());
            if (cluster.level() >= FeatureLevel.V0_3) {
                nodes.keepNameAsFormer(node);
            }
            nodes.name(node, names.buffer, LocationNames.NODE);
            cluster.raiseNodeMapVersion();
            replies.send(command, ResultCode.OK);
        }
    }

    private void move(final CommandContext command, final int node) {
        if (!topology.isLocatedAt(node, names)) {
            topology.leaveDomains(node);
            topology.place(node, names);
            topology.changed(command);
        }
    }

    /** Handles {@code RemoveNode}, which is refused while the node has chunks. */
    public void removeNode(final CommandContext command) {
        removeNode.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int node = nodes.findById((int) removeNode.node());
        if (node == RowTable.NONE) {
            replies.send(command, ResultCode.UNKNOWN_NODE, Reason.NONE, 0, removeNode.node());
        } else if (nodes.chunks(node) > 0) {
            replies.send(command, ResultCode.CONFLICT, Reason.NODE_HAS_CHUNKS, 0, nodes.chunks(node));
        } else {
            remove(command, node);
            replies.send(command, ResultCode.OK);
        }
    }

    /** Deletes a node, which must have no chunks, and announces the topology change. */
    public void remove(final CommandContext command, final int node) {
        topology.remove(node);
        topology.changed(command);
    }

    private void reply(final CommandContext command, final int node) {
        registerReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(registerReply.header(), command, ResultCode.OK, Reason.NONE);
        registerReply
                .expected(0)
                .found(0)
                .topologyVersion(cluster.topologyVersion())
                .node(nodes.id(node));
        replies.send(command, registerReply.encodedLength());
    }
}
