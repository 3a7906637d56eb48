package io.stowage.bench.placement.own;

/**
 * The shape of a reservation request.
 *
 * @param name the row's name in the report.
 * @param replicas the number of replicas, or 0 for erasure coding.
 * @param data the number of data shards, or 0 for replicas.
 * @param parity the number of parity shards.
 * @param segmentBytes the nominal segment size, or 0 to derive it from the extent size and coding.
 */
public record RequestShape(String name, int replicas, int data, int parity, long segmentBytes, int extentsPerRequest) {
    /** The name in reports for requests of 64 extents with three replicas. */
    public static final String BATCHED = "stowage";

    /** The name in reports for requests of one extent with three replicas. */
    public static final String SINGLE = "stowage-single";

    /** The name in reports for choosing the chunks of three replicas, without a request or reservation. */
    public static final String CHOICE = "stowage-choice";

    /** The name in reports for requests of 64 extents with 8+3 erasure coding. */
    public static final String CODED = "stowage-ec-8-3";

    private static final int BATCH = 64;
    private static final int REPLICAS = 3;
    private static final int DATA = 8;
    private static final int PARITY = 3;
    private static final long EXTENT_BYTES = 256L << 20;

    /** Returns the request shape with one of the names above, and throws for any other name. */
    public static RequestShape named(final String name) {
        return switch (name) {
            case BATCHED -> replicas(name, REPLICAS, EXTENT_BYTES, BATCH);
            case SINGLE, CHOICE -> replicas(name, REPLICAS, EXTENT_BYTES, 1);
            case CODED -> coded(name, DATA, PARITY, EXTENT_BYTES / DATA, BATCH);
            default -> throw new IllegalArgumentException("unknown Stowage policy: " + name);
        };
    }

    static RequestShape replicas(
            final String name, final int replicas, final long segmentBytes, final int extentsPerRequest) {
        return new RequestShape(name, replicas, 0, 0, segmentBytes, extentsPerRequest);
    }

    static RequestShape coded(
            final String name, final int data, final int parity, final long segmentBytes, final int extentsPerRequest) {
        return new RequestShape(name, 0, data, parity, segmentBytes, extentsPerRequest);
    }

    /** Returns the number of segments per extent. */
    public int segments() {
        return replicas + data + parity;
    }
}
