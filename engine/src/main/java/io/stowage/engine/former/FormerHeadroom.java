package io.stowage.engine.former;

import io.stowage.engine.candidate.FormerLimit;
import io.stowage.engine.candidate.MaxTree;
import io.stowage.engine.candidate.PoolFill;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.RebuildHeadroom.Level;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.candidate.UsableCapacity;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.Invariant;
import io.stowage.engine.table.TableBuffer;
import java.util.Arrays;

/**
 * Space that new data left alone by the rules of levels 1 and 2, so that the largest failure domain could be rebuilt elsewhere in its pool, whatever that cost.
 *
 * <p>Each chunk that takes segments has a <i>size</i>: what it may hold of protecting data, or holds already. If a domain is lost,
 * what would have to be reserved for it, its <i>demand</i>, must fit beside what the others hold:
 *
 * <pre>
 *  allocated(others) + demand(domain) &lt;= size(others) - what of it is of no use to the widest extent ({@link UsableCapacity})
 *
 *  with   stake(domain) = size(domain) + demand(domain) - allocated(domain):
 *  new data may take      size(pool) - largest stake - what is of no use - allocated(pool)
 * </pre>
 *
 * Whatever is reserved counts as much in what is allocated as in the demand, so that stakes hardly ever change, and a decision compares
 * sums. Thin segments are reserved at their nominal size though less is allocated, so they are demanded at that.
 *
 * Where no extent as wide as the widest can be rebuilt after the worst loss, nothing is kept.
 *
 * <p>That leaves room enough, and not always where it is needed: from {@link RulesLevel#V0_2} on, {@link RebuildRoom} says what is left, and
 * domains are kept for as long as their loss can be rebuilt. So level 1 alone reads the sums; without them each of its decisions near the limit would look at all chunks.
 */
public final class FormerHeadroom implements FormerLimit, RebuildRoom.Shares {
    private static final int SIZE = 0;
    private static final int STAKE = SIZE + Long.BYTES;
    private static final int TAKES = STAKE + Long.BYTES;
    private static final int STRIDE = 32;
    private static final long UNKNOWN = -1;
    private static final long NOTHING_IS_KEPT = -2;
    private static final long MILLION = 1_000_000;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final PoolTable pools;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final SpaceLimits limits;
    private final TopologyOrder order;
    private final UsableCapacity usable;
    private final WorstLoss worst;
    private final FilledChunks filled;
    private final TableBuffer shares;
    private final MaxTree stakes;
    private final long[] allocated;
    private final long[] sizes;
    private final long[] largest;
    private final long[] useless;
    private final long[] uselessBefore;
    private final int[] width;
    private final int[] widthBefore;
    private Level level = Level.NONE;
    private int askedPool;
    private int askedTier;
    private int widestBefore;
    private int narrowestBefore;

    /** Takes the memory. */
    public FormerHeadroom(final Tables tables, final TopologyOrder order, final PoolFill fill) {
        cluster = tables.cluster;
        config = tables.config;
        pools = tables.pools;
        chunks = tables.chunks;
        space = tables.chunkSpace;
        limits = tables.limits;
        this.order = order;
        usable = new UsableCapacity(order, this::capacityAt);
        worst = new WorstLoss(order, pools, fill, new RebuildRoom(order, pools, this, chunks.capacity()), this);
        filled = new FilledChunks(tables, order, fill, this);
        shares = tables.memory.allocate((long) chunks.capacity() * SpaceClass.TIERS * STRIDE);
        stakes = new MaxTree(tables.memory, SpaceClass.TIERS, chunks.capacity());
        final int sums = pools.capacity() * SpaceClass.TIERS;
        allocated = new long[sums];
        sizes = new long[sums];
        largest = new long[sums];
        useless = new long[sums];
        uselessBefore = new long[sums];
        width = new int[sums];
        widthBefore = new int[sums];
    }

    @Override
    public void clear() {
        final Level before = level;
        level = cluster.level() < RulesLevel.V0_3 ? Level.of(config.value(Setting.REBUILD_HEADROOM)) : Level.NONE;
        if (before == Level.NONE && level == Level.NONE) {
            return;
        }
        shares.setMemory(0, shares.capacity(), (byte) 0);
        stakes.clear();
        Arrays.fill(allocated, 0);
        Arrays.fill(sizes, 0);
        Arrays.fill(largest, UNKNOWN);
        Arrays.fill(useless, UNKNOWN);
        Arrays.fill(uselessBefore, UNKNOWN);
    }

    @Override
    public void changed(
            final int chunk, final int tier, final int position, final boolean takesSegments, final long delta) {
        if (level == Level.NONE) {
            return;
        }
        final int sum = sumAt(chunks.pool(chunk), tier);
        final int share = shareAt(chunk, tier);
        final long now = takesSegments ? space.capacity(chunk, tier) + 1 : 0;
        final long before = shares.getLong(share + TAKES);
        allocated[sum] += (takesSegments ? space.allocated(chunk, tier) : 0)
                - (before == 0 ? 0 : space.allocated(chunk, tier) - delta);
        countShare(chunk, tier, position, takesSegments);
        if (before != now) {
            shares.putLong(share + TAKES, now);
            useless[sum] = UNKNOWN;
            uselessBefore[sum] = UNKNOWN;
        }
    }

    private void countShare(final int chunk, final int tier, final int position, final boolean takesSegments) {
        final int sum = sumAt(chunks.pool(chunk), tier);
        final int share = shareAt(chunk, tier);
        final long size = takesSegments ? sizeOf(chunk, tier) : 0;
        final long stake = demandOf(chunk, tier) + (takesSegments ? size - space.allocated(chunk, tier) : 0);
        final long delta = stake - shares.getLong(share + STAKE);
        sizes[sum] += size - shares.getLong(share + SIZE);
        shares.putLong(share + SIZE, size);
        if (delta != 0) {
            final int domain = domainAt(position);
            stakes.set(tier, domain, stakes.value(tier, domain) + delta);
            shares.putLong(share + STAKE, stake);
            largest[sum] = UNKNOWN;
        }
    }

    /** What such chunks hold more they can take less, and their stakes are the same. */
    @Override
    public void filled(final int pool, final int tier, final long delta) {
        if (level != Level.NONE) {
            allocated[sumAt(pool, tier)] += delta;
        }
    }

    @Override
    public void begin(final int pool, final int tier, final int wanted) {
        askedPool = pool;
        askedTier = tier;
        widestBefore = pools.width(pool, tier);
        narrowestBefore = pools.narrowest(pool, tier);
        if (wanted > widestBefore || wanted < narrowestBefore) {
            final boolean isNarrowest = wanted > 1 && (narrowestBefore <= 1 || wanted < narrowestBefore);
            changeWidth(Math.max(wanted, widestBefore), isNarrowest ? wanted : narrowestBefore);
        }
    }

    @Override
    public void takeBack() {
        changeWidth(widestBefore, narrowestBefore);
    }

    /**
     * What the widest extent can use is found by a look at all chunks, so only where it is another one. A command may ask for a wider one again and again, and be refused each
     * time: what was found for the width before is kept, lest each item cost such a look.
     */
    private void changeWidth(final int widest, final int narrowest) {
        final int pool = askedPool;
        final int tier = askedTier;
        boolean isOther = pools.width(pool, tier) != widest;
        pools.width(pool, tier, widest);
        if (cluster.level() >= RulesLevel.V0_2) {
            isOther |= pools.narrowest(pool, tier) != narrowest;
            pools.narrowest(pool, tier, narrowest);
        }
        if (!isOther) {
            return;
        }
        worst.widened(pool, tier);
        final int sum = sumAt(pool, tier);
        final long otherUseless = uselessBefore[sum];
        final int otherWidth = widthBefore[sum];
        uselessBefore[sum] = useless[sum];
        widthBefore[sum] = width[sum];
        useless[sum] = otherWidth == width(pools, pool, tier) ? otherUseless : UNKNOWN;
        width[sum] = otherWidth;
    }

    @Override
    public boolean takes(final int chunk, final int tier) {
        return shares.getLong(shareAt(chunk, tier) + TAKES) != 0;
    }

    @Override
    public long room(final int chunk, final int tier) {
        final long room = sizeOf(chunk, tier) - space.allocated(chunk, tier);
        final long extent = config.value(Setting.EXTENT_BYTES);
        // A chunk smaller than an extent is for smaller segments.
        return extent > space.capacity(chunk, tier) ? room : room - room % extent;
    }

    @Override
    public long held(final int chunk, final int tier) {
        return demandOf(chunk, tier);
    }

    /** What a chunk that takes segments may hold, or holds already. */
    private long sizeOf(final int chunk, final int tier) {
        return Math.max(space.allocated(chunk, tier), limits.limit(chunk, tier, true));
    }

    /** What would have to be reserved elsewhere if the chunk were lost. */
    private long demandOf(final int chunk, final int tier) {
        return Math.max(limits.nominal(chunk, tier), space.allocated(chunk, tier));
    }

    /** A domain is told by the first of its positions. */
    private int domainAt(final int position) {
        return level == Level.NONE || level == Level.CHUNK ? position : order.start(position, level.ordinal() - 2);
    }

    private long capacityAt(final int position, final int tier) {
        return Math.max(0, shares.getLong(shareAt(order.chunk(position), tier) + TAKES) - 1);
    }

    @Override
    public long known(final int pool, final int tier, final int wanted) {
        if (level == Level.NONE) {
            return Long.MAX_VALUE;
        }
        return cluster.level() >= RulesLevel.V0_2 ? worst.known(sumAt(pool, tier)) : left(pool, tier, wanted);
    }

    @Override
    public long left(final int pool, final int tier, final int wanted) {
        if (level != Level.NONE && cluster.level() >= RulesLevel.V0_2) {
            return worst.left(pool, tier, level, RebuildHeadroom.nodesApart(config));
        }
        if (!isKept(pool, tier)) {
            return Long.MAX_VALUE;
        }
        final int sum = sumAt(pool, tier);
        if (largest[sum] == UNKNOWN) {
            largest[sum] = stakes.max(tier, order.poolStart(pool), order.poolEnd(pool));
        }
        return sizes[sum] - largest[sum] - useless[sum] - allocated[sum];
    }

    @Override
    public long fillable(final int pool, final int tier) {
        return level == Level.NONE ? 0 : filled.fillable(pool, tier, level);
    }

    /** False where that is not configured, or too few nodes would be left for the widest extent. */
    private boolean isKept(final int pool, final int tier) {
        if (level == Level.NONE) {
            return false;
        }
        final int sum = sumAt(pool, tier);
        if (useless[sum] == UNKNOWN) {
            width[sum] = width(pools, pool, tier);
            final long bytes = usable.find(pool, tier, level, RebuildHeadroom.nodesApart(config), width[sum]);
            useless[sum] = bytes == 0 ? NOTHING_IS_KEPT : share(config, usable.rest() - bytes);
        }
        return useless[sum] != NOTHING_IS_KEPT;
    }

    /** What capacity could hold of protecting data. */
    static long share(final ConfigTable config, final long bytes) {
        return ConfigTable.share(bytes, MILLION - config.value(Setting.HEADROOM_PROTECT_PPM));
    }

    static int width(final PoolTable pools, final int pool, final int tier) {
        return Math.max(1, pools.width(pool, tier));
    }

    private static int sumAt(final int pool, final int tier) {
        return pool * SpaceClass.TIERS + tier;
    }

    private static int shareAt(final int chunk, final int tier) {
        return (chunk * SpaceClass.TIERS + tier) * STRIDE;
    }

    @Override
    public void verify() {
        for (int pool = 0; level != Level.NONE && pool < pools.capacity(); pool++) {
            for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
                verify(pool, tier);
            }
        }
    }

    private void verify(final int pool, final int tier) {
        long size = 0;
        long held = 0;
        long stake = 0;
        long most = 0;
        for (int position = order.poolStart(pool); position < order.poolEnd(pool); position++) {
            final int chunk = order.chunk(position);
            final long takes = shares.getLong(shareAt(chunk, tier) + TAKES);
            Invariant.check(
                    takes == 0 || takes == space.capacity(chunk, tier) + 1, "the capacity of a chunk is counted");
            stake = domainAt(position) == position ? 0 : stake;
            stake += demandOf(chunk, tier);
            if (takes != 0) {
                size += sizeOf(chunk, tier);
                held += space.allocated(chunk, tier);
                stake += sizeOf(chunk, tier) - space.allocated(chunk, tier);
            }
            most = Math.max(most, stake);
        }
        final int sum = sumAt(pool, tier);
        Invariant.checkEquals(size, sizes[sum], "size of a pool", pool);
        Invariant.checkEquals(held, allocated[sum], "what is allocated of a pool", pool);
        Invariant.checkEquals(
                most, stakes.max(tier, order.poolStart(pool), order.poolEnd(pool)), "largest stake of a pool", pool);
    }
}
