package io.stowage.engine.state;

import java.util.function.IntBinaryOperator;

/**
 * The capacities of the engine's tables. They determine the memory mapped at startup. A command that would exceed
 * one is refused with {@code BUSY / LIMIT_REACHED} and the limit.
 *
 * @param domains the total of zones, racks and bricks.
 * @param spaceRows the rows of all applied reports: one per extent manager, chunk and space class in use.
 * @param stagedRows the rows of all reports being received at the same time.
 * @param reservationRows the rows of open reservations: one per extent manager, space version, chunk and space class.
 */
public record Limits(
        int nodes,
        int domains,
        int pools,
        int chunks,
        int extentManagers,
        int spaceRows,
        int stagedRows,
        int reservationRows) {
    /** Upper bound for the configured number of chunks. */
    public static final int MAX_CHUNKS = 1 << 17;

    /** Upper bound for the configured number of extent managers. */
    public static final int MAX_EXTENT_MANAGERS = 1 << 10;

    /**
     * Maximum number of space versions (values of its report counter) under which one extent manager may have open
     * reservations.
     */
    public static final int VERSIONS_IN_FLIGHT = 8;

    /** Maximum width of an extent: its replicas, or its k+m shards. */
    public static final int MAX_SEGMENTS_PER_EXTENT = 32;

    /** Maximum number of segments that placement tracks for one extent: the existing ones plus the requested ones. */
    public static final int MAX_PLACED = 2 * MAX_SEGMENTS_PER_EXTENT;

    public static final int MAX_ITEMS_PER_REQUEST = 4_096;

    /**
     * Maximum number of segments, or of sources to rank, over all items of a request. It is the capacity of a repeating
     * group in the reply.
     */
    public static final int MAX_SEGMENTS_PER_REQUEST = 65_534;

    /** Maximum number of members in a cluster. */
    public static final int MAX_MEMBERS = 16;

    /** Maximum capacity of one tier of a chunk, and maximum bytes in one report row. */
    public static final long MAX_BYTES = 1L << 48;

    /** Checks that each limit is within its range. */
    public Limits {
        require("nodes", nodes, MAX_CHUNKS);
        require("domains", domains, 1 << 20);
        require("pools", pools, 1 << 10);
        require("chunks", chunks, MAX_CHUNKS);
        require("extent-managers", extentManagers, MAX_EXTENT_MANAGERS);
        require("space-rows", spaceRows, 20_000_000);
        require("staged-rows", stagedRows, 20_000_000);
        require("reservation-rows", reservationRows, 20_000_000);
    }

    /**
     * Returns limits for a mid-sized cluster: 16,384 chunks, 128 extent managers and a million space rows. They need
     * about 180 MiB.
     */
    public static Limits defaults() {
        return new Limits(16_384, 16_384, 64, 16_384, 128, 1 << 20, 1 << 18, 1 << 18);
    }

    /** Returns limits for tests and scenarios: 1,024 chunks and 32 extent managers. They need a few MiB. */
    public static Limits small() {
        return new Limits(1_024, 1_024, 16, 1_024, 32, 1 << 15, 1 << 14, 1 << 15);
    }

    /** Returns a copy with a different maximum number of extent managers. */
    public Limits withExtentManagers(final int count) {
        return new Limits(nodes, domains, pools, chunks, count, spaceRows, stagedRows, reservationRows);
    }

    /** Returns the lower value of each limit. */
    public Limits min(final Limits other) {
        return combine(other, Math::min);
    }

    /** Returns the higher value of each limit. */
    public Limits max(final Limits other) {
        return combine(other, Math::max);
    }

    private Limits combine(final Limits other, final IntBinaryOperator pick) {
        return new Limits(
                pick.applyAsInt(nodes, other.nodes),
                pick.applyAsInt(domains, other.domains),
                pick.applyAsInt(pools, other.pools),
                pick.applyAsInt(chunks, other.chunks),
                pick.applyAsInt(extentManagers, other.extentManagers),
                pick.applyAsInt(spaceRows, other.spaceRows),
                pick.applyAsInt(stagedRows, other.stagedRows),
                pick.applyAsInt(reservationRows, other.reservationRows));
    }

    private static void require(final String name, final int value, final int maximum) {
        if (value < 1 || value > maximum) {
            throw new IllegalArgumentException(
                    "limits." + name + " must be between 1 and " + maximum + ", not " + value);
        }
    }
}
