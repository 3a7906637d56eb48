package io.stowage.bench.recover;

import java.util.List;

/**
 * A cluster with one chunk per node, and the chunks that it loses.
 *
 * @param segmentsPerChunk the mean number of segments before the loss.
 * @param slots the slot limit per chunk.
 * @param lostRacks the number of racks that lose chunks, starting with the first.
 * @param lostPerRack the chunks lost in each of those racks.
 * @param scatter the number of chunks that share extents with a given chunk; 0 for no limit.
 * @param data the number of data shards, or 0 for three replicas.
 * @param parity the number of parity shards.
 */
record Scenario(
        String name,
        String description,
        int racks,
        int chunksPerRack,
        int segmentsPerChunk,
        int slots,
        int lostRacks,
        int lostPerRack,
        int scatter,
        int data,
        int parity) {
    private static final int REPLICAS = 3;

    /** The scenarios on the benchmark page. */
    static final List<Scenario> ALL = List.of(
            replicated("A", "a rack of 25 is lost, 8 slots", 25, 1_000, 8, 1, 20, 0),
            replicated("B", "the same, 32 slots", 25, 4_000, 32, 1, 20, 0),
            replicated("C", "a chunk is lost that shares extents with few others", 25, 1_200, 8, 1, 1, 10),
            replicated("D", "two chunks in two racks are lost", 5, 6_000, 8, 2, 1, 0),
            replicated("E", "a rack of 5 is lost, 32 slots", 5, 6_000, 32, 1, 20, 0),
            coded("EC", "8+3, a rack of 25 is lost, 32 slots", 1_200, 32),
            coded("EC8", "the same, 8 slots", 300, 8));

    private static Scenario replicated(
            final String name,
            final String description,
            final int racks,
            final int segmentsPerChunk,
            final int slots,
            final int lostRacks,
            final int lostPerRack,
            final int scatter) {
        return new Scenario(
                name, description, racks, 20, segmentsPerChunk, slots, lostRacks, lostPerRack, scatter, 0, 0);
    }

    private static Scenario coded(
            final String name, final String description, final int segmentsPerChunk, final int slots) {
        return new Scenario(name, description, 25, 20, segmentsPerChunk, slots, 1, 20, 0, 8, 3);
    }

    /** Returns the highest acceptable ratio of Stowage's rebuild time to the shortest possible one in this scenario. */
    double target() {
        if (data > 0) {
            return slots < 32 ? 1.2 : 1.1;
        }
        return racks < 10 && lostPerRack > 1 ? 1.02 : 1.1;
    }

    /** Returns whether the scenario is small enough to also run with 1,024 extent managers. */
    boolean isForManyManagers() {
        return segmentsPerChunk <= 1_200;
    }

    int chunks() {
        return racks * chunksPerRack;
    }

    int rack(final int chunk) {
        return chunk / chunksPerRack;
    }

    boolean isLost(final int chunk) {
        return rack(chunk) < lostRacks && chunk % chunksPerRack < lostPerRack;
    }

    /** Returns the number of segments per extent. */
    int width() {
        return data == 0 ? REPLICAS : data + parity;
    }

    /** Returns the number of segments that are read to rebuild one. */
    int read() {
        return data == 0 ? 1 : data;
    }

    /** Returns a scaled-down copy for smoke tests. */
    Scenario scaledDown() {
        return new Scenario(
                name,
                description,
                Math.max(racks / 2, width() + 1),
                4,
                segmentsPerChunk / 20,
                slots,
                lostRacks,
                Math.min(lostPerRack, 4),
                scatter,
                data,
                parity);
    }
}
