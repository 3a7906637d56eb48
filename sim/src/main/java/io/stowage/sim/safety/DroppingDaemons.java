package io.stowage.sim.safety;

import io.stowage.sim.simulation.World;
import io.stowage.sim.store.MemoryDisks.Disk;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Makes daemons acknowledge copies and deletions that they do not keep, in half of the histories. They keep running, so
 * nothing tells a keeper to list their disks.
 */
final class DroppingDaemons {
    private static final String COPY_DROPPED = "copy dropped";
    private static final String DELETION_DROPPED = "deletion dropped";

    /** A daemon keeps its behaviour for this many steps on average. */
    private static final int MEAN_PHASE_STEPS = 100;

    /** In each phase, one in this many daemons drops copies, and as many drop deletions. */
    private static final int DAEMONS_PER_FAULT = 5;

    private final World world;
    private final List<ExtentApplication> ems;

    /** A separate generator, so that disabling these faults does not shift the other draws. */
    private final SplittableRandom random;

    private final boolean isEnabled;

    DroppingDaemons(final World world, final List<ExtentApplication> ems, final long seed) {
        this.world = world;
        this.ems = ems;
        random = new SplittableRandom(seed).split();
        isEnabled = random.nextBoolean();
    }

    /** Changes the daemons' behaviour for the next step, and counts what they have dropped. */
    void step() {
        if (!isEnabled) {
            return;
        }
        for (final ExtentApplication em : ems) {
            for (final Disk disk : em.keeper.daemons()) {
                if (world.areFaultsStopped() || random.nextInt(MEAN_PHASE_STEPS) == 0) {
                    disk.dropsCopies = draw(COPY_DROPPED);
                    disk.dropsDeletions = draw(DELETION_DROPPED);
                }
                for (; disk.droppedCopies > 0; disk.droppedCopies--) {
                    world.faults.add(COPY_DROPPED);
                }
                for (; disk.droppedDeletions > 0; disk.droppedDeletions--) {
                    world.faults.add(DELETION_DROPPED);
                }
            }
        }
    }

    private boolean draw(final String fault) {
        return random.nextInt(DAEMONS_PER_FAULT) == 0 && world.allows(fault);
    }
}
