package io.stowage.sim.safety;

import io.stowage.client.blocking.SpaceRow;
import io.stowage.codecs.Tier;
import io.stowage.sim.safety.ExtentApplication.Change;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.World;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks S18: no acknowledged write is lost, and the extent tables, the disks and the server eventually agree. */
final class DataInvariant {
    private static final int STEPS_PER_CHECK = 10;

    private final World world;
    private final List<ExtentApplication> ems;
    private int steps;

    DataInvariant(final World world, final List<ExtentApplication> ems) {
        this.world = world;
        this.ems = ems;
    }

    /**
     * Checks that extents have enough good segments to be read. Called after each step; unchanged extents are checked
     * only every {@code STEPS_PER_CHECK} steps.
     */
    void check() {
        steps++;
        for (final ExtentApplication em : ems) {
            for (final Change change : em.changes) {
                world.seen.add(describe(change.before(), change.after()));
            }
            for (final ExtentRecord extent : em.table().values()) {
                if ((steps % STEPS_PER_CHECK == 0 || extent.changedNs() == world.nowNs())
                        && em.keeper.goodSegments(extent.id()) < extent.kind().needed()) {
                    throw new InvariantBroken(
                            "S18", "extent manager " + em.id + " has lost an acknowledged write to " + extent);
                }
            }
        }
    }

    private static String describe(final ExtentRecord before, final ExtentRecord after) {
        if (before.isPinned() != after.isPinned()) {
            return after.isPinned() ? "extent pinned" : "extent unpinned";
        } else if (before.kind().tier() != after.kind().tier()) {
            return after.kind().tier() == Tier.CAPACITY ? "extent sunk" : "extent elevated";
        } else if (before.parts().size() != after.parts().size()) {
            return "replica count changed";
        } else if (!before.kind().equals(after.kind())) {
            return "extent made thin";
        }
        return after.stale() > before.stale()
                ? "segment marked stale"
                : after.stale() < before.stale() ? "stale segment rebuilt" : "segment relocated";
    }

    /**
     * Describes the first unnoticed missing segment, undeleted orphan, or difference from the server's per-chunk usage
     * in {@code space}. Returns null if extent tables, disks and server agree.
     */
    @Nullable
    String disagreement(final List<SpaceRow> space) {
        for (final ExtentApplication em : ems) {
            for (final ExtentRecord extent : em.table().values()) {
                if (em.keeper.goodSegments(extent.id()) + Long.bitCount(extent.stale())
                        < extent.kind().segments()) {
                    return "extent manager " + em.id + " has not noticed a missing segment of " + extent;
                }
            }
            for (final long id : em.keeper.extentsWithOrphans()) {
                final ExtentRecord extent = em.table().get(id);
                if (extent == null || extent.stale() == 0) {
                    return "extent manager " + em.id + " has not deleted an orphaned segment of extent " + id;
                }
            }
        }
        final HeldSpace held = new HeldSpace(ems);
        return space.stream()
                .filter(row -> HeldSpace.counted(row) != held.bytes(row))
                .map(row -> "the keepers hold " + held.bytes(row) + " bytes in " + row)
                .findFirst()
                .orElse(null);
    }
}
