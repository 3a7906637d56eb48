package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.space.DeltaQueue.Change;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.SpaceDeltaEncoder;
import io.stowage.codecs.wire.SegmentRowsWriter;
import io.stowage.codecs.wire.SpaceRowsWriter;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * Encodes the oldest entries of a {@link DeltaQueue} as one message: {@code RemoveExtents} if all are removals,
 * {@code UpdateProvision} if all are thick-to-thin conversions, and {@code SpaceDelta} otherwise. An entry is never
 * split across messages, so no message increases a chunk's total bytes. Reusable.
 */
final class DeltaMessage {
    /**
     * The row length of {@code SpaceDelta}. It has the longest rows and the most overhead of the three messages, so a
     * row limit based on it is safe for all.
     */
    private static final int ROW_LENGTH = SpaceDeltaEncoder.RowsEncoder.sbeBlockLength();

    private static final int OVERHEAD = MessageHeaderEncoder.ENCODED_LENGTH
            + SpaceDeltaEncoder.BLOCK_LENGTH
            + SpaceDeltaEncoder.RowsEncoder.sbeHeaderSize();

    /** The minimum row limit, because a thick-to-thin conversion needs two rows. */
    private static final int MIN_ROWS = 2;

    /** The bit of a {@link SpaceClass} number that is set for THIN. */
    private static final int THIN_BIT = 2;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(512);
    private final SpaceRowsWriter delta = new SpaceRowsWriter();
    private final SegmentRowsWriter segmentRows = new SegmentRowsWriter();
    private int entries;
    private int rowCount;
    private boolean onlyRemoved;
    private boolean onlyMadeThin;

    /** Returns the number of queue entries in the last encoded message. */
    int entries() {
        return entries;
    }

    DirectBuffer buffer() {
        return buffer;
    }

    /**
     * Returns the maximum number of rows in a message: the smaller of what fits in {@code maxFrameLength} bytes and
     * {@code maxRowsPerMessage}, but at least 2.
     */
    static int rowLimit(final int maxFrameLength, final int maxRowsPerMessage) {
        return Math.max(MIN_ROWS, Math.min((maxFrameLength - OVERHEAD) / ROW_LENGTH, maxRowsPerMessage));
    }

    /**
     * Encodes the oldest entries of the queue that fit in {@code rowLimit} rows, without removing them, and returns the
     * frame length in bytes.
     *
     * @param version the space version of the report that these changes correct.
     */
    int encode(
            final CommandIdentity identity,
            final long correlationId,
            final long version,
            final DeltaQueue queue,
            final int rowLimit) {
        choose(queue, rowLimit);
        return onlyRemoved || onlyMadeThin
                ? encodeSegments(identity, correlationId, version, queue)
                : encodeDelta(identity, correlationId, version, queue);
    }

    private void choose(final DeltaQueue queue, final int rowLimit) {
        entries = 0;
        rowCount = 0;
        onlyRemoved = true;
        onlyMadeThin = true;
        while (entries < queue.size()) {
            final Change change = queue.change(entries);
            final int rows = change == Change.MADE_THIN ? 2 : 1;
            if (rowCount + rows > rowLimit) {
                return;
            }
            onlyRemoved &= change == Change.REMOVED;
            onlyMadeThin &= change == Change.MADE_THIN;
            rowCount += rows;
            entries++;
        }
    }

    private int encodeSegments(
            final CommandIdentity identity, final long correlationId, final long version, final DeltaQueue queue) {
        identity.writeTo(segmentRows.wrap(buffer, onlyRemoved, version), correlationId);
        for (int i = 0; i < entries; i++) {
            final long key = queue.key(i);
            segmentRows.row(SpaceRows.chunk(key), SpaceRows.spaceClass(key), queue.segments(i), queue.bytes(i));
        }
        return MessageHeaderEncoder.ENCODED_LENGTH + segmentRows.encodedLength();
    }

    private int encodeDelta(
            final CommandIdentity identity, final long correlationId, final long version, final DeltaQueue queue) {
        identity.writeTo(delta.wrap(buffer, true, version), correlationId);
        for (int i = 0; i < entries; i++) {
            final long key = queue.key(i);
            final int segments = queue.segments(i);
            final long bytes = queue.bytes(i);
            switch (queue.change(i)) {
                case REMOVED -> encodeRow(key, -segments, -bytes, 0, 0);
                case MADE_THIN -> {
                    encodeRow(key, -segments, -bytes, 0, 0);
                    encodeRow(key | THIN_BIT, segments, bytes, 0, 0);
                }
                case RX_DONE -> encodeRow(key, segments, bytes, -segments, -bytes);
                case RX_GONE -> encodeRow(key, 0, 0, -segments, -bytes);
            }
        }
        return MessageHeaderEncoder.ENCODED_LENGTH + delta.encodedLength();
    }

    private void encodeRow(
            final long key, final int segments, final long bytes, final int rxSegments, final long rxBytes) {
        delta.row(SpaceRows.chunk(key), SpaceRows.spaceClass(key), segments, bytes, rxSegments, rxBytes);
    }
}
