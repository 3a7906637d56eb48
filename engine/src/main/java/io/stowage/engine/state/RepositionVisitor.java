package io.stowage.engine.state;

/** Receives the running repositions: segment copies for rebuilds and moves. */
@FunctionalInterface
public interface RepositionVisitor {
    /**
     * Receives one running segment copy, which {@code number} identifies, of extent manager {@code em}.
     *
     * @param destination the ID of the chunk being written.
     * @param sources the IDs of the chunks being read.
     */
    void onReposition(int em, long number, int destination, int[] sources);
}
