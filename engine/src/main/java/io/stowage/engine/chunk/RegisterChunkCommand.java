package io.stowage.engine.chunk;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.RegisterChunkReplyEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.command.ReportedCapabilities;
import io.stowage.engine.space.SpaceAccounting;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ClusterTable.Provenance;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.topology.Topology;

/**
 * Handles chunk registration, which is idempotent and creates the node if it is unknown. {@link DiskIdentity} decides
 * which chunk a disk is.
 */
public final class RegisterChunkCommand {
    private static final int DEFAULT_POOL_ROW = 0;

    private final ClusterTable cluster;
    private final Topology topology;
    private final NodeTable nodes;
    private final PoolTable pools;
    private final ChunkTable chunks;
    private final ChunkLocations locations;
    private final ChunkCommands chunkCommands;
    private final SpaceAccounting accounting;
    private final DiskIdentity identity;
    private final DiskSafeguards safeguards;
    private final Troubles faults;
    private final Replies replies;
    private final RegisterChunkDecoder registerChunk = new RegisterChunkDecoder();
    private final RegisterChunkReplyEncoder reply = new RegisterChunkReplyEncoder();

    public RegisterChunkCommand(
            final Tables tables,
            final Topology topology,
            final ChunkLocations locations,
            final ChunkCommands chunkCommands,
            final SpaceAccounting accounting,
            final Replies replies) {
        cluster = tables.cluster;
        nodes = tables.nodes;
        pools = tables.pools;
        chunks = tables.chunks;
        faults = tables.faults;
        this.topology = topology;
        this.locations = locations;
        this.chunkCommands = chunkCommands;
        this.accounting = accounting;
        identity = new DiskIdentity(tables, accounting);
        safeguards = new DiskSafeguards(tables, identity, replies);
        this.replies = replies;
    }

    /** Registers a new chunk, or updates a known one. */
    public void registerChunk(final CommandContext command) {
        registerChunk.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final long ipHigh = registerChunk.ip().high();
        final long ipLow = registerChunk.ip().low();
        final int port = registerChunk.port();
        final int poolName = command.messageOffset() + RegisterChunkDecoder.poolEncodingOffset();
        final boolean namesPool = command.buffer().getByte(poolName) != 0;
        final int pool = namesPool
                ? pools.findByName(command.buffer(), poolName, cluster.level() >= FeatureLevel.V0_2)
                : DEFAULT_POOL_ROW;
        final long rawCapacityBytes = registerChunk.rawCapacityBytes();
        final long capabilities = registerChunk.capabilities();
        final boolean areUnknown = ReportedCapabilities.areUnknown(command, cluster, capabilities);
        final long missing = areUnknown ? 0 : cluster.enabledCapabilities() & ~capabilities;
        if ((ipHigh | ipLow) == 0
                || port == 0
                || (cluster.level() >= FeatureLevel.V0_2 && !IpAddresses.isHost(ipHigh, ipLow))) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_ADDRESS, 0, port);
        } else if (pool == RowTable.NONE) {
            replies.send(command, ResultCode.CONFLICT, Reason.UNKNOWN_POOL, 0, 0);
        } else if (rawCapacityBytes < 0 || rawCapacityBytes > Limits.MAX_BYTES) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_SIZE, Limits.MAX_BYTES, rawCapacityBytes);
        } else if (missing != 0) {
            replies.send(command, ResultCode.CAPABILITY_MISSING, Reason.MISSING_CAPABILITIES, 0, missing);
        } else {
            final int node = nodes.findByIp(ipHigh, ipLow);
            final int occupant = node == RowTable.NONE ? RowTable.NONE : chunks.findByEndpoint(node, port);
            final int sentId = (int) command.header().sender();
            final long incarnation = command.header().incarnation();
            final boolean storesId = registerChunk.keepsId() == BooleanType.TRUE;
            final DiskIdentity.Verdict verdict =
                    identity.identify(command, occupant, storesId, registerChunk.emptyDisk() == BooleanType.TRUE);
            if (!safeguards.admits(command, registerChunk, occupant)) {
                return;
            }
            switch (verdict) {
                case NEW -> {
                    if (storesId && sentId != 0 && cluster.provenance() == Provenance.UNPROVEN) {
                        // Only an earlier state of this cluster can have given the disk its ID.
                        cluster.markLost(sentId);
                        replies.send(command, ResultCode.NOT_READY, Reason.STATE_LOST, 0, cluster.forgottenChunkId());
                    } else if (identity.isAbandoned(command, occupant)) {
                        replaceAbandoned(command, node, occupant, namesPool ? pool : chunks.pool(occupant));
                    } else {
                        create(command, node, occupant, pool);
                    }
                }
                case KNOWN -> update(command, node, occupant, namesPool ? pool : chunks.pool(identity.chunk()));
                case REMOVED ->
                    replies.send(command, ResultCode.CONFLICT, Reason.CHUNK_REMOVED, 0, Integer.toUnsignedLong(sentId));
                case SAME_INCARNATION ->
                    replies.send(command, ResultCode.FENCED, Reason.INCARNATION_TOO_OLD, incarnation, incarnation);
                case SECOND_DISK -> {
                    if (command.header().role() == Role.CHUNK) {
                        faults.noteSecondDisk(sentId, command.timestampMs(), ipHigh, ipLow, port);
                    }
                    replies.send(
                            command, ResultCode.CONFLICT, Reason.CHUNK_ELSEWHERE, 0, Integer.toUnsignedLong(sentId));
                }
            }
        }
    }

    /**
     * Registers a known chunk again and replies. It may have moved or grown, but a change of pool or unlicensed growth
     * is refused. {@code knownNode} and {@code occupant} are the rows of the node and chunk at the requested address,
     * if any; a different chunk there loses the address.
     */
    private void update(final CommandContext command, final int knownNode, final int occupant, final int pool) {
        final int chunk = identity.chunk();
        final long growth = registerChunk.rawCapacityBytes() - chunks.rawCapacityBytes(chunk);
        if (chunks.pool(chunk) != pool) {
            replies.send(
                    command, ResultCode.CONFLICT, Reason.POOL_DIFFERS, pools.id(chunks.pool(chunk)), pools.id(pool));
            return;
        }
        if (!isGrowthLicensed(command, growth)) {
            return;
        }
        if (chunk != occupant) {
            final int node = nodeOf(command, knownNode);
            if (node == RowTable.NONE) {
                return;
            }
            displace(command, occupant);
            final int previousNode = chunks.node(chunk);
            locations.move(command, chunk, node, registerChunk.port());
            topology.removeIfEmpty(previousNode);
            topology.changed(command);
        }
        identity.claim(command, chunk, chunk != occupant);
        safeguards.onRegistered(command, registerChunk, chunk);
        grow(chunk, growth);
        final long capabilities = registerChunk.capabilities();
        if (!ReportedCapabilities.areUnknown(command, cluster, capabilities)) {
            chunks.capabilities(chunk, ReportedCapabilities.effective(command, cluster, capabilities));
        }
        reply(command, chunk);
    }

    private void displace(final CommandContext command, final int chunk) {
        if (chunk != RowTable.NONE) {
            locations.displace(command, chunk);
        }
    }

    private void grow(final int chunk, final long growth) {
        if (growth > 0) {
            chunks.rawCapacityBytes(chunk, chunks.rawCapacityBytes(chunk) + growth);
            cluster.addUsedRawBytes(growth);
        }
    }

    private boolean isGrowthLicensed(final CommandContext command, final long growth) {
        final long licensedBytes = cluster.licensedRawBytes();
        final long rawBytes = cluster.usedRawBytes() + growth;
        if (growth > 0 && licensedBytes != 0 && rawBytes > licensedBytes) {
            replies.send(command, ResultCode.LICENCE_EXCEEDED, Reason.LICENCE_CAPACITY, licensedBytes, rawBytes);
            return false;
        }
        return true;
    }

    /** Removes the abandoned chunk first, so that its successor needs no further place in the licence or the table. */
    private void replaceAbandoned(final CommandContext command, final int node, final int abandoned, final int pool) {
        chunkCommands.remove(command, abandoned);
        create(command, node, RowTable.NONE, pool);
    }

    private void create(final CommandContext command, final int knownNode, final int occupant, final int pool) {
        final long rawCapacityBytes = registerChunk.rawCapacityBytes();
        if (!isLicensed(command, knownNode == RowTable.NONE, rawCapacityBytes)) {
            return;
        }
        if (chunks.isFull()) {
            replies.send(command, ResultCode.BUSY, Reason.LIMIT_REACHED, chunks.limit(), chunks.count());
            return;
        }
        final int node = nodeOf(command, knownNode);
        if (node == RowTable.NONE) {
            return;
        }
        displace(command, occupant);
        final int chunk = chunks.create(identity.newId(command), node, registerChunk.port(), pool);
        identity.claim(command, chunk, false);
        safeguards.onCreated(command, registerChunk, chunk);
        accounting.open(chunk);
        chunks.capabilities(chunk, ReportedCapabilities.effective(command, cluster, registerChunk.capabilities()));
        chunks.rawCapacityBytes(chunk, rawCapacityBytes);
        cluster.addUsedRawBytes(rawCapacityBytes);
        pools.addChunks(pool, 1);
        locations.join(command, chunk);
        topology.changed(command);
        reply(command, chunk);
    }

    private int nodeOf(final CommandContext command, final int known) {
        final int node = known == RowTable.NONE
                ? topology.createUnplaced(
                        registerChunk.ip().high(), registerChunk.ip().low())
                : known;
        if (node == RowTable.NONE) {
            replies.send(command, ResultCode.BUSY, Reason.LIMIT_REACHED, nodes.limit(), nodes.count());
        }
        return node;
    }

    private boolean isLicensed(final CommandContext command, final boolean newNode, final long rawCapacityBytes) {
        final int licensedChunks = cluster.licensedChunks();
        final int licensedNodes = cluster.licensedNodes();
        if (cluster.isLicenceExpired(command.timestampMs())) {
            replies.send(command, ResultCode.LICENCE_EXCEEDED, Reason.LICENCE_EXPIRED, 0, cluster.licenceExpiryMs());
        } else if (licensedChunks != 0 && chunks.count() >= licensedChunks) {
            replies.send(command, ResultCode.LICENCE_EXCEEDED, Reason.LICENCE_CHUNKS, licensedChunks, chunks.count());
        } else if (newNode && licensedNodes != 0 && nodes.count() >= licensedNodes) {
            replies.send(command, ResultCode.LICENCE_EXCEEDED, Reason.LICENCE_NODES, licensedNodes, nodes.count());
        } else {
            return isGrowthLicensed(command, rawCapacityBytes);
        }
        return false;
    }

    private void reply(final CommandContext command, final int chunk) {
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reply.header(), command, ResultCode.OK, Reason.NONE);
        reply.expected(0)
                .found(0)
                .topologyVersion(cluster.topologyVersion())
                .enabledCapabilities(cluster.enabledCapabilities())
                .chunk(chunks.id(chunk))
                .node(nodes.id(chunks.node(chunk)));
        replies.send(command, reply.encodedLength());
    }
}
