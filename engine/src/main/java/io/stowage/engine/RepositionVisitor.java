package io.stowage.engine;

/** Is told what repositions run. */
@FunctionalInterface
public interface RepositionVisitor {
    /**
     * One that holds slots.
     *
     * @param destination id of the chunk that is written.
     * @param sources     ids of the chunks that are read.
     */
    void onReposition(int em, long number, int destination, int[] sources);
}
