package io.stowage.client.chunk;

import io.stowage.client.ChunkClient;

/**
 * Measures a chunk synchronously, just before each keepalive. It must return quickly. Take slow measurements elsewhere,
 * and submit them with {@link ChunkClient#startMeasurement} and {@link ChunkClient#completeMeasurement}.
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
