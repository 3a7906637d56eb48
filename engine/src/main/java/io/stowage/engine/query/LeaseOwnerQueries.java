package io.stowage.engine.query;

import io.stowage.codecs.CommandKind;
import io.stowage.codecs.Health;
import io.stowage.codecs.LeaseOwnerQueryDecoder;
import io.stowage.codecs.LeaseOwnerReplyEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.NodeHealthTable;
import io.stowage.engine.state.QuotaTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Ranks an extent's chunks as candidates for serving its I/O (the lease owner): healthy before degraded, then not
 * isolated before isolated, then by fewest degraded paths to the others, then by fewest running copies. Ties keep the
 * query's order, so a client lists its preference first. Unresponsive chunks are omitted. From feature level 4 on,
 * draining chunks come last and moves down to the CAPACITY tier count as copies.
 */
final class LeaseOwnerQueries {
    private static final int REMOVING = 1 << 27;
    private static final int DEGRADED = 1 << 26;
    private static final int ISOLATED = 1 << 25;
    private static final int UNREACHED = 1 << 19;
    private static final int MAX_RUNNING = UNREACHED - 1;

    private final Replies replies;
    private final ClusterTable cluster;
    private final QuotaTable quotas;
    private final ChunkTable chunks;
    private final NodeHealthTable paths;
    private final DiskTable disks;
    private final LeaseOwnerQueryDecoder query = new LeaseOwnerQueryDecoder();
    private final LeaseOwnerReplyEncoder reply = new LeaseOwnerReplyEncoder();
    private final int[] segments = new int[Limits.MAX_SEGMENTS_PER_EXTENT];
    private final int[] ranks = new int[Limits.MAX_SEGMENTS_PER_EXTENT];

    LeaseOwnerQueries(final Tables tables, final Replies replies) {
        cluster = tables.cluster;
        quotas = tables.quotas;
        chunks = tables.chunks;
        paths = tables.nodeHealth;
        disks = tables.disks;
        this.replies = replies;
    }

    void leaseOwners(final CommandContext command) {
        query.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final LeaseOwnerQueryDecoder.SegmentsDecoder requested = query.segments();
        if (requested.count() > segments.length) {
            replies.send(command, ResultCode.MALFORMED, Reason.TOO_MANY_ITEMS, segments.length, requested.count());
            return;
        }
        int count = 0;
        while (requested.hasNext()) {
            final int chunk = chunks.findById((int) requested.next().chunk());
            if (chunk != RowTable.NONE && isAlive(chunk)) {
                segments[count++] = chunk;
            }
        }
        rank(count);
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reply.header(), command, ResultCode.OK, Reason.NONE);
        final LeaseOwnerReplyEncoder.RankedEncoder ranked = reply.rankedCount(count);
        for (int i = 0; i < count; i++) {
            ranked.next().chunk(chunks.id(segments[i]));
        }
        replies.send(command, reply.encodedLength());
    }

    private boolean isAlive(final int chunk) {
        final int health = chunks.health(chunk);
        return health == Health.HEALTHY.value() || health == Health.WARNING.value();
    }

    private void rank(final int count) {
        for (int i = 0; i < count; i++) {
            ranks[i] = rankOf(segments[i], count);
        }
        for (int i = 1; i < count; i++) {
            final int chunk = segments[i];
            final int rank = ranks[i];
            int at = i;
            for (; at > 0 && ranks[at - 1] > rank; at--) {
                segments[at] = segments[at - 1];
                ranks[at] = ranks[at - 1];
            }
            segments[at] = chunk;
            ranks[at] = rank;
        }
    }

    private int rankOf(final int chunk, final int count) {
        final int node = chunks.node(chunk);
        int unreached = 0;
        for (int i = 0; i < count; i++) {
            final int other = chunks.node(segments[i]);
            unreached += paths.reportsBadPathTo(node, other) || paths.reportsBadPathTo(other, node) ? 1 : 0;
        }
        final boolean hasTiering = cluster.level() >= FeatureLevel.V0_4;
        return (hasTiering && chunks.isRemoving(chunk) ? REMOVING : 0)
                + (chunks.isHealthy(chunk) && !disks.isDegraded(chunk) ? 0 : DEGRADED)
                + (chunks.isolation(chunk) == 0 ? 0 : ISOLATED)
                + unreached * UNREACHED
                + Math.min(chunks.slots(chunk) + (hasTiering ? sinks(chunk) : 0), MAX_RUNNING);
    }

    /**
     * Returns the chunk's running plus waiting sinks (moves of data down to the CAPACITY tier). The chunk and the
     * extent managers both report the running ones, and either may be outdated, so the larger count is used.
     */
    private int sinks(final int chunk) {
        int running = 0;
        int waiting = 0;
        for (int row = quotas.firstSharing(chunk, CommandKind.SINK.value());
                row != RowTable.NONE;
                row = quotas.nextSharing(row)) {
            running += quotas.runs(row);
            waiting += quotas.waits(row);
        }
        return Math.max(running, chunks.runningSinks(chunk)) + waiting;
    }
}
