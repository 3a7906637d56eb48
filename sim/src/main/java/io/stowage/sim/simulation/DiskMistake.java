package io.stowage.sim.simulation;

/** A deliberate error in a {@code DiskSimulation}, to show that its invariant can fail. */
public enum DiskMistake {
    NONE,
    /** The engine runs at feature level 2, which identifies chunks by their addresses. */
    OLD_RULES,
    /** The server starts from an older backup without notifying the engine. */
    COPY_UNNOTICED,
    /** Daemons register without declaring that they store their chunk IDs. */
    ID_NOT_CLAIMED
}
