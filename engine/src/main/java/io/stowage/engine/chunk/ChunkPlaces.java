package io.stowage.engine.chunk;

import io.stowage.codecs.Health;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.Claim;
import io.stowage.engine.state.NodeHealthTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.SafetyVersion;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.Invariant;
import io.stowage.engine.table.RowTable;

/** On which node each chunk stands. An address is a property that changes: who a chunk is, its disk says. */
public final class ChunkPlaces {
    /** Port of a chunk whose disk is nobody knows where: another one has taken its place. */
    static final int NOWHERE = 0;

    private final ChunkTable chunks;
    private final SafetyVersion safety;
    private final ChunkSpaceTable space;
    private final NodeTable nodes;
    private final NodeHealthTable paths;
    private final ChunkStates states;
    private final IsolationCommands isolation;

    public ChunkPlaces(final Tables tables, final ChunkStates states, final IsolationCommands isolation) {
        chunks = tables.chunks;
        safety = tables.safety;
        space = tables.chunkSpace;
        nodes = tables.nodes;
        paths = tables.nodeHealth;
        this.states = states;
        this.isolation = isolation;
    }

    /** A new chunk joins its node. */
    void join(final CommandContext command, final int chunk) {
        final int node = chunks.node(chunk);
        final int first = nodes.firstChunk(node);
        chunks.nextOnNode(chunk, first);
        chunks.previousOnNode(chunk, RowTable.NONE);
        if (first != RowTable.NONE) {
            chunks.previousOnNode(first, chunk);
        }
        nodes.firstChunk(node, chunk);
        nodes.addChunks(node, 1);
        if (nodes.inMaintenance(node)) {
            isolation.isolate(command, chunk, ChunkTable.MAINTENANCE_BIT, true);
        }
        if (paths.isIsolated(node)) {
            isolation.isolate(command, chunk, ChunkTable.NETWORK_BIT, true);
        }
    }

    /** A chunk leaves its node. */
    void leave(final int chunk) {
        final int node = chunks.node(chunk);
        final int next = chunks.nextOnNode(chunk);
        final int previous = chunks.previousOnNode(chunk);
        if (next != RowTable.NONE) {
            chunks.previousOnNode(next, previous);
        }
        if (previous != RowTable.NONE) {
            chunks.nextOnNode(previous, next);
        } else {
            nodes.firstChunk(node, next);
        }
        nodes.addChunks(node, -1);
        endSpeaking(chunk);
    }

    /** The disk of a chunk is at another address now. */
    void move(final CommandContext command, final int chunk, final int node, final int port) {
        if (!chunks.isPresent(chunk)) {
            nodes.addSilentChunks(chunks.node(chunk), -1);
            nodes.addSilentChunks(node, 1);
        }
        if (node != chunks.node(chunk) && holdsAny(chunk) && holdsAnyOn(node)) {
            safety.allowSharedNodes();
        }
        leave(chunk);
        chunks.place(chunk, node, port);
        isolation.isolate(command, chunk, ChunkTable.MAINTENANCE_BIT | ChunkTable.NETWORK_BIT, false);
        join(command, chunk);
    }

    /** Segments or reservations. */
    private boolean holdsAny(final int chunk) {
        return chunks.segments(chunk) > 0
                || space.allocated(chunk, SpaceClass.CAPACITY) + space.allocated(chunk, SpaceClass.PERFORMANCE) > 0;
    }

    private boolean holdsAnyOn(final int node) {
        for (int chunk = nodes.firstChunk(node); chunk != RowTable.NONE; chunk = chunks.nextOnNode(chunk)) {
            if (holdsAny(chunk)) {
                return true;
            }
        }
        return false;
    }

    /** Another disk is where that of a chunk was: its segments are missing at once, unless its node is being worked on. */
    void displace(final CommandContext command, final int chunk) {
        chunks.place(chunk, chunks.node(chunk), NOWHERE);
        endSpeaking(chunk);
        states.diskGone(command, chunk);
    }

    /**
     * An older copy of the state was put back. Disks that carry their ids may have moved since it was made: each is silent until its daemon has said where it is.
     */
    public void doubtAll(final CommandContext command) {
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            // One that was never heard may have been claimed since.
            final boolean wasHeard = chunks.incarnation(chunk) != 0;
            if (chunks.isUsed(chunk) && (chunks.claim(chunk) != Claim.ANYBODY || !wasHeard)) {
                chunks.claim(chunk, Claim.NOBODY);
                if (chunks.isPresent(chunk) && wasHeard) {
                    states.health(command, chunk, Health.DISCONNECTED);
                }
            }
        }
    }

    /** A node has got another address. Daemons have claimed their chunks for the address that they told, and may still run there. */
    public void voidClaims(final int node) {
        for (int chunk = nodes.firstChunk(node); chunk != RowTable.NONE; chunk = chunks.nextOnNode(chunk)) {
            if (chunks.claim(chunk) != Claim.ANYBODY) {
                chunks.claim(chunk, Claim.NOBODY);
            }
        }
    }

    /** Counts the chunks of each node anew, and the silent ones among them. */
    public void verify() {
        for (int node = 0; node < nodes.highWater(); node++) {
            if (!nodes.isUsed(node)) {
                continue;
            }
            int count = 0;
            int silent = 0;
            for (int chunk = nodes.firstChunk(node); chunk != RowTable.NONE; chunk = chunks.nextOnNode(chunk)) {
                Invariant.checkEquals(node, chunks.node(chunk), "node of a chunk", chunk);
                count++;
                silent += chunks.isPresent(chunk) ? 0 : 1;
            }
            Invariant.checkEquals(count, nodes.chunks(node), "chunks of a node", node);
            Invariant.checkEquals(silent, nodes.silentChunks(node), "unresponsive chunks of a node", node);
        }
    }

    private void endSpeaking(final int chunk) {
        final int node = chunks.node(chunk);
        if (paths.speaker(node) == chunk) {
            paths.speaker(node, RowTable.NONE);
        }
    }
}
