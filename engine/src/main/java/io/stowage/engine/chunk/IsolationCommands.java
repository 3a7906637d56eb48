package io.stowage.engine.chunk;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.DeclareLostDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.IsolateDecoder;
import io.stowage.codecs.MaintenanceChangedEncoder;
import io.stowage.codecs.MaintenanceDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Handles the commands that set a node's maintenance, isolate a chunk manually, or declare an unresponsive chunk lost.
 */
public final class IsolationCommands {
    /** How long maintenance lasts if its command names no end. Without one, a dead node would never be rebuilt. */
    private static final long DEFAULT_MAINTENANCE_MS = 3_600_000;

    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final ChunkStates states;
    private final Replies replies;
    private final MaintenanceDecoder maintenance = new MaintenanceDecoder();
    private final IsolateDecoder isolate = new IsolateDecoder();
    private final DeclareLostDecoder declareLost = new DeclareLostDecoder();
    private final MaintenanceChangedEncoder changed = new MaintenanceChangedEncoder();

    public IsolationCommands(final Tables tables, final ChunkStates states, final Replies replies) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        nodes = tables.nodes;
        this.states = states;
        this.replies = replies;
    }

    /** Puts a node into maintenance or takes it out. */
    public void maintenance(final CommandContext command) {
        maintenance.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int node = nodes.findById((int) maintenance.node());
        if (maintenance.on() == BooleanType.SBE_UNKNOWN || maintenance.on() == BooleanType.NULL_VAL) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_ENUM, 0, 0);
        } else if (node == RowTable.NONE) {
            replies.send(command, ResultCode.UNKNOWN_NODE, Reason.NONE, 0, maintenance.node());
        } else if (maintenance.until() < 0) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, 0, maintenance.until());
        } else {
            final boolean on = CommandContext.isTrue(maintenance.on());
            final boolean needsEnd = on && maintenance.until() == 0 && cluster.level() >= FeatureLevel.V0_9;
            maintenance(
                    command, node, on, needsEnd ? command.timestampMs() + DEFAULT_MAINTENANCE_MS : maintenance.until());
            replies.send(command, ResultCode.OK);
        }
    }

    /**
     * Turns maintenance on or off for the node in table row {@code node} and all its chunks. From feature level 4 on,
     * notifies operators and service managers of a change. {@code untilMs} is the log time at which maintenance
     * expires, or 0 for never.
     */
    public void maintenance(final CommandContext command, final int node, final boolean on, final long untilMs) {
        final boolean isChange = on != nodes.inMaintenance(node) || (on && untilMs != nodes.maintenanceUntilMs(node));
        nodes.maintenance(node, on, untilMs);
        for (int chunk = nodes.firstChunk(node); chunk != RowTable.NONE; chunk = chunks.nextOnNode(chunk)) {
            isolate(command, chunk, ChunkTable.MAINTENANCE_BIT, on);
        }
        if (isChange && cluster.level() >= FeatureLevel.V0_4) {
            changed.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader())
                    .position(command.position())
                    .until(nodes.maintenanceUntilMs(node))
                    .node(Integer.toUnsignedLong(nodes.id(node)))
                    .on(on ? BooleanType.TRUE : BooleanType.FALSE);
            replies.announce(command, Role.SERVICE_MANAGER, changed.encodedLength());
            replies.announce(command, Role.OPERATOR, changed.encodedLength());
        }
    }

    /**
     * Manually excludes a chunk from placement as unhealthy (SUBHEALTH), or lifts both that and its network isolation.
     */
    public void isolate(final CommandContext command) {
        isolate.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int chunk = chunks.findById((int) isolate.chunk());
        if (isolate.on() == BooleanType.SBE_UNKNOWN || isolate.on() == BooleanType.NULL_VAL) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_ENUM, 0, 0);
        } else if (chunk == RowTable.NONE) {
            replies.send(command, ResultCode.UNKNOWN_CHUNK, Reason.NONE, 0, isolate.chunk());
        } else {
            final boolean on = CommandContext.isTrue(isolate.on());
            isolate(
                    command,
                    chunk,
                    on ? ChunkTable.SUBHEALTH_BIT : ChunkTable.SUBHEALTH_BIT | ChunkTable.NETWORK_BIT,
                    on);
            replies.send(command, ResultCode.OK);
        }
    }

    void isolate(final CommandContext command, final int chunk, final int bit, final boolean on) {
        final int bits = chunks.isolation(chunk);
        states.isolation(command, chunk, on ? bits | bit : bits & ~bit);
    }

    /** Marks a DISCONNECTED chunk as LOST at an operator's request. */
    public void declareLost(final CommandContext command) {
        declareLost.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int chunk = chunks.findById((int) declareLost.chunk());
        if (chunk == RowTable.NONE) {
            replies.send(command, ResultCode.UNKNOWN_CHUNK, Reason.NONE, 0, declareLost.chunk());
        } else if (chunks.health(chunk) != Health.DISCONNECTED.value() && chunks.health(chunk) != Health.LOST.value()) {
            replies.send(
                    command,
                    ResultCode.CONFLICT,
                    Reason.NOT_DISCONNECTED,
                    Health.DISCONNECTED.value(),
                    chunks.health(chunk));
        } else {
            states.health(command, chunk, Health.LOST);
            replies.send(command, ResultCode.OK);
        }
    }
}
