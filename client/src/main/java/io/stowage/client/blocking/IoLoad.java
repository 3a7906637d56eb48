package io.stowage.client.blocking;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChunksReplyDecoder;

/**
 * The I/O load of one chunk, or the sum of several. A chunk's load is not known while it is unresponsive, or if it does not measure it; such a chunk adds
 * nothing. Check {@link #isKnown()} before showing the figures.
 *
 * @param readIops            reads per second.
 * @param writeIops           writes per second.
 * @param readBytesPerSecond  read bandwidth.
 * @param writeBytesPerSecond write bandwidth.
 * @param chunks              the number of chunks.
 * @param unknownChunks       how many of them have no known load; the figures are a lower bound unless this is 0.
 */
public record IoLoad(
        long readIops,
        long writeIops,
        long readBytesPerSecond,
        long writeBytesPerSecond,
        int chunks,
        int unknownChunks) {
    /** The load of an empty set of chunks: all zeros. */
    public static final IoLoad NONE = new IoLoad(0, 0, 0, 0, 0, 0);

    private static final IoLoad UNKNOWN = new IoLoad(0, 0, 0, 0, 1, 1);

    /**
     * Reads the load of a chunk.
     *
     * @param row a row of a chunk listing.
     * @return its I/O rates, or a load that is marked as unknown if the row has no current figures.
     */
    public static IoLoad of(final ChunksReplyDecoder.RowsDecoder row) {
        return row.loadKnown() == BooleanType.TRUE
                ? new IoLoad(
                        row.readIops(),
                        row.writeIops(),
                        saturated(row.readBytesPerSecond()),
                        saturated(row.writeBytesPerSecond()),
                        1,
                        0)
                : UNKNOWN;
    }

    /** {@return true if the load of at least one chunk is known, or if there are no chunks} */
    public boolean isKnown() {
        return chunks == 0 || unknownChunks < chunks;
    }

    /**
     * Adds two loads.
     *
     * @param other the load of other chunks.
     * @return the sum.
     */
    public IoLoad plus(final IoLoad other) {
        return new IoLoad(
                readIops + other.readIops,
                writeIops + other.writeIops,
                saturated(readBytesPerSecond + other.readBytesPerSecond),
                saturated(writeBytesPerSecond + other.writeBytesPerSecond),
                chunks + other.chunks,
                unknownChunks + other.unknownChunks);
    }

    private static long saturated(final long unsigned) {
        return unsigned < 0 ? Long.MAX_VALUE : unsigned;
    }
}
