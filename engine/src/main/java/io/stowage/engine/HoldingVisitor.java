package io.stowage.engine;

/** Receives the space that extent managers have reported. */
@FunctionalInterface
public interface HoldingVisitor {
    /**
     * Receives one extent manager's totals for a chunk and space class.
     *
     * @param spaceClass the tier, provision and priority, as encoded by {@code SpaceClass}.
     * @param rxSegments the number of segments being copied to the chunk.
     */
    void onHolding(int em, int chunk, int spaceClass, int segments, long bytes, int rxSegments, long rxBytes);
}
