package io.stowage.tools.journal.whatif;

import io.stowage.codecs.FreeForAllocationDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.KeepAliveEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.ReportSpaceBeginEncoder;
import io.stowage.codecs.ReportSpaceEndEncoder;
import io.stowage.codecs.ReportSpaceRowsEncoder;
import io.stowage.codecs.ReportSpreadEncoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.SpaceClasses;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.common.text.ToolException;
import io.stowage.engine.command.Frame;
import io.stowage.tools.journal.whatif.ReportRows.Row;
import io.stowage.tools.journal.whatif.SegmentPairs.Cell;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Re-encodes recorded commands for a replay with changed settings (the what-if run), with the same sender but that
 * run's chunks and byte counts.
 */
final class Frames {
    private static final int ROWS_PER_FRAME = 4_096;
    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int SENDER_LENGTH = 40;

    private final ExpandableArrayBuffer scratch = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder decoded = new MessageHeaderDecoder();
    private final FreeWriter free = new FreeWriter();
    private final SpaceRowsWriter rowsOfSpace = new SpaceRowsWriter();

    /**
     * Returns a copy of a command that releases reserved space, with different chunks.
     *
     * @param isRx whether the space was reserved for a rebuild or move, instead of for new extents.
     */
    DirectBuffer free(final DirectBuffer original, final boolean isRx, final List<Integer> chunks) {
        decoded.wrap(original, 0);
        // FreeForReposition has the same fields, so one decoder reads both.
        final FreeForAllocationDecoder from =
                new FreeForAllocationDecoder().wrap(original, HEADER_LENGTH, decoded.blockLength(), decoded.version());
        final int spaceClass = SpaceClasses.of(from.tier(), from.provision(), from.priority());
        free.wrap(scratch, isRx, from.version(), spaceClass, from.segmentBytes());
        chunks.forEach(free::chunk);
        return withOriginalHeader(original, free.encodedLength());
    }

    /**
     * Encodes an extent manager's full usage report, with the sender of {@code original}: the begin frame, the row
     * frames and the end frame.
     *
     * @param version the space version, which determines the reservations that the report covers.
     */
    List<DirectBuffer> report(final DirectBuffer original, final long version, final ReportRows rows) {
        final List<DirectBuffer> frames = new ArrayList<>();
        clear();
        frames.add(withOriginalHeader(
                original,
                Blank.message(new ReportSpaceBeginEncoder(), scratch, header)
                        .version(version)
                        .encodedLength()));
        final List<Map.Entry<Cell, Row>> all = List.copyOf(rows.all().entrySet());
        long checksum = 0;
        for (int first = 0; first < all.size(); first += ROWS_PER_FRAME) {
            final List<Map.Entry<Cell, Row>> part = all.subList(first, Math.min(all.size(), first + ROWS_PER_FRAME));
            rowsOfSpace.wrap(scratch, false, version);
            for (final Map.Entry<Cell, Row> each : part) {
                checksum +=
                        write(each.getKey(), each.getValue(), 0, ReportSpaceRowsEncoder.RowsEncoder.segmentsMaxValue());
            }
            frames.add(withOriginalHeader(original, rowsOfSpace.encodedLength()));
        }
        clear();
        frames.add(withOriginalHeader(
                original,
                Blank.message(new ReportSpaceEndEncoder(), scratch, header)
                        .version(version)
                        .checksum(checksum)
                        .rowCount(all.size())
                        .encodedLength()));
        return frames;
    }

    /** Encodes signed changes of per-chunk usage as {@code SpaceDelta} frames, with the original command's sender. */
    List<DirectBuffer> delta(final DirectBuffer original, final long version, final ReportRows rows) {
        final List<DirectBuffer> frames = new ArrayList<>();
        final List<Map.Entry<Cell, Row>> all = List.copyOf(rows.all().entrySet());
        for (int first = 0; first < all.size(); first += ROWS_PER_FRAME) {
            final List<Map.Entry<Cell, Row>> part = all.subList(first, Math.min(all.size(), first + ROWS_PER_FRAME));
            rowsOfSpace.wrap(scratch, true, version);
            part.forEach(each -> write(each.getKey(), each.getValue(), Integer.MIN_VALUE, Integer.MAX_VALUE));
            frames.add(withOriginalHeader(original, rowsOfSpace.encodedLength()));
        }
        return frames;
    }

    private long write(final Cell cell, final Row row, final long minSegments, final long maxSegments) {
        if (Math.min(row.segments(), row.rxSegments()) < minSegments
                || Math.max(row.segments(), row.rxSegments()) > maxSegments) {
            throw new ToolException("the replay cannot continue: with these settings, the segment count of chunk "
                    + Integer.toUnsignedString(cell.chunk()) + " does not fit the 32 bits of a space report");
        }
        return rowsOfSpace.row(
                cell.chunk(), cell.spaceClass(), row.segments(), row.bytes(), row.rxSegments(), row.rxBytes());
    }

    /**
     * Converts the thin-provisioned usage that a chunk measured in the recorded history to its usage in a replay with
     * changed settings.
     */
    interface Measurement {
        long of(int tier, int priority, long bytes);
    }

    /**
     * Returns a copy of a keepalive whose thin-provisioned usage is converted by {@code measurement}, capped at the
     * tier's size and rounded down to whole thin blocks.
     */
    DirectBuffer keepAlive(final DirectBuffer original, final long thinBlockBytes, final Measurement measurement) {
        final UnsafeBuffer copy = copy(original, original.capacity());
        int at = HEADER_LENGTH + Frame.blockLength(original, 0) + KeepAliveEncoder.TiersEncoder.sbeHeaderSize();
        final KeepAliveDecoder keepAlive = new KeepAliveDecoder().wrapAndApplyHeader(original, 0, decoded);
        for (final KeepAliveDecoder.TiersDecoder tier : keepAlive.tiers()) {
            final int code = tier.tierRaw();
            final long normal =
                    Math.min(tier.total(), measurement.of(code, Priority.NORMAL.value(), tier.thinUsedNormal()));
            final long prioritized = Math.min(
                    tier.total() - normal,
                    measurement.of(code, Priority.PRIORITIZED.value(), tier.thinUsedPrioritized()));
            put(copy, at + KeepAliveEncoder.TiersEncoder.thinUsedNormalEncodingOffset(), normal, thinBlockBytes);
            put(
                    copy,
                    at + KeepAliveEncoder.TiersEncoder.thinUsedPrioritizedEncodingOffset(),
                    prioritized,
                    thinBlockBytes);
            at += tier.actingBlockLength();
        }
        return copy;
    }

    /**
     * Returns a copy of an extent manager's fault tolerance report with its version set to 1, so that the engine
     * accepts it but treats it as outdated. The report describes the recorded placement, not that of the what-if
     * replay.
     */
    static DirectBuffer outdatedSpreadReport(final DirectBuffer original) {
        final UnsafeBuffer copy = copy(original, original.capacity());
        new ReportSpreadEncoder().wrap(copy, HEADER_LENGTH).safetyVersion(1);
        return copy;
    }

    private static void put(final UnsafeBuffer frame, final int offset, final long bytes, final long block) {
        frame.putLong(offset, bytes / block * block, ByteOrder.LITTLE_ENDIAN);
    }

    private void clear() {
        scratch.setMemory(0, scratch.capacity(), (byte) 0);
    }

    /** Returns the encoded frame with the original's command header: cluster, sender and correlation ID. */
    private UnsafeBuffer withOriginalHeader(final DirectBuffer original, final int encodedLength) {
        scratch.putBytes(HEADER_LENGTH, original, HEADER_LENGTH, SENDER_LENGTH);
        return copy(scratch, HEADER_LENGTH + encodedLength);
    }

    private static UnsafeBuffer copy(final DirectBuffer frame, final int length) {
        final byte[] bytes = new byte[length];
        frame.getBytes(0, bytes);
        return new UnsafeBuffer(bytes);
    }
}
