package io.stowage.bench.placement.cluster;

import io.stowage.bench.fleet.FleetShape;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The chunks of a generated cluster. */
public record Cluster(List<ClusterChunk> chunks) {
    private static final int PERCENT = 100;

    /** Makes an immutable copy of the chunk list. */
    public Cluster {
        chunks = List.copyOf(chunks);
    }

    /**
     * Generates a cluster with the {@link FleetShape} topology. The order in which chunks count as full is random, so
     * full chunks are scattered over racks and sizes.
     */
    public static Cluster generate(final int count, final long seed) {
        final FleetShape shape = new FleetShape(count);
        final int[] order = shuffled(count, seed);
        final List<ClusterChunk> chunks = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            final int fullRank = (int) ((long) order[i] * PERCENT / count);
            final String zone = shape.zone(i);
            chunks.add(
                    new ClusterChunk(i, zone, zone + '-' + shape.rack(i), "n" + i, shape.capacityBytes(i), fullRank));
        }
        return new Cluster(chunks);
    }

    /** Returns the numbers from 0 to {@code count - 1} in random order. */
    public static int[] shuffled(final int count, final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final int[] order = new int[count];
        for (int i = 0; i < count; i++) {
            final int other = random.nextInt(i + 1);
            order[i] = order[other];
            order[other] = i;
        }
        return order;
    }

    /** Returns the number of chunks. */
    public int size() {
        return chunks.size();
    }

    /** Returns the rack names in order of first appearance. */
    public List<String> racks() {
        return chunks.stream().map(ClusterChunk::rack).distinct().toList();
    }

    /** Returns the capacity of all chunks. */
    public long totalBytes() {
        return chunks.stream().mapToLong(ClusterChunk::capacityBytes).sum();
    }

    /** Returns the number of chunks with free space when {@code fullPercent} percent are full. */
    public int notFull(final int fullPercent) {
        return (int) chunks.stream().filter(chunk -> !chunk.isFull(fullPercent)).count();
    }
}
