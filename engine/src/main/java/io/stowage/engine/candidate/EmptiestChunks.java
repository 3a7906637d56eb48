package io.stowage.engine.candidate;

import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.PlanTable;
import io.stowage.engine.state.PlanTable.OfTier;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.Invariant;

/**
 * How empty each chunk is, in the order of the topology, to look up where a move goes. Each tier has four planes: all sound chunks that take segments or those below their
 * target, with a slot for a move or whatever their slots.
 *
 * <p>New data must not pay for it. So it is made when a move asks, and follows only what makes a chunk emptier: a value may be too high, never too low. Who finds the largest
 * {@link #corrects} it and looks again until it stands. That gives the same chunk however old the other values are, as a replay needs it.
 */
public final class EmptiestChunks {
    private static final int PLANES = 4;
    private static final int GAINS = 2;
    private static final int HAS_SLOT = 1;
    private static final double STEPS = 1L << 40;

    private final ChunkSpaceTable space;
    private final DiskTable disks;
    private final PlanTable plan;
    private final ChunkLoads loads;
    private final TopologyOrder order;
    private final ChunkEligibility eligibility;
    private final FreeSlots slots;
    private final MaxTree tree;
    private boolean isOpen;

    EmptiestChunks(
            final Tables tables, final TopologyOrder order, final ChunkEligibility eligibility, final FreeSlots slots) {
        space = tables.chunkSpace;
        disks = tables.disks;
        plan = tables.plan;
        loads = tables.loads;
        this.order = order;
        this.eligibility = eligibility;
        this.slots = slots;
        tree = new MaxTree(tables.memory, SpaceClass.TIERS * PLANES, tables.chunks.capacity());
    }

    public static int plane(final int tier, final boolean gains, final boolean hasSlot) {
        return tier * PLANES + (gains ? GAINS : 0) + (hasSlot ? HAS_SLOT : 0);
    }

    /** The values by position; the index must be prepared. */
    public MaxTree open() {
        if (!isOpen) {
            isOpen = true;
            tree.clear();
            for (int i = 0; i < order.count(); i++) {
                collect(order.inRowOrder(i));
            }
            for (int plane = 0; plane < SpaceClass.TIERS * PLANES; plane++) {
                tree.raise(plane, order.count());
            }
        }
        return tree;
    }

    private void collect(final int position) {
        final int chunk = order.chunk(position);
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            if (space.capacity(chunk, tier) > 0) {
                final long load = loads.of(chunk, tier);
                final long value = valueOf(plane(tier, false, false), chunk, load);
                final boolean gains = gains(chunk, tier, load);
                final boolean hasSlot = slots.forMoves(chunk) > 0;
                tree.collect(plane(tier, false, false), position, value);
                tree.collect(plane(tier, false, true), position, hasSlot ? value : 0);
                tree.collect(plane(tier, true, false), position, gains ? value : 0);
                tree.collect(plane(tier, true, true), position, gains && hasSlot ? value : 0);
            }
        }
    }

    /** The order, the targets or the weights have changed. */
    public void close() {
        isOpen = false;
    }

    /** A chunk may have become emptier, or has another state or other slots. */
    public void follow(final int chunk) {
        if (isOpen) {
            for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
                update(chunk, tier);
            }
        }
    }

    /** Brings a value up to date: true if it was too high. */
    public boolean corrects(final int plane, final int position) {
        final long before = tree.value(plane, position);
        update(order.chunk(position), plane / PLANES);
        return tree.value(plane, position) != before;
    }

    private void update(final int chunk, final int tier) {
        final long load = loads.of(chunk, tier);
        final int position = order.position(chunk);
        for (int plane = tier * PLANES; plane < (tier + 1) * PLANES; plane++) {
            tree.set(plane, position, valueOf(plane, chunk, load));
        }
    }

    private long valueOf(final int plane, final int chunk, final long load) {
        final int tier = plane / PLANES;
        final long capacity = space.capacity(chunk, tier);
        final boolean isIn = load < capacity
                && eligibility.takesSegments(chunk, tier)
                && !disks.isAiling(chunk)
                && ((plane & GAINS) == 0 || gains(chunk, tier, load))
                && ((plane & HAS_SLOT) == 0 || slots.forMoves(chunk) > 0);
        return isIn ? 1 + (long) ((capacity - load) * STEPS / capacity) : 0;
    }

    private boolean gains(final int chunk, final int tier, final long load) {
        return load < plan.get(chunk, tier, OfTier.TARGET);
    }

    void verify() {
        for (int position = 0; isOpen && position < order.count(); position++) {
            final int chunk = order.chunk(position);
            for (int plane = 0; plane < SpaceClass.TIERS * PLANES; plane++) {
                Invariant.check(
                        tree.value(plane, position) >= valueOf(plane, chunk, loads.of(chunk, plane / PLANES)),
                        "the move index never understates free space");
            }
        }
    }
}
