package io.stowage.bench.fleet;

import io.stowage.engine.state.Limits;

/**
 * The benchmark topology: 4 zones of up to 25 racks, with one chunk per node, and chunk sizes mixed 1:2:4 in every
 * rack. Chunks are indexed from 0.
 */
public record FleetShape(int chunks) {
    /** The number of zones in every fleet. */
    public static final int ZONES = 4;

    /** The capacity of the smallest chunk. */
    public static final long UNIT_BYTES = 1L << 40;

    private static final int MAX_RACKS_PER_ZONE = 25;
    private static final int MIN_CHUNKS_PER_RACK = 5;
    private static final int SIZES = 3;
    private static final int DOMAINS_PER_NODE = 3;

    /** Checks that the number of chunks is in the supported range. */
    public FleetShape {
        if (chunks < ZONES * MIN_CHUNKS_PER_RACK || chunks > Limits.MAX_CHUNKS) {
            throw new IllegalArgumentException("chunks must be between " + ZONES * MIN_CHUNKS_PER_RACK + " and "
                    + Limits.MAX_CHUNKS + ", not " + chunks);
        }
    }

    /** Returns 25, or fewer if racks would otherwise have under five nodes. */
    public int racksPerZone() {
        return Math.clamp(chunks / (ZONES * MIN_CHUNKS_PER_RACK), 1, MAX_RACKS_PER_ZONE);
    }

    /** Returns the name of a chunk's zone. */
    public String zone(final int index) {
        return "z" + index % ZONES;
    }

    /** Returns the name of a chunk's rack. */
    public String rack(final int index) {
        return "r" + index / ZONES % racksPerZone();
    }

    /** Returns the IPv4 address of a chunk's node. */
    public String ip(final int index) {
        return "10." + (index >>> 16) + '.' + (index >>> 8 & 0xFF) + '.' + (index & 0xFF);
    }

    /** Returns a chunk's capacity: 1, 2 or 4 TiB. */
    public long capacityBytes(final int index) {
        return UNIT_BYTES << index / (ZONES * racksPerZone()) % SIZES;
    }

    /** Returns the capacity of all chunks. */
    public long totalBytes() {
        long sum = 0;
        for (int i = 0; i < chunks; i++) {
            sum += capacityBytes(i);
        }
        return sum;
    }

    /** Returns engine table sizes that fit this fleet and a few extent managers that use every chunk. */
    public Limits limits() {
        // Registering a node requires spare rows for a zone, a rack and a brick, even if it does not use them.
        final int domains = ZONES * (1 + racksPerZone()) + DOMAINS_PER_NODE;
        return new Limits(chunks, domains, 16, chunks, 16, 4 * chunks, 4 * chunks, 8 * chunks);
    }

    /**
     * Returns {@link #limits()} enlarged for additional extent managers that each report thick and thin usage on every
     * chunk.
     */
    public Limits limits(final int extentManagers) {
        final Limits few = limits();
        final int rows = 2 * chunks;
        return new Limits(
                few.nodes(),
                few.domains(),
                few.pools(),
                few.chunks(),
                few.extentManagers() + extentManagers,
                few.spaceRows() + extentManagers * rows,
                Math.max(few.stagedRows(), rows),
                few.reservationRows());
    }

    /**
     * Returns the engine table sizes of {@link #limits(int)}, enlarged so that {@code extentManagers} extent managers
     * can all reserve space on every chunk and report concurrently.
     */
    public Limits limitsOfActive(final int extentManagers) {
        final Limits usual = limits(extentManagers);
        return new Limits(
                usual.nodes(),
                usual.domains(),
                usual.pools(),
                usual.chunks(),
                usual.extentManagers(),
                usual.spaceRows(),
                usual.stagedRows() + extentManagers * chunks,
                usual.reservationRows() + 2 * extentManagers * chunks);
    }
}
