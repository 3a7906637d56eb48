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
 * Writes {@code ReportSpaceRows} and {@code SpaceDelta}: their rows begin with the same fields, of which those of a delta have a sign. Reusable; allocates
 * nothing. Not thread-safe.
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
     * Begins a message without rows, at offset 0 of a buffer.
     *
     * @param isDelta whether the rows are changes, not those of a report.
     * @return the header, to be filled by the sender.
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
     * Adds a row.
     *
     * @param spaceClass number of {@link SpaceClasses}.
     * @return what the row adds to the checksum of a report.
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

    /** Sets how many bytes of the last row are local replicas. Only for the rows of a report. */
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

    /** Sets the prefetched segments of the last row, which must be that of a report. They need {@link ReportChecksum#ofPrefetched}. */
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

    /** Where the last row begins in the buffer, for whoever must write there what no setter takes. */
    public int rowOffset() {
        return rowOffset;
    }

    /** Ends the message: length without the SBE header, bytes. */
    public int encodedLength() {
        requireNonNull(rows).resetCountToIndex();
        return encoder.encodedLength();
    }
}
