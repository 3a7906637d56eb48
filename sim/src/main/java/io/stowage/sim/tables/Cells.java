package io.stowage.sim.tables;

import io.stowage.client.keeper.SegmentRange;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.internal.daemon.Ranges;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * The content of the extents in a {@link ReplicaSimulation}. A write fills whole cells with its <i>stamp</i>, a number
 * that sorts by process and then by call. A cell that was never written has the stamp 0.
 */
final class Cells {
    static final int COUNT = 16;

    /** Two cells make one block of a copy. */
    static final int BYTES = 2 << 10;

    static final int EXTENT_BYTES = COUNT * BYTES;

    /** What a cell reads as if it mixes several stamps. */
    static final long GARBAGE = -1;

    private Cells() {}

    static long stamp(final int process, final int call) {
        return (long) process << Integer.SIZE | call;
    }

    static int processOf(final long stamp) {
        return (int) (stamp >> Integer.SIZE);
    }

    static String describe(final long stamp) {
        if (stamp <= 0) {
            return stamp == 0 ? "zeros" : "garbage";
        }
        return "call " + (int) stamp + " of process " + processOf(stamp);
    }

    /** Returns what a write of one or several ranges stores. */
    static List<SegmentRange> rangesOf(final SegmentRequest write) {
        try {
            return write.operation() == Operation.WRITE_RANGES
                    ? Ranges.decode(write.data())
                    : List.of(new SegmentRange(write.offset(), write.data()));
        } catch (final IOException malformed) {
            throw new UncheckedIOException(malformed);
        }
    }

    static byte[] filled(final long stamp, final int cells) {
        final ByteBuffer data = ByteBuffer.allocate(cells * BYTES);
        while (data.hasRemaining()) {
            data.putLong(stamp);
        }
        return data.array();
    }

    /** Returns the stamp of a cell. The array may omit cells of zeros at its end. */
    static long stampAt(final byte[] data, final int cell) {
        final int from = cell * BYTES;
        final int to = from + BYTES;
        if (from >= data.length) {
            return 0;
        }
        return to <= data.length && Arrays.equals(data, from, to - Long.BYTES, data, from + Long.BYTES, to)
                ? ByteBuffer.wrap(data).getLong(from)
                : GARBAGE;
    }
}
