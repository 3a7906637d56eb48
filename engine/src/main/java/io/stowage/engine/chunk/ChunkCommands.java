package io.stowage.engine.chunk;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CancelRemovalDecoder;
import io.stowage.codecs.CompleteRemovalDecoder;
import io.stowage.codecs.MoveChunkDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RemoveChunkDecoder;
import io.stowage.codecs.RemoveChunksDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.balance.MoveAccounting;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.slots.ExtentManagerLiveness;
import io.stowage.engine.slots.Quotas;
import io.stowage.engine.slots.Slots;
import io.stowage.engine.space.Reports;
import io.stowage.engine.space.SpaceAccounting;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.FileSystemTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.SafetyVersion;
import io.stowage.engine.state.ShortfallTable;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.UnexplainedSegments;
import io.stowage.engine.state.UnexplainedTable;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.topology.NodeCommands;
import io.stowage.engine.topology.Topology;

/** Handles the commands that start, cancel and complete a chunk's removal, or move a chunk to another pool. */
public final class ChunkCommands {
    private final ClusterTable cluster;
    private final Topology topology;
    private final NodeTable nodes;
    private final NodeCommands nodeCommands;
    private final PoolTable pools;
    private final ChunkTable chunks;
    private final SafetyVersion safety;
    private final SpaceLimits limits;
    private final DiskTable disks;
    private final FileSystemTable fileSystems;
    private final ExtentManagerTable ems;
    private final UnexplainedTable marks;
    private final ShortfallTable shortfalls;
    private final UnexplainedSegments unexplained;
    private final ExtentManagerLiveness liveness;
    private final ChunkStates states;
    private final SpaceAccounting accounting;
    private final CandidateIndex candidates;
    private final Reports reports;
    private final Slots slots;
    private final Quotas quotas;
    private final MoveAccounting moves;
    private final ChunkLocations locations;
    private final Replies replies;
    private final RemoveChunkDecoder removeChunk = new RemoveChunkDecoder();
    private final RemoveChunksDecoder removeChunks = new RemoveChunksDecoder();
    private final CancelRemovalDecoder cancelRemoval = new CancelRemovalDecoder();
    private final CompleteRemovalDecoder completeRemoval = new CompleteRemovalDecoder();
    private final MoveChunkDecoder moveChunk = new MoveChunkDecoder();

    public ChunkCommands(
            final Tables tables,
            final Topology topology,
            final NodeCommands nodeCommands,
            final ChunkStates states,
            final SpaceAccounting accounting,
            final CandidateIndex candidates,
            final Reports reports,
            final Slots slots,
            final Quotas quotas,
            final MoveAccounting moves,
            final ChunkLocations locations,
            final Replies replies) {
        cluster = tables.cluster;
        nodes = tables.nodes;
        pools = tables.pools;
        chunks = tables.chunks;
        safety = tables.safety;
        limits = tables.limits;
        disks = tables.disks;
        fileSystems = tables.fileSystems;
        ems = tables.ems;
        marks = tables.unexplained;
        shortfalls = tables.shortfalls;
        unexplained = new UnexplainedSegments(tables);
        liveness = new ExtentManagerLiveness(tables);
        this.topology = topology;
        this.nodeCommands = nodeCommands;
        this.states = states;
        this.accounting = accounting;
        this.candidates = candidates;
        this.reports = reports;
        this.slots = slots;
        this.quotas = quotas;
        this.moves = moves;
        this.locations = locations;
        this.replies = replies;
    }

    /** Starts draining a chunk by marking it REMOVING. Refuses if it is unknown or already REMOVING. */
    public void removeChunk(final CommandContext command) {
        removeChunk.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int chunk = find(command, removeChunk.chunk());
        if (chunk == RowTable.NONE) {
            return;
        }
        if (chunks.adminState(chunk) == AdminState.REMOVING.value()) {
            replies.send(command, ResultCode.CONFLICT, Reason.ALREADY_REMOVING, 0, removeChunk.chunk());
            return;
        }
        startRemoval(command, chunk);
        replies.send(command, ResultCode.OK);
    }

    /**
     * Starts draining several chunks atomically. If they were marked one by one, segments could move to a chunk that is
     * marked later, and have to move again.
     */
    public void removeChunks(final CommandContext command) {
        for (final RemoveChunksDecoder.ChunksDecoder set = setOf(command); set.hasNext(); ) {
            if (find(command, set.next().chunk()) == RowTable.NONE) {
                return;
            }
        }
        for (final RemoveChunksDecoder.ChunksDecoder set = setOf(command); set.hasNext(); ) {
            final int chunk = chunks.findById((int) set.next().chunk());
            if (!chunks.isRemoving(chunk)) {
                startRemoval(command, chunk);
            }
        }
        replies.send(command, ResultCode.OK);
    }

    private RemoveChunksDecoder.ChunksDecoder setOf(final CommandContext command) {
        return removeChunks
                .wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version())
                .chunks();
    }

    private void startRemoval(final CommandContext command, final int chunk) {
        states.adminState(command, chunk, AdminState.REMOVING);
        moves.removalChanged(chunk, command.timestampMs());
    }

    /** Cancels a chunk's drain and returns it to service. */
    public void cancelRemoval(final CommandContext command) {
        cancelRemoval.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int chunk = findRemoving(command, cancelRemoval.chunk());
        if (chunk != RowTable.NONE) {
            states.adminState(command, chunk, AdminState.IN_USE);
            moves.removalChanged(chunk, command.timestampMs());
            replies.send(command, ResultCode.OK);
        }
    }

    /**
     * Deletes a REMOVING chunk, or refuses if it has segments, reservations or running copies. On request, also deletes
     * its node if no chunk is left there.
     */
    public void completeRemoval(final CommandContext command) {
        completeRemoval.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int chunk = findRemoving(command, completeRemoval.chunk());
        if (chunk == RowTable.NONE) {
            return;
        }
        // A space row without segments holds prefetched placements, which count as reserved.
        if (chunks.segments(chunk) > 0) {
            replies.send(command, ResultCode.CONFLICT, Reason.SEGMENTS_LEFT, 0, chunks.segments(chunk));
            return;
        }
        if (accounting.reserved(chunk) > 0) {
            replies.send(command, ResultCode.CONFLICT, Reason.RESERVATIONS_LEFT, 0, accounting.reserved(chunk));
            return;
        }
        if (chunks.slots(chunk) > 0) {
            replies.send(command, ResultCode.CONFLICT, Reason.REPOSITIONS_LEFT, 0, chunks.slots(chunk));
            return;
        }
        if (completeRemoval.ignoreUnexplained() != BooleanType.TRUE && !isKnownEmpty(command, chunk)) {
            return;
        }
        final int node = chunks.node(chunk);
        remove(command, chunk);
        if (completeRemoval.removeNode() == BooleanType.TRUE && nodes.chunks(node) == 0) {
            nodeCommands.remove(command, node);
        }
        replies.send(command, ResultCode.OK);
    }

    /** Sends a refusal and returns false if the chunk holds unexplained segments, or a running listing or a report after a restore may show some. */
    private boolean isKnownEmpty(final CommandContext command, final int chunk) {
        final int owner = unexplained.firstEm(chunk);
        if (owner != RowTable.NONE) {
            replies.send(
                    command,
                    ResultCode.CONFLICT,
                    Reason.UNEXPLAINED_SEGMENTS,
                    Integer.toUnsignedLong(ems.id(owner)),
                    chunks.id(chunk));
            return false;
        }
        int unreported = 0;
        for (int em = 0; em < ems.highWater(); em++) {
            unreported += ems.isUsed(em) && ems.isOutdated(em) ? 1 : 0;
            if (liveness.isListingDisks(em, command.timestampMs())) {
                if (command.version() < CompleteRemovalDecoder.ignoreUnexplainedSinceVersion()) {
                    // Older commands wait only for reasons that they know.
                    replies.send(command, ResultCode.CONFLICT, Reason.RESERVATIONS_LEFT, 0, 0);
                } else {
                    replies.send(
                            command,
                            ResultCode.CONFLICT,
                            Reason.LISTING_DISKS,
                            Integer.toUnsignedLong(ems.id(em)),
                            chunks.id(chunk));
                }
                return false;
            }
        }
        if (unreported > 0 && cluster.level() >= FeatureLevel.V0_6) {
            replies.send(command, ResultCode.CONFLICT, Reason.REPORTS_MISSING, ems.count(), unreported);
            return false;
        }
        return true;
    }

    /** Moves a chunk to another pool, or refuses if it has segments or reservations. */
    public void moveChunk(final CommandContext command) {
        moveChunk.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int chunk = find(command, moveChunk.chunk());
        if (chunk == RowTable.NONE) {
            return;
        }
        final int pool = pools.findById((int) moveChunk.pool());
        if (pool == RowTable.NONE) {
            replies.send(command, ResultCode.CONFLICT, Reason.UNKNOWN_POOL, 0, moveChunk.pool());
        } else if (chunks.segments(chunk) > 0) {
            replies.send(command, ResultCode.CONFLICT, Reason.SEGMENTS_LEFT, 0, chunks.segments(chunk));
        } else if (accounting.reserved(chunk) > 0) {
            replies.send(command, ResultCode.CONFLICT, Reason.RESERVATIONS_LEFT, 0, accounting.reserved(chunk));
        } else {
            pools.addChunks(chunks.pool(chunk), -1);
            pools.addChunks(pool, 1);
            chunks.pool(chunk, pool);
            limits.poolChanged(chunk);
            topology.reassume(command);
            safety.outdateAll();
            candidates.invalidate();
            replies.send(command, ResultCode.OK);
        }
    }

    /** Deletes a chunk that has no segments, reservations or running copies. */
    void remove(final CommandContext command, final int chunk) {
        reports.chunkRemoved(chunks.id(chunk));
        states.removeFromCounts(chunk);
        pools.addChunks(chunks.pool(chunk), -1);
        locations.leave(chunk);
        cluster.addUsedRawBytes(-chunks.rawCapacityBytes(chunk));
        accounting.close(chunk);
        slots.chunkRemoved(chunk);
        moves.chunkRemoved(chunk);
        quotas.chunkRemoved(command, chunk);
        cluster.chunkRemoved(chunks.id(chunk));
        disks.clearRow(chunk);
        fileSystems.clearRow(chunk);
        marks.clearRow(chunk);
        shortfalls.clearChunk(chunk);
        chunks.remove(chunk);
        topology.changed(command);
    }

    private int findRemoving(final CommandContext command, final long id) {
        final int chunk = find(command, id);
        if (chunk != RowTable.NONE && chunks.adminState(chunk) != AdminState.REMOVING.value()) {
            replies.send(command, ResultCode.CONFLICT, Reason.NOT_REMOVING, 0, id);
            return RowTable.NONE;
        }
        return chunk;
    }

    private int find(final CommandContext command, final long id) {
        final int chunk = chunks.findById((int) id);
        if (chunk == RowTable.NONE) {
            replies.send(command, ResultCode.UNKNOWN_CHUNK, Reason.NONE, 0, id);
        }
        return chunk;
    }
}
