package io.stowage.examples.blockstore;

import io.stowage.client.keeper.ExtentPolicy;

/** Determines the tier, redundancy and time of allocation of a volume's extents. */
enum VolumeType {
    /** Three replicas, allocated by the first write. */
    THIN,
    /** Three replicas, allocated when the volume is created. */
    THICK,
    /** Like a thin volume, but in the fast tier while an extent is in use, and in an erasure code otherwise. */
    TIERED,
    /** Like a thick volume, but always in the fast tier. */
    PINNED;

    ExtentPolicy policy(final int pool) {
        return switch (this) {
            case THIN -> ExtentPolicy.of(Layout.THIN.kindIn(pool));
            case THICK -> ExtentPolicy.of(Layout.THICK.kindIn(pool));
            case TIERED -> ExtentPolicy.tiered(Layout.FAST.kindIn(pool), Layout.CODED.kindIn(pool));
            case PINNED -> ExtentPolicy.of(Layout.PINNED.kindIn(pool));
        };
    }

    boolean isPreallocated() {
        return this == THICK || this == PINNED;
    }
}
