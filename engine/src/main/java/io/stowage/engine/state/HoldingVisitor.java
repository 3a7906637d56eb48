package io.stowage.engine.state;

/** Receives the space that extent managers have reported. */
@FunctionalInterface
public interface HoldingVisitor {
    /**
     * Receives what the extent manager with ID {@code em} has reported for a chunk and space class.
     *
     * @param spaceClass the tier, provision and priority, as encoded by {@code SpaceClass}.
     * @param rxSegments the number of segments being copied to the chunk, whose size is {@code rxBytes}.
     */
    void onHolding(int em, int chunk, int spaceClass, int segments, long bytes, int rxSegments, long rxBytes);
}
