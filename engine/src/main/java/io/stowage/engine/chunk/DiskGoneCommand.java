package io.stowage.engine.chunk;

import io.stowage.codecs.DiskFault;
import io.stowage.codecs.DiskGoneDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TroubleKind;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.table.RowTable;
import org.agrona.collections.Hashing;

/**
 * Handles a daemon's report that its disk is missing or faulty. The command identifies the chunk by address rather than ID, so it
 * does not affect a disk that has since registered on another node.
 */
public final class DiskGoneCommand {
    private final ClusterTable cluster;
    private final NodeTable nodes;
    private final ChunkTable chunks;
    private final ChunkStates states;
    private final Troubles faults;
    private final Replies replies;
    private final DiskGoneDecoder diskGone = new DiskGoneDecoder();

    public DiskGoneCommand(final Tables tables, final ChunkStates states, final Replies replies) {
        cluster = tables.cluster;
        nodes = tables.nodes;
        chunks = tables.chunks;
        faults = tables.faults;
        this.states = states;
        this.replies = replies;
    }

    public void diskGone(final CommandContext command) {
        diskGone.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int node = nodes.findByIp(diskGone.ip().high(), diskGone.ip().low());
        if (diskGone.port() == 0
                && cluster.level() >= FeatureLevel.V0_6
                && diskGone.faultPort() != 0
                && diskGone.fault() != DiskFault.NULL_VAL) {
            noteFault(command, node);
            replies.send(command, ResultCode.OK);
            return;
        }
        final int chunk = node == RowTable.NONE ? RowTable.NONE : chunks.findByEndpoint(node, diskGone.port());
        if (chunk == RowTable.NONE) {
            replies.send(command, ResultCode.UNKNOWN_CHUNK);
            return;
        }
        states.diskGone(command, chunk);
        faults.settle(TroubleKind.DISK_FAULT, subject(diskGone.port()));
        diskGone.getText(faults.note(TroubleKind.DISK_GONE, chunks.id(chunk), command.timestampMs()).text, 0);
        replies.send(command, ResultCode.OK);
    }

    /** Lists or withdraws the fault of a directory, which need not be a registered chunk. */
    private void noteFault(final CommandContext command, final int node) {
        final int port = diskGone.faultPort();
        // A clone has its original's address, and must not replace the original's report.
        final int subject = diskGone.fault() == DiskFault.DUPLICATE ? ~subject(port) : subject(port);
        if (diskGone.fault() == DiskFault.NONE) {
            faults.settle(TroubleKind.DISK_FAULT, subject);
            return;
        }
        final int chunk = node == RowTable.NONE ? RowTable.NONE : chunks.findByEndpoint(node, port);
        final Troubles.Trouble fault = faults.note(TroubleKind.DISK_FAULT, subject, command.timestampMs());
        fault.expected = diskGone.faultRaw();
        fault.found = chunk == RowTable.NONE ? 0 : Integer.toUnsignedLong(chunks.id(chunk));
        fault.ipHigh = diskGone.ip().high();
        fault.ipLow = diskGone.ip().low();
        fault.port = port;
        diskGone.getText(fault.text, 0);
    }

    private int subject(final int port) {
        return Hashing.hash(Hashing.hash(diskGone.ip().high()) ^ diskGone.ip().low()) + port;
    }
}
