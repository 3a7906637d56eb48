package io.stowage.codecs.wire;

import static java.util.Objects.requireNonNull;

import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.GroupSizeEncodingEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.ReportSpaceRowsEncoder;
import io.stowage.codecs.SpaceDeltaEncoder;
import io.stowage.codecs.SpaceDeltaEncoder.RowsEncoder;
import java.nio.ByteOrder;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes {@code ReportSpaceRows} and {@code SpaceDelta}. Their rows start with the same fields, which are signed in a
 * delta. Reusable; does not allocate. Not thread-safe.
 */
public final class SpaceRowsWriter {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SpaceDeltaEncoder encoder = new SpaceDeltaEncoder();
    private final SpaceDeltaEncoder block = new SpaceDeltaEncoder();
    private final GroupSizeEncodingEncoder dimensions = new GroupSizeEncodingEncoder();
    private @Nullable RowsEncoder rows;
    private int rowLength;
    private int rowOffset;

    /**
     * Starts a message without rows, at offset 0 of a buffer. {@code version} identifies the space report that the rows
     * belong to or, in a delta, correct.
     *
     * @param isDelta true for a delta, false for the rows of a full report.
     * @return the command header, for the caller to fill in.
     */
    public CommandHeaderEncoder wrap(final MutableDirectBuffer buffer, final boolean isDelta, final long version) {
        rows = Blank.message(encoder, buffer, messageHeader).rowsCount(RowsEncoder.countMaxValue());
        rowLength = isDelta ? RowsEncoder.sbeBlockLength() : ReportSpaceRowsEncoder.RowsEncoder.sbeBlockLength();
        if (!isDelta) {
            messageHeader.templateId(ReportSpaceRowsEncoder.TEMPLATE_ID);
            dimensions
                    .wrap(buffer, encoder.limit() - RowsEncoder.sbeHeaderSize())
                    .blockLength(rowLength);
        }
        return block.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH)
                .version(version)
                .header();
    }

    /**
     * Adds a row with the totals (in a delta, the changes) of stored segments and incoming copies (rx) for one chunk
     * and space class.
     *
     * @param spaceClass the {@link SpaceClasses} number.
     * @return the row's contribution to the checksum of a report.
     */
    public long row(
            final int chunk,
            final int spaceClass,
            final long segments,
            final long bytes,
            final long rxSegments,
            final long rxBytes) {
        final RowsEncoder row = requireNonNull(rows).next();
        encoder.limit(encoder.limit() - RowsEncoder.sbeBlockLength() + rowLength);
        rowOffset = Blank.entry(encoder, rowLength);
        row.bytes(bytes)
                .rxBytes(rxBytes)
                .chunk(chunk)
                .segments((int) segments)
                .rxSegments((int) rxSegments)
                .tier(SpaceClasses.tier(spaceClass))
                .provision(SpaceClasses.provision(spaceClass))
                .priority(SpaceClasses.priority(spaceClass));
        return ReportChecksum.ofRow(chunk, spaceClass, segments, bytes, rxSegments, rxBytes);
    }

    /**
     * Sets how many bytes of the last row are replicas on the node that uses their volume. Only for the rows of a
     * report.
     */
    public void localBytes(final long bytes) {
        if (rowLength == RowsEncoder.sbeBlockLength()) {
            throw new IllegalStateException("a delta has no local bytes");
        }
        encoder.buffer()
                .putLong(
                        rowOffset + ReportSpaceRowsEncoder.RowsEncoder.localBytesEncodingOffset(),
                        bytes,
                        ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Sets the number and size of the segments reserved for future extents in the last row, which must belong to a
     * report. The caller must add {@link ReportChecksum#ofPrefetched} to the checksum.
     */
    public void prefetched(final long segments, final long bytes) {
        if (rowLength == RowsEncoder.sbeBlockLength()) {
            throw new IllegalStateException("a delta has no prefetched segments");
        }
        final MutableDirectBuffer buffer = encoder.buffer();
        buffer.putLong(
                rowOffset + ReportSpaceRowsEncoder.RowsEncoder.prefetchedBytesEncodingOffset(),
                bytes,
                ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(
                rowOffset + ReportSpaceRowsEncoder.RowsEncoder.prefetchedSegmentsEncodingOffset(),
                (int) segments,
                ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the buffer offset of the last row, for callers that must write values that the setters do not accept. */
    public int rowOffset() {
        return rowOffset;
    }

    /** Completes the message, and returns its length in bytes without the SBE message header. */
    public int encodedLength() {
        requireNonNull(rows).resetCountToIndex();
        return encoder.encodedLength();
    }
}
