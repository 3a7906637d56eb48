package io.stowage.engine;

/** Receives the running repositions. */
@FunctionalInterface
public interface RepositionVisitor {
    /**
     * Receives one reposition that holds slots.
     *
     * @param destination the ID of the chunk being written.
     * @param sources the IDs of the chunks being read.
     */
    void onReposition(int em, long number, int destination, int[] sources);
}
