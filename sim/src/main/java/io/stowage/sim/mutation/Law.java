package io.stowage.sim.mutation;

/** The laws that the simulator proves; a fault says which of them it breaks. */
public enum Law {
    /** Never under-count: the engine counts at least what is there. */
    S1,

    /** Never over-commit: no grant passes the limit in force at its decision. */
    S2,

    /** Healing: after all reported and kept alive, the engine says exactly what is there. */
    S3,

    /** Slots: no extent manager runs more on a chunk than is counted for it, and no more is counted than may run. */
    S4,

    /** Placement: the hard rules hold for every location that is granted. */
    S5,

    /** Determinism: the same log gives the same state. */
    S6,

    /** Fencing: nothing older than what is known, or of another cluster, changes state. */
    S7,

    /** Aggregates: every sum that is kept equals the sum of its rows. */
    S9,

    /** Growth: a new chunk, or more space, never lowers what new data may take. */
    S10,

    /** Loss: new data is refused for a rebuild only where no more than the configured share of what is left is free. */
    S11,
    /** Survival: no claim of what the data survives exceeds the truth. */
    S13,
    /** Stops: no stop check says yes wrongly, and a held yes stays true. */
    S14,
    /** Disk health: scores follow the evidence. */
    S15,
    /** Moves: spread repair, locality and balance never undo each other, and replicas follow their volumes. */
    S16,
    /** Tiers: modes follow each pool's fill, and conversions keep to their limits. */
    S17,
    /** Durability: no acknowledged write is lost, and tables, disks and server come to agree. */
    S18,
    /** Exceptions: one from the application never strands an extent. */
    S19,
    /** Valid stock: a prefetched placement is one that the server would grant now. */
    S20,
    /** Used stock: no allocation waits while a stock could serve it. */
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

    /** Whether the histories of {@code SafetySimulation} check it. */
    boolean isOfSafety() {
        return compareTo(S13) >= 0 && this != S15;
    }
}
