package io.stowage.sim.simulation;

/** A deliberate protocol error by a simulated client, to show that the simulator's checks can fail. */
public enum Mistake {
    /** All clients behave correctly. */
    NONE,

    /**
     * A chunk stamps a keepalive with the log position (fence) known when it sends, not when it measured, so its usage
     * appears more recent than it is.
     */
    FENCE_AT_SEND,

    /**
     * A request to release space arrives twice, the second time with a different correlation ID, which no correct
     * client does.
     */
    FREE_TWICE,

    /** An extent manager that restarts forgets a segment that its table holds. */
    FORGOTTEN_SEGMENT,

    /** An extent manager that restarts forgets commands that still run on the chunks. */
    FORGOTTEN_COMMANDS
}
