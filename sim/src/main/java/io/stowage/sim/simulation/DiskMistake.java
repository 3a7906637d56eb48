package io.stowage.sim.simulation;

/** Something that a {@link DiskSimulation} does wrong on purpose, to show that its law can fail. */
enum DiskMistake {
    NONE,
    /** The engine decides by the second level of the rules, which knows chunks by their addresses. */
    OLD_RULES,
    /** A server starts on an older copy, and does not tell the engine. */
    COPY_UNNOTICED,
    /** Daemons do not say that they keep their ids. */
    ID_NOT_CLAIMED
}
