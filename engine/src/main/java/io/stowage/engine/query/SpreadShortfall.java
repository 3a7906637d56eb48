package io.stowage.engine.query;

import io.stowage.codecs.BalanceRole;
import io.stowage.codecs.Health;
import io.stowage.engine.Limits;
import io.stowage.engine.balance.BalanceTargets;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Estimates how much of a drain finds no free space that keeps its spread. A segment keeps it in its own domain, or in one without a sibling. Free space
 * ends where placement gives up spread: at the high-water mark, or at the mean fill above it.
 *
 * <p>The server does not know where siblings are, and takes them to be distributed as the data is. For k = 1 to w - 1 it takes the k domains whose free space
 * siblings block most; the segments with a sibling in each of these must fit into all the others (Hall's condition).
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

    // By domain.
    private final long[] held;
    private final long[] leaving;
    /** Free space after what leaves the domain itself; negative: so much has to go elsewhere. */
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

    /** At a level of {@link TopologyOrder}, by the targets that were found last; bytes as stored. */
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
                } else if (takesOrReturns(targets.chunk(position))) {
                    spare[domains] += Math.max(0, targets.highestLoad(position) - load);
                }
            }
            domains++;
        }
    }

    /** A drain waits for chunks that are silent or in maintenance, so their space counts. */
    private boolean takesOrReturns(final int chunk) {
        return chunks.health(chunk) != Health.WARNING.value()
                && (chunks.isolation(chunk) & ~ChunkTable.MAINTENANCE_BIT) == 0;
    }

    /** Of the domains that are not among the first so many blocking ones; {@link RowTable#NONE} where none has both data and free space. */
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

    /** What has a sibling in each of the first so many blocking domains, and does not fit into its own. */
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
