package io.stowage.bench.recover;

import java.util.List;

/**
 * A cluster, and the chunks that it loses. Chunks and nodes are numbered from 0, in the order of their racks.
 *
 * @param segmentsPerChunk the mean number of segments before the loss.
 * @param slots the slot limit per chunk.
 */
record Scenario(
        String name,
        String description,
        Shape shape,
        Hardware hardware,
        int segmentsPerChunk,
        int slots,
        Layout layout,
        Failure failure) {
    static final long SEGMENT_BYTES = 256L << 20;

    private static final int MAX_QUICK_COPIES = 192;
    private static final Shape LARGE = new Shape(25, 20, 1);
    private static final Shape SMALL = new Shape(5, 20, 1);
    private static final Shape DENSE = new Shape(4, 1, 24);
    private static final Layout REPLICAS = new Layout(3, 0, 0);
    private static final Layout COPYSETS = new Layout(3, 0, 10);
    private static final Layout CODED = new Layout(11, 8, 0);
    private static final Failure RACK = new Failure(1, 20);

    /** The scenarios on the benchmark page. */
    static final List<Scenario> ALL = List.of(
            sparse("A", "one of 25 racks, 8 slots", LARGE, 1_000, 8, REPLICAS, RACK),
            sparse("B", "one of 25 racks", LARGE, 2_000, 32, REPLICAS, RACK),
            sparse(
                    "C",
                    "a disk that shares extents with few others, 8 slots",
                    LARGE,
                    1_200,
                    8,
                    COPYSETS,
                    new Failure(1, 1)),
            sparse("D", "two disks in two of 5 racks, 8 slots", SMALL, 6_000, 8, REPLICAS, new Failure(2, 1)),
            sparse("E", "one of 5 racks", SMALL, 1_000, 32, REPLICAS, RACK),
            sparse("EC", "EC 8+3, one of 25 racks", LARGE, 600, 32, CODED, RACK),
            sparse("EC8", "EC 8+3, one of 25 racks, 8 slots", LARGE, 300, 8, CODED, RACK),
            dense("F", "one of 4 nodes with 24 hard disks each", Hardware.HARD_DISKS, 500),
            dense("G", "one of 4 nodes with 24 NVMe disks each", Hardware.NVME, 1_000));

    /** The scenario in which users read and write during the rebuild. */
    static final Scenario WITH_USERS = new Scenario(
            "U",
            "one of 6 nodes with links of 1 Gb/s",
            new Shape(6, 1, 1),
            Hardware.SLOW_LINKS,
            200,
            32,
            REPLICAS,
            new Failure(1, 1));

    /** The size of a cluster. Each disk is one chunk. */
    record Shape(int racks, int nodesPerRack, int disksPerNode) {}

    /**
     * How extents are stored. The segments of an extent are in different racks.
     *
     * @param width the number of segments per extent.
     * @param data the number of data shards, or 0 for replicas.
     * @param scatter the number of chunks that share extents with a given chunk; 0 for no limit.
     */
    record Layout(int width, int data, int scatter) {}

    /** The loss of the first {@code chunksPerRack} chunks in each of the first {@code racks} racks. */
    record Failure(int racks, int chunksPerRack) {}

    private static Scenario sparse(
            final String name,
            final String description,
            final Shape shape,
            final int segmentsPerChunk,
            final int slots,
            final Layout layout,
            final Failure failure) {
        return new Scenario(name, description, shape, Hardware.HARD_DISKS, segmentsPerChunk, slots, layout, failure);
    }

    private static Scenario dense(
            final String name, final String description, final Hardware hardware, final int segmentsPerChunk) {
        return new Scenario(
                name, description, DENSE, hardware, segmentsPerChunk, 32, REPLICAS, new Failure(1, DENSE.disksPerNode));
    }

    boolean isReplicated() {
        return layout.data == 0;
    }

    int nodes() {
        return shape.racks * shape.nodesPerRack;
    }

    int chunks() {
        return nodes() * shape.disksPerNode;
    }

    int node(final int chunk) {
        return chunk / shape.disksPerNode;
    }

    int rack(final int chunk) {
        return node(chunk) / shape.nodesPerRack;
    }

    boolean isLost(final int chunk) {
        return rack(chunk) < failure.racks && chunk % (shape.nodesPerRack * shape.disksPerNode) < failure.chunksPerRack;
    }

    /** Returns the number of segments per extent. */
    int width() {
        return layout.width;
    }

    /** Returns the number of segments that are read to rebuild one. */
    int read() {
        return Math.max(1, layout.data);
    }

    /** Returns a scaled-down copy for smoke tests. */
    Scenario scaledDown() {
        final Shape smaller =
                new Shape(Math.max(shape.racks / 2, width() + 1), Math.min(shape.nodesPerRack, 4), shape.disksPerNode);
        // The SDK's copier makes 256 requests for each segment.
        final int segments = Math.min(
                segmentsPerChunk / 20,
                MAX_QUICK_COPIES
                        / Math.min(failure.racks * failure.chunksPerRack, smaller.nodesPerRack * smaller.disksPerNode));
        return new Scenario(name, description, smaller, hardware, segments, slots, layout, failure);
    }
}
