package io.stowage.engine.topology;

import io.stowage.codecs.CreatePoolDecoder;
import io.stowage.codecs.PoolReplyEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RemovePoolDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.Protocol;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LayoutTable;
import io.stowage.engine.state.Names;
import io.stowage.engine.state.PoolConfigTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.nio.charset.StandardCharsets;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Handles the commands that create and remove pools. The default pool, used by requests that name none, always exists.
 */
public final class PoolCommands {
    private final ClusterTable cluster;
    private final PoolTable pools;
    private final PoolConfigTable overrides;
    private final LayoutTable layouts;
    private final Replies replies;
    private final UnsafeBuffer trimmed = new UnsafeBuffer(new byte[Names.LENGTH]);
    private final CreatePoolDecoder createPool = new CreatePoolDecoder();
    private final RemovePoolDecoder removePool = new RemovePoolDecoder();
    private final PoolReplyEncoder poolReply = new PoolReplyEncoder();

    public PoolCommands(final Tables tables, final Replies replies) {
        cluster = tables.cluster;
        pools = tables.pools;
        overrides = tables.poolConfig;
        layouts = tables.layouts;
        this.replies = replies;
    }

    /** Creates the default pool of a new cluster. */
    public void createDefault() {
        final UnsafeBuffer name = new UnsafeBuffer(new byte[Names.LENGTH]);
        name.putBytes(0, Protocol.DEFAULT_POOL.getBytes(StandardCharsets.UTF_8));
        pools.create(cluster.nextPoolId(), name, 0);
    }

    /**
     * Creates a pool, unless one has that name, and replies with its ID. Refuses an invalid name and, from feature
     * level 2 on, one that is confusingly similar to another pool's.
     */
    public void createPool(final CommandContext command) {
        createPool.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int name = command.messageOffset() + CreatePoolDecoder.nameEncodingOffset();
        final boolean normalizesNames = cluster.level() >= FeatureLevel.V0_2;
        if (Names.isEmpty(command.buffer(), name)
                || (cluster.level() >= FeatureLevel.V0_5 && Names.isBlank(command.buffer(), name))
                || !Names.isWellFormed(command.buffer(), name)
                || (normalizesNames && !Names.isPrintable(command.buffer(), name))) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_NAME, 0, 0);
            return;
        }
        int pool = pools.findByName(command.buffer(), name, normalizesNames);
        if (pool == RowTable.NONE) {
            final int similar = normalizesNames ? pools.findSimilar(command.buffer(), name) : RowTable.NONE;
            if (similar != RowTable.NONE) {
                replies.send(command, ResultCode.CONFLICT, Reason.SIMILAR_NAME, pools.id(similar), 0);
                return;
            }
            if (pools.isFull()) {
                replies.send(command, ResultCode.BUSY, Reason.LIMIT_REACHED, pools.limit(), pools.count());
                return;
            }
            if (normalizesNames) {
                Names.copyTrimmed(command.buffer(), name, trimmed, 0);
            } else {
                trimmed.putBytes(0, command.buffer(), name, Names.LENGTH);
            }
            pool = pools.create(cluster.nextPoolId(), trimmed, 0);
        }
        poolReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(poolReply.header(), command, ResultCode.OK, Reason.NONE);
        poolReply.expected(0).found(0).pool(pools.id(pool));
        replies.send(command, poolReply.encodedLength());
    }

    /** Removes a pool with its overrides, or refuses if it is unknown, has chunks or is the default pool. */
    public void removePool(final CommandContext command) {
        removePool.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int pool = pools.findById((int) removePool.pool());
        if (pool == RowTable.NONE) {
            replies.send(command, ResultCode.CONFLICT, Reason.UNKNOWN_POOL, 0, removePool.pool());
        } else if (pools.chunks(pool) > 0) {
            replies.send(command, ResultCode.CONFLICT, Reason.POOL_NOT_EMPTY, 0, pools.chunks(pool));
        } else if (pool == 0) {
            replies.send(command, ResultCode.CONFLICT, Reason.BAD_VALUE, 0, removePool.pool());
        } else {
            overrides.clearRow(pool);
            layouts.clearRow(pool);
            pools.remove(pool);
            replies.send(command, ResultCode.OK);
        }
    }
}
