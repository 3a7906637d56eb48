package io.stowage.sim.mutation;

import java.util.function.BiFunction;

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
     * than the limit allows. No node gets more copies than its link and the cap allow.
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
    /**
     * Stops: nodes are never approved for shutdown if that would make data unreadable, and an approval stays valid
     * while the operator holds the stop lock.
     */
    S14,
    /** Disk health: each disk's score follows from its reported measurements. */
    S15,
    /**
     * Moves: moves for failure-domain spread, for locality and for balance never undo each other, and a replica follows
     * its volume to the node where it is attached.
     */
    S16,
    /**
     * Tiers: each pool's modes, which control how data moves between tiers, match how full it is, and those moves keep
     * to their limits.
     */
    S17,
    /** Durability: no acknowledged write is lost, and the extent tables, disks and server eventually agree. */
    S18,
    /** Exceptions: an exception from the application never leaves an extent stuck. */
    S19,
    /**
     * Valid prefetching: a placement that a client reserved in advance is one that the server would still grant now.
     */
    S20,
    /** Effective prefetching: no allocation waits while a placement reserved in advance could serve it. */
    S21,
    /** Redundancy first: an extent that cannot be repaired in its tier goes to another. */
    S22,
    /**
     * Usable space: the pool modes that control moves between tiers are based on the space that extents can really use.
     */
    S23,
    /**
     * Urgency: data movement that is not urgent never reduces an extent's spread over failure domains, and yields to
     * repair.
     */
    S24,
    /** Findings: an operation that keeps failing in an extent manager appears in the health report. */
    S25,
    /**
     * Restores: after the server's state is restored from a backup, no space is granted based on usage totals that are
     * known to be outdated.
     */
    S26,
    /** Wrong tables: they are refused without effect, and the right table can read every write that the disks held. */
    S27,
    /** Tables without an identity: on an earlier or empty one, the keeper's own calls destroy no write. */
    S28,
    /** Managers without a keeper: the totals alone prevent a removal or stop that a wrong table would make unsafe. */
    S29,
    /** The survival rule: only an outage or a rebuild breaks it, and what does not meet it is counted and repaired. */
    S30,
    /** Replicas: every read returns the last acknowledged write or a later attempt, and every call ends. */
    S31;

    /** Returns a runner of the kind of simulation that checks this invariant. */
    BiFunction<Long, Integer, String> runner() {
        return switch (this) {
            case S27 -> new LoadedTableRun();
            case S28 -> new LoadedTableRun.WithoutIdentity();
            case S29 -> new LoadedTableRun.WithoutKeeper();
            case S31 -> new LoadedTableRun.OfReplicas();
            default -> needsKeeper() ? new LoadedSafetyRun() : new LoadedRun();
        };
    }

    /** Returns whether this invariant is checked by a simulation of data safety or of wrong tables, instead of by {@code Simulation}. */
    boolean needsKeeper() {
        return compareTo(S13) >= 0 && this != S15;
    }
}
