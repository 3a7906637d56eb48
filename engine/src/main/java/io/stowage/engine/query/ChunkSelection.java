package io.stowage.engine.query;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Selection;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/** Decides which chunks and nodes appear in a listing with a {@link Selection}. */
final class ChunkSelection {
    private final Tables tables;
    private final ChunkTable chunks;
    private final Replies replies;
    private Selection selection = Selection.PROBLEMS;
    private int id;
    private long extentBytes;
    private long usablePpm;

    ChunkSelection(final Tables tables, final Replies replies) {
        this.tables = tables;
        this.replies = replies;
        chunks = tables.chunks;
    }

    /** Adopts a query's selection. If it is unknown, refuses the query and returns false. */
    boolean accept(final CommandContext query, final short code, final long selectedId) {
        selection = Selection.get(code);
        if (selection == Selection.SBE_UNKNOWN || selection == Selection.NULL_VAL) {
            replies.send(query, ResultCode.MALFORMED, Reason.BAD_ENUM, 0, code);
            return false;
        }
        id = (int) selectedId;
        extentBytes = tables.config.value(Setting.EXTENT_BYTES);
        usablePpm = ChunkLoads.WHOLE_PPM - tables.config.value(Setting.HEADROOM_NEW_PPM);
        return true;
    }

    boolean includes(final int chunk) {
        if (!chunks.isUsed(chunk)) {
            return false;
        }
        return switch (selection) {
            case CHUNK -> chunks.id(chunk) == id;
            case NODE -> tables.nodes.id(chunks.node(chunk)) == id;
            case POOL -> tables.pools.id(chunks.pool(chunk)) == id;
            default -> !takesNewData(chunks, chunk) || isDegraded(chunk) || isTooSmall(chunk) || isOverfull(chunk);
        };
    }

    boolean includesNode(final int node) {
        if (!tables.nodes.isUsed(node)) {
            return false;
        }
        for (int chunk = tables.nodes.firstChunk(node); chunk != RowTable.NONE; chunk = chunks.nextOnNode(chunk)) {
            if (includes(chunk)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a chunk's state allows new data, regardless of its free space. */
    static boolean takesNewData(final ChunkTable chunks, final int chunk) {
        return chunks.isHealthy(chunk)
                && chunks.adminState(chunk) == AdminState.IN_USE.value()
                && chunks.isolation(chunk) == 0;
    }

    private boolean isDegraded(final int chunk) {
        return chunk < tables.disks.highWater() && tables.disks.get(chunk, DiskTable.Field.COMPUTED_PENALTY) != 0;
    }

    private boolean isTooSmall(final int chunk) {
        final long capacity = tables.chunkSpace.capacity(chunk, SpaceClass.CAPACITY);
        final long performance = tables.chunkSpace.capacity(chunk, SpaceClass.PERFORMANCE);
        return (capacity | performance) == 0 || isBelowOneExtent(capacity) || isBelowOneExtent(performance);
    }

    private boolean isOverfull(final int chunk) {
        return isOverfull(chunk, SpaceClass.CAPACITY) || isOverfull(chunk, SpaceClass.PERFORMANCE);
    }

    private boolean isOverfull(final int chunk, final int tier) {
        return tables.chunkSpace.allocated(chunk, tier) > tables.chunkSpace.capacity(chunk, tier);
    }

    private boolean isBelowOneExtent(final long tierBytes) {
        return tierBytes > 0 && ConfigTable.share(tierBytes, usablePpm) < extentBytes;
    }
}
