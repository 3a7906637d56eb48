package io.stowage.sim.safety;

import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.PoolTiersRow;
import io.stowage.client.blocking.internal.UsableSizeRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.Health;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks S17: each pool's modes, which control how data moves between tiers, match how full that pool is; promoting and
 * pinning data to the performance tier stay within their limits; and an extent that is changing tier counts as used in
 * both.
 */
final class TierInvariant {
    private static final int SLOW_PERCENT = 30;
    private static final int NORMAL_PERCENT = 60;
    private static final int ELEVATE_PERCENT = 70;
    private static final int FAST_END_PERCENT = 77;
    private static final int FAST_PERCENT = 80;

    private static final int STEPS_PER_CHECK = 10;

    private final World world;
    private final BlockingQueries server;

    /**
     * The pools that have had a lost or draining chunk since the last tick. Their limit for promoting data to the
     * performance tier is not checked, because the engine computed it at that tick.
     */
    private final Set<Integer> reducedPools = new HashSet<>();

    private final Map<Integer, Long> fastAtNs = new HashMap<>();

    private int steps;

    TierInvariant(final World world, final BlockingQueries server) {
        this.world = world;
        this.server = server;
    }

    boolean wasFastSince(final int pool, final long timeNs) {
        return fastAtNs.getOrDefault(pool, Long.MIN_VALUE) >= timeNs;
    }

    void onTick(final FleetOracle oracle) {
        reducedPools.clear();
        noteReducedPools(oracle);
        final Iterator<UsableSizeRow> sizes =
                new CapacityQueries(server).usableSizes().iterator();
        for (final PoolTiersRow pool : new CapacityQueries(server).poolTiers()) {
            final long usableBytes = sizes.next().performanceBytes();
            final double fill = percent(pool.performanceAllocatedBytes(), usableBytes);
            final DrainMode least = minMode(pool, usableBytes);
            require(pool.drain().value() >= least.value(), pool + " should be in the mode " + least);
            require(pool.drain() != DrainMode.FAST || fill >= FAST_END_PERCENT, pool + " still sinks active data");
            require(!pool.elevate() || fill < ELEVATE_PERCENT, pool + " still allows elevating");
            world.seen.add("sink mode: " + pool.drain());
            if (pool.drain() == DrainMode.FAST) {
                fastAtNs.put(pool.pool(), world.nowNs());
            }
        }
    }

    /**
     * Returns the least urgent acceptable mode of moving data down to the capacity tier, if the pool's performance tier
     * can hold {@code usableBytes}. {@code FAST} depends on the total fill, and the slower modes on the fill of the
     * unpinned space.
     */
    static DrainMode minMode(final PoolTiersRow pool, final long usableBytes) {
        final double unpinned =
                percent(pool.performanceAllocatedBytes() - pool.pinnedBytes(), usableBytes - pool.pinnedBytes());
        if (unpinned > 0 && percent(pool.performanceAllocatedBytes(), usableBytes) >= FAST_PERCENT) {
            return DrainMode.FAST;
        }
        return unpinned >= NORMAL_PERCENT
                ? DrainMode.NORMAL
                : unpinned >= SLOW_PERCENT ? DrainMode.SLOW : DrainMode.OFF;
    }

    private void noteReducedPools(final FleetOracle oracle) {
        oracle.chunks().stream()
                .filter(chunk -> chunk.health() == Health.LOST || chunk.adminState() != AdminState.IN_USE)
                .forEach(chunk -> reducedPools.add(chunk.pool()));
    }

    /**
     * Checks a granted allocation of one extent: pinning or promoting it to the performance tier must stay within the
     * limits, and a change of its space class must keep its chunks.
     */
    void onAllocation(final byte[] request, final byte[] reply, final FleetOracle oracle) {
        final ReserveForAllocationDecoder.ItemsDecoder item = new ReserveForAllocationDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(request), 0, new MessageHeaderDecoder())
                .items()
                .next();
        final AllocatedItem answer = AllocatedItem.listOf(new ReserveForAllocationReplyDecoder()
                        .wrapAndApplyHeader(new UnsafeBuffer(reply), 0, new MessageHeaderDecoder()))
                .getFirst();
        if (answer.locations().isEmpty()) {
            return;
        }
        final List<Integer> granted = answer.locations().getFirst();
        noteReducedPools(oracle);
        if (item.priority() == Priority.PRIORITIZED) {
            granted.stream().flatMap(chunk -> server.space(chunk).stream()).forEach(TierInvariant::checkShare);
        } else if (item.purpose() == Purpose.ELEVATE && !reducedPools.contains((int) item.pool())) {
            new CapacityQueries(server)
                    .poolTiers().stream()
                            .filter(pool -> pool.pool() == item.pool())
                            .forEach(pool -> require(
                                    percent(pool.performanceAllocatedBytes(), pool.performanceBytes())
                                            <= ELEVATE_PERCENT,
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

    /**
     * Checks that the server counts all space that the extent managers hold. Called after each step, but runs only
     * every tenth step unless an extent changed or a prefetched placement was used.
     */
    void check(final List<ExtentApplication> ems) {
        if (++steps % STEPS_PER_CHECK != 0
                && ems.stream().allMatch(em -> em.changes.isEmpty() && em.fromStock.isEmpty())) {
            return;
        }
        final HeldSpace held = new HeldSpace(ems);
        for (final SpaceRow row : server.space()) {
            if (HeldSpace.counted(row) < held.bytes(row)) {
                throw new InvariantBroken(
                        "S17", "layouts and stocks of " + held.bytes(row) + " bytes are not all counted in " + row);
            }
        }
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
