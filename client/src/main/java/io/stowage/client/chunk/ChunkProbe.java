package io.stowage.client.chunk;

/**
 * Measures a chunk synchronously, just before each keepalive. It must return quickly. Take slow measurements elsewhere,
 * and submit them with {@link ChunkProtocol#startMeasurement} and {@link ChunkProtocol#completeMeasurement}.
 */
@FunctionalInterface
public interface ChunkProbe {
    /**
     * Measures the chunk.
     *
     * @param measurement an empty measurement to fill in.
     */
    void measure(ChunkMeasurement measurement);
}
