package io.stowage.sim.mutation;

/** The invariants that the simulator checks. Each injected fault names the one that it violates. */
public enum Invariant {
    /** Never under-count: the engine counts at least the space that is really in use. */
    S1,

    /** Never over-commit: no grant exceeds the limit in force when it is decided. */
    S2,

    /** Healing: once all clients have sent their reports and keepalives, the engine's totals equal the real usage. */
    S3,

    /**
     * Slots: no extent manager runs more copies on a chunk than the engine counts for it, and the engine counts no more
     * than the limit allows.
     */
    S4,

    /** Placement: the hard rules hold for every location that is granted. */
    S5,

    /** Determinism: the same log gives the same state. */
    S6,

    /** Fencing: no command that is outdated or belongs to another cluster changes the state. */
    S7,

    /** Aggregates: every stored total equals the sum of its rows. */
    S9,

    /** Growth: adding a chunk or capacity never reduces the space available to new data. */
    S10,

    /**
     * Loss: new data is refused to keep rebuild headroom only if no more than the configured share of the remaining
     * capacity is free.
     */
    S11,
    /** Survival: Stowage never claims that the data survives more failures than it really does. */
    S13,
    /** Stops: no stop check wrongly approves a stop, and an approval stays valid while its stop lock is held. */
    S14,
    /** Disk health: each disk's score follows from its reported measurements. */
    S15,
    /** Moves: spread repair, locality and balance never undo each other, and replicas follow their volumes. */
    S16,
    /** Tiers: modes follow each pool's fill, and conversions keep to their limits. */
    S17,
    /** Durability: no acknowledged write is lost, and the extent tables, disks and server eventually agree. */
    S18,
    /** Exceptions: an exception from the application never leaves an extent stuck. */
    S19,
    /** Valid stock: a prefetched placement is one that the server would grant now. */
    S20,
    /** Used stock: no allocation waits while a prefetched placement could serve it. */
    S21,
    /** Redundancy first: an extent that cannot be repaired in its tier goes to another. */
    S22,
    /** Usable space: the modes follow the space that extents can use. */
    S23,
    /** Urgency: work that is not urgent never lowers the spread, and yields to repair. */
    S24,
    /** Findings: whatever keeps failing is reported. */
    S25,
    /** Restores: no space is granted on totals that are known to be outdated. */
    S26;

    /** Returns whether this invariant is checked by {@code SafetySimulation} instead of {@code Simulation}. */
    boolean needsSafetySimulation() {
        return compareTo(S13) >= 0 && this != S15;
    }
}
