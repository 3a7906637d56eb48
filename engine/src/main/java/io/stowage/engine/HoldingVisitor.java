package io.stowage.engine;

/** Is told what extent managers have reported. */
@FunctionalInterface
public interface HoldingVisitor {
    /**
     * What one of them has on a chunk.
     *
     * @param spaceClass tier, provision and priority, as {@code SpaceClass} puts them together.
     * @param rxSegments that are on their way to it.
     */
    void onHolding(int em, int chunk, int spaceClass, int segments, long bytes, int rxSegments, long rxBytes);
}
