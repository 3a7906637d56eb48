package io.stowage.engine.query;

import io.stowage.codecs.BalanceRole;
import io.stowage.codecs.Health;
import io.stowage.engine.balance.BalanceTargets;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Estimates how much drained data will find no free space that preserves its spread. A segment preserves it by staying
 * in its domain, or moving to one without a sibling. Free space counts up to where placement gives up spread: the
 * high-water mark, or the mean usage if that is higher.
 *
 * <p>The engine does not know where siblings are, and assumes that they are distributed like the data. For k from 1 to
 * width - 1, it takes the k domains whose free space is most blocked by siblings. The segments with a sibling in each
 * of these must fit in the other domains (Hall's condition).
 *
 * <pre>
 *  3 racks, 3 replicas: every segment has siblings in both other racks, so its own rack must take all
 *  4 racks, 3 replicas: a third has siblings in any two others, and must fit into its own rack or the fourth
 * </pre>
 */
final class SpreadShortfall {
    private final ChunkTable chunks;
    private final TopologyOrder order;
    private final BalanceTargets targets;

    // Stored bytes, indexed by domain.
    private final long[] held;
    private final long[] leaving;
    /** Each domain's free bytes minus its own drained data. If negative, that much must go to other domains. */
    private final long[] spare;

    private final int[] blocking;
    private int domains;

    SpreadShortfall(final Tables tables, final TopologyOrder order, final BalanceTargets targets) {
        chunks = tables.chunks;
        this.order = order;
        this.targets = targets;
        held = new long[chunks.capacity()];
        leaving = new long[chunks.capacity()];
        spare = new long[chunks.capacity()];
        blocking = new int[Limits.MAX_SEGMENTS_PER_EXTENT];
    }

    /**
     * Estimates how many drained bytes will find no free space that keeps extents of {@code width} segments spread over
     * the domains of a {@link TopologyOrder} level. Free space counts up to {@link BalanceTargets#highestLoad}, which
     * must already be computed for the pool and tier.
     */
    long missingBytes(final int level, final int width) {
        collect(level);
        long total = 0;
        long elsewhere = 0;
        for (int domain = 0; domain < domains; domain++) {
            total += held[domain];
            elsewhere += Math.max(0, spare[domain]);
        }
        long missing = 0;
        for (int count = 1; count < width; count++) {
            final int next = mostBlocked(count - 1);
            if (next == RowTable.NONE) {
                break;
            }
            blocking[count - 1] = next;
            elsewhere -= spare[next];
            missing = Math.max(missing, overflow(count, width, total) - elsewhere);
        }
        return missing;
    }

    private void collect(final int level) {
        domains = 0;
        for (int start = targets.start(); start < targets.end(); start = order.end(start, level)) {
            held[domains] = leaving[domains] = spare[domains] = 0;
            for (int position = start; position < order.end(start, level); position++) {
                final long load = targets.load(position);
                final BalanceRole role = targets.role(position);
                held[domains] += load;
                if (role == BalanceRole.LEAVES || role == BalanceRole.LOST) {
                    leaving[domains] += load;
                    spare[domains] -= load;
                } else if (isUsableEventually(targets.chunk(position))) {
                    spare[domains] += Math.max(0, targets.highestLoad(position) - load);
                }
            }
            domains++;
        }
    }

    /**
     * Returns whether a drain can count on the chunk as a destination, now or later: false only if its health is
     * WARNING or it is isolated for a reason other than maintenance. A drain waits for a chunk that is unresponsive or
     * in maintenance.
     */
    private boolean isUsableEventually(final int chunk) {
        return chunks.health(chunk) != Health.WARNING.value()
                && (chunks.isolation(chunk) & ~ChunkTable.MAINTENANCE_BIT) == 0;
    }

    /**
     * Returns the failure domain whose free space is most blocked by segments of the same extents: that with the
     * largest positive product of stored and spare bytes, or {@link RowTable#NONE}. Skips the {@code count} domains
     * already in {@code blocking}.
     */
    private int mostBlocked(final int count) {
        int most = RowTable.NONE;
        double mostWeight = 0;
        for (int domain = 0; domain < domains; domain++) {
            boolean isTaken = false;
            for (int i = 0; i < count; i++) {
                isTaken |= blocking[i] == domain;
            }
            final double weight = (double) spare[domain] * held[domain];
            if (!isTaken && weight > mostWeight) {
                most = domain;
                mostWeight = weight;
            }
        }
        return most;
    }

    /**
     * Estimates the bytes to be drained that would not fit in their own failure domain, and could not go to any of the
     * first {@code count} domains in {@code blocking} because their extent has a segment in each. {@code width} is the
     * segments per extent, and {@code total} the bytes stored in all domains.
     */
    private long overflow(final int count, final int width, final long total) {
        double overflow = 0;
        for (int domain = 0; domain < domains; domain++) {
            if (spare[domain] < 0) {
                double blocked = (double) leaving[domain];
                long others = total - held[domain];
                for (int i = 0; i < count; i++) {
                    final double there = (double) held[blocking[i]];
                    blocked = Math.min(there, blocked * Math.min(1, (width - 1 - i) * there / others));
                    others -= held[blocking[i]];
                }
                overflow += Math.max(0, blocked - (leaving[domain] + spare[domain]));
            }
        }
        return Math.round(overflow);
    }
}
