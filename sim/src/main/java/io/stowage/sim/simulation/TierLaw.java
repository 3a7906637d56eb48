package io.stowage.sim.simulation;

import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.PoolTiersRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.UsableSizeRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.Health;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.concurrent.UnsafeBuffer;

/** S17: the modes of each pool follow its own fill, elevating and pinning keep to their limits, and both layouts of a conversion count as used. */
final class TierLaw {
    private static final int SLOW_PERCENT = 30;
    private static final int NORMAL_PERCENT = 60;
    private static final int ELEVATE_PERCENT = 70;
    private static final int FAST_END_PERCENT = 77;
    private static final int FAST_PERCENT = 80;

    private final World world;
    private final BlockingQueries server;

    /** The pools that left out a chunk at the last tick. Their limit for elevating is as of that tick. */
    private final Set<Integer> reducedPools = new HashSet<>();

    private boolean isRestored;

    TierLaw(final World world, final BlockingQueries server) {
        this.world = world;
        this.server = server;
    }

    /** The server no longer knows what was granted after its backup. */
    void onRestored() {
        isRestored = true;
    }

    void onTick(final FleetOracle oracle) {
        reducedPools.clear();
        noteReducedPools(oracle);
        final Iterator<UsableSizeRow> sizes = server.usableSizes().iterator();
        for (final PoolTiersRow pool : server.poolTiers()) {
            final long usableBytes = sizes.next().performanceBytes();
            final double fill = percent(pool.performanceAllocatedBytes(), usableBytes);
            final double unpinned =
                    percent(pool.performanceAllocatedBytes() - pool.pinnedBytes(), usableBytes - pool.pinnedBytes());
            final DrainMode least = unpinned > 0 && fill >= FAST_PERCENT
                    ? DrainMode.FAST
                    : unpinned >= NORMAL_PERCENT
                            ? DrainMode.NORMAL
                            : unpinned >= SLOW_PERCENT ? DrainMode.SLOW : DrainMode.OFF;
            require(pool.drain().value() >= least.value(), pool + " should be in the mode " + least);
            require(pool.drain() != DrainMode.FAST || fill >= FAST_END_PERCENT, pool + " still sinks active data");
            require(!pool.elevate() || fill < ELEVATE_PERCENT, pool + " still allows elevating");
            world.seen.add("sink mode: " + pool.drain());
        }
    }

    private void noteReducedPools(final FleetOracle oracle) {
        oracle.chunks().stream()
                .filter(chunk -> chunk.health() == Health.LOST || chunk.adminState() != AdminState.IN_USE)
                .forEach(chunk -> reducedPools.add(chunk.pool()));
    }

    /** A granted request for one extent. */
    void onAllocation(final byte[] request, final byte[] reply, final FleetOracle oracle) {
        final ReserveForAllocationDecoder.ItemsDecoder item = new ReserveForAllocationDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(request), 0, new MessageHeaderDecoder())
                .items()
                .next();
        final AllocatedItem answer = AllocatedItem.listOf(new ReserveForAllocationReplyDecoder()
                        .wrapAndApplyHeader(new UnsafeBuffer(reply), 0, new MessageHeaderDecoder()))
                .getFirst();
        final List<Integer> granted = answer.locations().getFirst();
        noteReducedPools(oracle);
        if (item.priority() == Priority.PRIORITIZED) {
            granted.stream().flatMap(chunk -> server.space(chunk).stream()).forEach(TierLaw::checkShare);
        } else if (item.purpose() == Purpose.ELEVATE && !reducedPools.contains((int) item.pool())) {
            server.poolTiers().stream()
                    .filter(pool -> pool.pool() == item.pool())
                    .forEach(pool -> require(
                            percent(pool.performanceAllocatedBytes(), pool.performanceBytes()) <= ELEVATE_PERCENT,
                            "an extent is elevated into " + pool));
        }
        if (item.purpose() == Purpose.RECLASSIFY) {
            final List<Integer> existing = new ArrayList<>();
            item.exclude().forEach(_ -> {});
            item.existing().forEach(each -> existing.add((int) each.chunk()));
            require(granted.equals(existing), "an extent on " + existing + " is reclassified on " + granted);
        }
    }

    private static void checkShare(final SpaceRow row) {
        final long pinned = row.thickPrioritized() + row.thickPendingPrioritized() + row.thickRxPrioritized();
        require(2 * pinned <= row.capacity(), "more than half of chunk " + row.chunk() + " is pinned");
    }

    /** After each step. */
    void check(final List<ExtentApplication> ems) {
        if (isRestored || ems.stream().allMatch(em -> em.newLayouts().isEmpty())) {
            return;
        }
        final Long2LongCounterMap bytes = new Long2LongCounterMap(0);
        for (final ExtentApplication em : ems) {
            final List<ExtentRecord> layouts = new ArrayList<>(em.table().values());
            layouts.addAll(em.newLayouts());
            for (final ExtentRecord layout : layouts) {
                layout.parts()
                        .forEach(part ->
                                bytes.addAndGet(key(part.chunk, layout.kind().tier()), ExtentRecord.SEGMENT_BYTES));
            }
        }
        for (final SpaceRow row : server.space()) {
            if (row.allocated() < bytes.get(key(row.chunk(), row.tier()))) {
                throw new InvariantBroken("S17", "not all layouts are counted in " + row);
            }
        }
    }

    private static long key(final int chunk, final Tier tier) {
        return Hashing.compoundKey(chunk, tier.value());
    }

    private static double percent(final long part, final long whole) {
        return whole <= 0 ? 0 : 100.0 * part / whole;
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new InvariantBroken("S17", otherwise);
        }
    }
}
