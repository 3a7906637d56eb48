package io.stowage.engine.query;

import io.stowage.codecs.PoolConfigQueryDecoder;
import io.stowage.codecs.PoolConfigReplyEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.Names;
import io.stowage.engine.state.PoolConfigTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;
import java.util.function.IntPredicate;
import org.agrona.concurrent.UnsafeBuffer;

/** Lists the settings that pools override. The cursor numbers the pairs of a pool's row and a per-pool setting. */
final class PoolConfigQueries {
    private static final int SETTINGS = Setting.PER_POOL.size();

    private final PoolTable pools;
    private final PoolConfigTable overrides;
    private final Replies replies;
    private final Page page = new Page();
    private final IntPredicate isOverridden = this::isOverridden;
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[Names.LENGTH]);
    private final PoolConfigQueryDecoder query = new PoolConfigQueryDecoder();
    private final PoolConfigReplyEncoder reply = new PoolConfigReplyEncoder();

    PoolConfigQueries(final Tables tables, final Replies replies) {
        pools = tables.pools;
        overrides = tables.poolConfig;
        this.replies = replies;
    }

    void overrides(final CommandContext command) {
        query.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        page.select(
                query.after(),
                query.pageSize(),
                PoolConfigReplyEncoder.RowsEncoder.sbeBlockLength(),
                overrides.highWater() * SETTINGS,
                isOverridden);
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reply.header(), command, ResultCode.OK, Reason.NONE);
        final PoolConfigReplyEncoder.RowsEncoder rows = reply.next(page.next()).rowsCount(page.count());
        for (int pair = page.first(), left = page.count(); left > 0; pair++) {
            if (isOverridden(pair)) {
                pools.copyName(pair / SETTINGS, name, 0);
                rows.next()
                        .value(value(pair))
                        .pool(pools.id(pair / SETTINGS))
                        .key(setting(pair).key())
                        .putName(name.byteArray(), 0);
                left--;
            }
        }
        replies.send(command, reply.encodedLength());
    }

    private boolean isOverridden(final int pair) {
        return value(pair) != PoolConfigTable.NO_OVERRIDE;
    }

    private long value(final int pair) {
        return overrides.get(pair / SETTINGS, setting(pair));
    }

    private static Setting setting(final int pair) {
        return Setting.PER_POOL.get(pair % SETTINGS);
    }
}
