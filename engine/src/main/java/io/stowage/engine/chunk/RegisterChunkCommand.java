package io.stowage.engine.chunk;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.RegisterChunkReplyEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.engine.Limits;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.command.ToldCapabilities;
import io.stowage.engine.space.SpaceAccounting;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.Claim;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.topology.Topology;

/**
 * Registration of chunks: idempotent; an unknown node is created on the way.
 *
 * <p>A chunk is known by the id that its disk carries. Who tells none is known by address and port. So a disk that is found at another address is the same chunk, and
 * another disk at the same address is another one:
 *
 * <pre>
 *  the id that it tells    where it registers          what it is
 *  none                    free, or a chunk is there   a new chunk, or that one
 *  none, but would keep it one that has its id on disk a new chunk; the other one's disk is nobody knows where
 *  of a chunk              there, or free              that chunk, from now on there
 *  of a chunk              another one is there        that chunk; the other one's disk is nobody knows where
 *  of one that speaks      elsewhere                   refused: two disks carry one identity
 *  of a removed one        anywhere                    refused, unless it was registered there again and never heard from
 *  never given here        free, or a chunk is there   a chunk of that id: this state is older than it
 * </pre>
 *
 * A daemon that keeps the id on its disk {@linkplain Claim claims} the chunk. Up to level 2 of the rules address and port count alone, and an id is heeded after a start afresh only.
 */
public final class RegisterChunkCommand {
    private static final int DEFAULT_POOL_ROW = 0;
    private static final int NO_ID = 0;

    private final ClusterTable cluster;
    private final Topology topology;
    private final NodeTable nodes;
    private final PoolTable pools;
    private final ChunkTable chunks;
    private final ChunkPlaces places;
    private final SpaceAccounting accounting;
    private final Troubles troubles;
    private final Replies replies;
    private final RegisterChunkDecoder registerChunk = new RegisterChunkDecoder();
    private final RegisterChunkReplyEncoder reply = new RegisterChunkReplyEncoder();

    public RegisterChunkCommand(
            final ClusterTable cluster,
            final Topology topology,
            final NodeTable nodes,
            final PoolTable pools,
            final ChunkTable chunks,
            final ChunkPlaces places,
            final SpaceAccounting accounting,
            final Troubles troubles,
            final Replies replies) {
        this.cluster = cluster;
        this.topology = topology;
        this.nodes = nodes;
        this.pools = pools;
        this.chunks = chunks;
        this.places = places;
        this.accounting = accounting;
        this.troubles = troubles;
        this.replies = replies;
    }

    /** Makes a chunk known. */
    public void registerChunk(final CommandContext command) {
        registerChunk.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final long ipHigh = registerChunk.ip().high();
        final long ipLow = registerChunk.ip().low();
        final int port = registerChunk.port();
        final int poolName = command.messageOffset() + RegisterChunkDecoder.poolEncodingOffset();
        final boolean namesPool = command.buffer().getByte(poolName) != 0;
        final int pool = namesPool
                ? pools.findByName(command.buffer(), poolName, cluster.level() >= RulesLevel.V0_2)
                : DEFAULT_POOL_ROW;
        final long rawCapacityBytes = registerChunk.rawCapacityBytes();
        final long capabilities = registerChunk.capabilities();
        final boolean areUnknown = ToldCapabilities.areUnknown(command, cluster, capabilities);
        final long missing = areUnknown ? 0 : cluster.enabledCapabilities() & ~capabilities;
        if ((ipHigh | ipLow) == 0
                || port == 0
                || (cluster.level() >= RulesLevel.V0_2 && !IpAddresses.isHost(ipHigh, ipLow))) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_ADDRESS, 0, port);
        } else if (pool == RowTable.NONE) {
            replies.send(command, ResultCode.CONFLICT, Reason.UNKNOWN_POOL, 0, 0);
        } else if (rawCapacityBytes < 0 || rawCapacityBytes > Limits.MAX_BYTES) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_SIZE, Limits.MAX_BYTES, rawCapacityBytes);
        } else if (missing != 0) {
            replies.send(command, ResultCode.CAPABILITY_MISSING, Reason.MISSING_CAPABILITIES, 0, missing);
        } else {
            final int node = nodes.findByIp(ipHigh, ipLow);
            final int there = node == RowTable.NONE ? RowTable.NONE : chunks.findByEndpoint(node, port);
            final int had =
                    cluster.level() >= RulesLevel.V0_3 ? (int) command.header().sender() : NO_ID;
            final int of = had == NO_ID ? RowTable.NONE : chunks.findById(had);
            final int known = of == RowTable.NONE && isTheOneThere(command, had, there) ? there : of;
            if (known == RowTable.NONE) {
                if (had != NO_ID && cluster.isRemovedChunkId(had)) {
                    replies.send(command, ResultCode.CONFLICT, Reason.CHUNK_REMOVED, 0, Integer.toUnsignedLong(had));
                } else {
                    create(command, node, there, ipHigh, ipLow, port, pool, rawCapacityBytes);
                }
            } else if (known != there && keepsId(command) && hasClaimed(command, known)) {
                // Clones that start in the same millisecond: their keepalives could not be told apart. This one takes
                // another incarnation.
                final long incarnation = command.header().incarnation();
                replies.send(command, ResultCode.FENCED, Reason.INCARNATION_TOO_OLD, incarnation, incarnation);
            } else if (known != there && isHeld(command, known)) {
                if (command.header().role() == Role.CHUNK) {
                    troubles.noteSecondDisk(had, command.timestampMs(), ipHigh, ipLow, port);
                }
                replies.send(command, ResultCode.CONFLICT, Reason.CHUNK_ELSEWHERE, 0, Integer.toUnsignedLong(had));
            } else if (chunks.pool(known) != pool && namesPool) {
                replies.send(
                        command,
                        ResultCode.CONFLICT,
                        Reason.POOL_DIFFERS,
                        pools.id(chunks.pool(known)),
                        pools.id(pool));
            } else if (isGrowthLicensed(command, rawCapacityBytes - chunks.rawCapacityBytes(known))) {
                final int newNode = known == there ? node : nodeOf(command, node, ipHigh, ipLow);
                if (newNode == RowTable.NONE) {
                    return;
                }
                if (known != there) {
                    displace(command, there);
                    final int left = chunks.node(known);
                    places.move(command, known, newNode, port);
                    topology.removeIfEmpty(left);
                    topology.changed(command);
                }
                claim(command, known, known != there);
                grow(known, rawCapacityBytes - chunks.rawCapacityBytes(known));
                if (!areUnknown) {
                    chunks.capabilities(known, ToldCapabilities.counting(command, cluster, capabilities));
                }
                reply(command, known);
            }
        }
    }

    /** Whether a disk that tells no id, or that of no chunk, is the chunk at its address. */
    private boolean isTheOneThere(final CommandContext command, final int had, final int there) {
        if (there == RowTable.NONE) {
            return false;
        }
        if (had != NO_ID) {
            return cluster.isRemovedChunkId(had) && (isVacant(there) || isRepeated(command, there));
        }
        // A daemon that has kept no id so far begins to: its disk cannot be told from a new one.
        final boolean isKnownByAddress = chunks.claim(there) == Claim.ANYBODY && !isNeverHeard(there);
        return !keepsId(command) || isKnownByAddress || isVacant(there) || isRepeated(command, there);
    }

    /** An operator registered the place, and no disk has taken it. Of an id from before this state, that is not known. */
    private boolean isVacant(final int chunk) {
        return chunks.claim(chunk) == Claim.ANYBODY
                && isNeverHeard(chunk)
                && chunks.spaceRows(chunk) == 0
                && cluster.hasGivenChunkId(chunks.id(chunk));
    }

    /** The process that was given this chunk asks again, or its request comes late, over a session that it has left. */
    private boolean isRepeated(final CommandContext command, final int chunk) {
        return hasClaimed(command, chunk)
                && (isNeverHeard(chunk) || command.sessionId() < accounting.measuredOver(chunk));
    }

    /** Whether a chunk stays where it is. One that was never heard may go to a claim: that shuts out whoever registered it before. */
    private boolean isHeld(final CommandContext command, final int chunk) {
        return chunks.isPresent(chunk) && !(isNeverHeard(chunk) && keepsId(command));
    }

    private boolean hasClaimed(final CommandContext command, final int chunk) {
        return chunks.claim(chunk) == Claim.of(command.header().incarnation());
    }

    private boolean isNeverHeard(final int chunk) {
        return chunks.incarnation(chunk) == 0;
    }

    private boolean keepsId(final CommandContext command) {
        return cluster.level() >= RulesLevel.V0_3
                && command.header().role() == Role.CHUNK
                && registerChunk.keepsId() == BooleanType.TRUE;
    }

    /** An operator's word does not speak for a daemon: where it moves a chunk that was claimed, the daemon has to confirm it. */
    private void claim(final CommandContext command, final int chunk, final boolean isMoved) {
        if (command.header().role() == Role.CHUNK) {
            chunks.claim(chunk, keepsId(command) ? Claim.of(command.header().incarnation()) : Claim.ANYBODY);
        } else if (isMoved && chunks.claim(chunk) != Claim.ANYBODY) {
            chunks.claim(chunk, Claim.NOBODY);
        }
    }

    private void displace(final CommandContext command, final int chunk) {
        if (chunk != RowTable.NONE) {
            places.displace(command, chunk);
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

    private void create(
            final CommandContext command,
            final int knownNode,
            final int there,
            final long ipHigh,
            final long ipLow,
            final int port,
            final int pool,
            final long rawCapacityBytes) {
        if (!isLicensed(command, knownNode == RowTable.NONE, rawCapacityBytes)) {
            return;
        }
        if (chunks.isFull()) {
            replies.send(command, ResultCode.BUSY, Reason.LIMIT_REACHED, chunks.capacity(), chunks.count());
            return;
        }
        final int node = nodeOf(command, knownNode, ipHigh, ipLow);
        if (node == RowTable.NONE) {
            return;
        }
        displace(command, there);
        final int chunk = chunks.create(newId(command), node, port, pool);
        claim(command, chunk, false);
        accounting.open(chunk);
        chunks.capabilities(chunk, ToldCapabilities.counting(command, cluster, registerChunk.capabilities()));
        chunks.rawCapacityBytes(chunk, rawCapacityBytes);
        cluster.addUsedRawBytes(rawCapacityBytes);
        pools.addChunks(pool, 1);
        places.join(command, chunk);
        topology.changed(command);
        reply(command, chunk);
    }

    private int nodeOf(final CommandContext command, final int known, final long ipHigh, final long ipLow) {
        final int node = known == RowTable.NONE ? topology.createUnplaced(ipHigh, ipLow) : known;
        if (node == RowTable.NONE) {
            replies.send(command, ResultCode.BUSY, Reason.LIMIT_REACHED, nodes.capacity(), nodes.count());
        }
        return node;
    }

    /** A chunk keeps its id over a state that was started afresh, or is older than it, for extent managers know it by that. */
    private int newId(final CommandContext command) {
        final int had = (int) command.header().sender();
        final boolean isHeeded = cluster.isFromBefore(had) || (had != NO_ID && cluster.level() >= RulesLevel.V0_3);
        if (isHeeded && chunks.findById(had) == RowTable.NONE) {
            return had;
        }
        int next = cluster.nextChunkId();
        while (chunks.findById(next) != RowTable.NONE) {
            next = cluster.nextChunkId();
        }
        return next;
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
