package io.stowage.tools.journal.whatif;

import io.stowage.codecs.FreeForAllocationDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.KeepAliveEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.ReportSpaceBeginEncoder;
import io.stowage.codecs.ReportSpaceEndEncoder;
import io.stowage.codecs.ReportSpreadEncoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.SpaceClasses;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.engine.command.Frame;
import io.stowage.tools.journal.whatif.Holdings.Cell;
import io.stowage.tools.journal.whatif.ReportRows.Row;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes commands of the first history anew for the other one: of the same sender, with the places where that one has it. */
final class Frames {
    private static final int ROWS_PER_FRAME = 4_096;
    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int SENDER_LENGTH = 40;

    private final ExpandableArrayBuffer scratch = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder decoded = new MessageHeaderDecoder();
    private final FreeWriter free = new FreeWriter();
    private final SpaceRowsWriter rowsOfSpace = new SpaceRowsWriter();

    /** A give-back of other chunks. */
    DirectBuffer free(final DirectBuffer original, final boolean isRx, final List<Integer> chunks) {
        decoded.wrap(original, 0);
        // The other message has the same fields.
        final FreeForAllocationDecoder from =
                new FreeForAllocationDecoder().wrap(original, HEADER_LENGTH, decoded.blockLength(), decoded.version());
        final int spaceClass = SpaceClasses.of(from.tier(), from.provision(), from.priority());
        free.wrap(scratch, isRx, from.version(), spaceClass, from.segmentBytes());
        chunks.forEach(free::chunk);
        return signed(original, free.encodedLength());
    }

    /** A whole report: its begin, its rows, its end. */
    List<DirectBuffer> report(final DirectBuffer original, final long version, final ReportRows rows) {
        final List<DirectBuffer> frames = new ArrayList<>();
        clear();
        frames.add(signed(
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
                checksum += write(each.getKey(), each.getValue());
            }
            frames.add(signed(original, rowsOfSpace.encodedLength()));
        }
        clear();
        frames.add(signed(
                original,
                Blank.message(new ReportSpaceEndEncoder(), scratch, header)
                        .version(version)
                        .checksum(checksum)
                        .rowCount(all.size())
                        .encodedLength()));
        return frames;
    }

    /** Changes of rows. */
    List<DirectBuffer> delta(final DirectBuffer original, final long version, final ReportRows rows) {
        final List<DirectBuffer> frames = new ArrayList<>();
        final List<Map.Entry<Cell, Row>> all = List.copyOf(rows.all().entrySet());
        for (int first = 0; first < all.size(); first += ROWS_PER_FRAME) {
            final List<Map.Entry<Cell, Row>> part = all.subList(first, Math.min(all.size(), first + ROWS_PER_FRAME));
            rowsOfSpace.wrap(scratch, true, version);
            part.forEach(each -> write(each.getKey(), each.getValue()));
            frames.add(signed(original, rowsOfSpace.encodedLength()));
        }
        return frames;
    }

    private long write(final Cell cell, final Row row) {
        return rowsOfSpace.row(
                cell.chunk(), cell.spaceClass(), row.segments(), row.bytes(), row.rxSegments(), row.rxBytes());
    }

    /** Turns what a chunk measured into what it would have measured. */
    interface Measurement {
        long of(int tier, int priority, long bytes);
    }

    /** A keepalive with other thin bytes, never more than the chunk has. Sizes are whole blocks, as a chunk's are. */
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

    /** The counts describe the placement of the first history, and its safety version may not exist in the other. The oldest version is accepted, and not relied on. */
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

    /** With cluster, sender and correlation of the original, which begin every command. */
    private UnsafeBuffer signed(final DirectBuffer original, final int encodedLength) {
        scratch.putBytes(HEADER_LENGTH, original, HEADER_LENGTH, SENDER_LENGTH);
        return copy(scratch, HEADER_LENGTH + encodedLength);
    }

    private static UnsafeBuffer copy(final DirectBuffer frame, final int length) {
        final byte[] bytes = new byte[length];
        frame.getBytes(0, bytes);
        return new UnsafeBuffer(bytes);
    }
}
