package io.stowage.engine.chunk;

import io.stowage.codecs.DiskGoneDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TroubleKind;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.table.RowTable;

/**
 * Handles a daemon's report that its disk is missing. The command identifies the chunk by address rather than ID, so it
 * does not affect a disk that has since registered on another node.
 */
public final class DiskGoneCommand {
    private final NodeTable nodes;
    private final ChunkTable chunks;
    private final ChunkStates states;
    private final Troubles faults;
    private final Replies replies;
    private final DiskGoneDecoder diskGone = new DiskGoneDecoder();

    public DiskGoneCommand(final Tables tables, final ChunkStates states, final Replies replies) {
        nodes = tables.nodes;
        chunks = tables.chunks;
        faults = tables.faults;
        this.states = states;
        this.replies = replies;
    }

    public void diskGone(final CommandContext command) {
        diskGone.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int node = nodes.findByIp(diskGone.ip().high(), diskGone.ip().low());
        final int chunk = node == RowTable.NONE ? RowTable.NONE : chunks.findByEndpoint(node, diskGone.port());
        if (chunk == RowTable.NONE) {
            replies.send(command, ResultCode.UNKNOWN_CHUNK);
            return;
        }
        states.diskGone(command, chunk);
        diskGone.getText(faults.note(TroubleKind.DISK_GONE, chunks.id(chunk), command.timestampMs()).text, 0);
        replies.send(command, ResultCode.OK);
    }
}
