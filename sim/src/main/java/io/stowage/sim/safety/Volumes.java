package io.stowage.sim.safety;

import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.sim.simulation.World;

/** The volumes of an {@link ExtentApplication}, with policies that change at random. */
final class Volumes {
    private static final int COUNT = 4;

    /**
     * The redundancy schemes, as pairs of segments per extent and data shards (0 for replication). The first has no
     * redundancy.
     */
    private static final int[][] CODES = {{1, 0}, {2, 0}, {2, 0}, {3, 0}, {3, 0}, {4, 0}, {3, 2}, {4, 2}, {6, 4}};

    private final World world;
    private final SafetyFleet fleet;
    private final boolean hasSingleReplicas;
    private final boolean isStrict;
    private final ExtentPolicy[] policies = new ExtentPolicy[COUNT];
    private final long[] changedAtNs = new long[COUNT];
    private final int[] pools = new int[COUNT];
    private int hot;

    Volumes(final World world, final SafetyFleet fleet) {
        this.world = world;
        this.fleet = fleet;
        hasSingleReplicas = world.chance(150);
        isStrict = fleet.rules.areUsed() && world.chance(150);
        for (int volume = 0; volume < COUNT; volume++) {
            pools[volume] = world.chance(250) ? 2 : 1;
            policies[volume] = anyKinds(pools[volume]);
        }
    }

    ExtentPolicy policy(final long extent) {
        return policies[volumeOf(extent)].strictSpread(isStrict);
    }

    /**
     * Returns the virtual time at which the tiers, redundancy or preferred zone in the policy of the extent's volume
     * were last set, or 0 if they are the initial ones.
     */
    long changedAtNs(final long extent) {
        return changedAtNs[volumeOf(extent)];
    }

    /** Returns whether the extent belongs to the one volume that is currently read all the time. */
    boolean isHot(final long extent) {
        return volumeOf(extent) == hot;
    }

    private static int volumeOf(final long extent) {
        return (int) (extent % COUNT);
    }

    void change() {
        final int volume = world.below(COUNT);
        final ExtentPolicy was = policies[volume];
        if (world.drawAndCountFault("volume attached elsewhere", 12)) {
            // Most volumes are on a few nodes, which locality fills beyond their share.
            policies[volume] =
                    was.attachedTo(world.chance(600) ? 1 + world.below(2) : world.chance(200) ? 0 : fleet.anyNode());
        } else if (world.drawAndCountFault("policy changed", 5)) {
            policies[volume] = anyKinds(pools[volume]).attachedTo(was.attachedNode());
            changedAtNs[volume] = world.nowNs();
        } else if (world.drawAndCountFault("preferred zone changed", 1)) {
            policies[volume] =
                    was.preferZone(fleet.oracle().chunk(fleet.anyChunk()).zone());
            changedAtNs[volume] = world.nowNs();
        } else if (world.chance(8)) {
            hot = volume;
        }
    }

    /**
     * Removes the performance tier from all volume policies that also allow the capacity tier, so that their extents
     * must move there.
     */
    void keepOnlyCapacityKinds() {
        for (int volume = 0; volume < COUNT; volume++) {
            final ExtentPolicy was = policies[volume];
            if (was.capacity() != null) {
                policies[volume] = new ExtentPolicy(
                        was.attachedNode(), was.preferredZone(), null, was.capacity(), was.hasStrictSpread());
                changedAtNs[volume] = world.nowNs();
            }
        }
    }

    /** Lowers the replica count of each volume that has several replicas in the capacity tier by one. */
    void lowerReplicaCounts() {
        for (int volume = 0; volume < COUNT; volume++) {
            final ExtentPolicy was = policies[volume];
            final ExtentKind kind = was.capacity();
            if (kind != null && kind.dataShards() == 0 && kind.segments() > 1) {
                final ExtentKind lower =
                        new ExtentKind(kind.spaceClass(), kind.segmentBytes(), kind.segments() - 1, 0, kind.pool(), 0);
                policies[volume] = new ExtentPolicy(
                        was.attachedNode(), was.preferredZone(), was.performance(), lower, was.hasStrictSpread());
                changedAtNs[volume] = world.nowNs();
            }
        }
    }

    private ExtentPolicy anyKinds(final int pool) {
        final Provision provision = fleet.hasThinData() && world.chance(500) ? Provision.THIN : Provision.THICK;
        final ExtentKind capacity = anyKind(pool, Tier.CAPACITY, provision, Priority.NORMAL);
        return switch (world.below(8)) {
            case 0 ->
                ExtentPolicy.of(anyKind(
                        pool,
                        Tier.PERFORMANCE,
                        Provision.THICK,
                        world.chance(800) ? Priority.PRIORITIZED : Priority.NORMAL));
            case 1, 2, 3 -> ExtentPolicy.of(capacity);
            default -> ExtentPolicy.tiered(anyKind(pool, Tier.PERFORMANCE, Provision.THICK, Priority.NORMAL), capacity);
        };
    }

    private ExtentKind anyKind(final int pool, final Tier tier, final Provision provision, final Priority priority) {
        // Few nodes have a PERFORMANCE tier, so its extents are narrower.
        final int[] code =
                CODES[(int) world.between(hasSingleReplicas ? 0 : 1, CODES.length - (tier == Tier.CAPACITY ? 1 : 3))];
        return new ExtentKind(
                SpaceClass.of(tier, provision, priority), ExtentRecord.SEGMENT_BYTES, code[0], code[1], pool, 0);
    }
}
