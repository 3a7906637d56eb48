package io.stowage.sim.simulation;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReportSpaceEndDecoder;
import io.stowage.codecs.ReportSpaceEndEncoder;
import io.stowage.codecs.ReportSpaceRowsDecoder;
import io.stowage.codecs.ReportSpaceRowsEncoder;
import io.stowage.engine.state.Limits;
import org.agrona.concurrent.UnsafeBuffer;

/** Injects faults into the fragments of space reports: loss, duplication and corrupted values. */
final class ReportDamage {
    private static final int FIRST_ROW =
            MessageHeaderDecoder.ENCODED_LENGTH + ReportSpaceRowsDecoder.BLOCK_LENGTH + Integer.BYTES;
    private static final int NO_CHUNK = 60_000;

    private final World world;

    ReportDamage(final World world) {
        this.world = world;
    }

    /** Occasionally corrupts the frame in place, if it is a fragment of a space report. */
    void damage(final UnsafeBuffer frame) {
        final int templateId = new MessageHeaderDecoder().wrap(frame, 0).templateId();
        if (templateId == ReportSpaceEndDecoder.TEMPLATE_ID) {
            damageEnd(frame);
        } else if (templateId == ReportSpaceRowsDecoder.TEMPLATE_ID && frame.capacity() > FIRST_ROW) {
            damageRow(frame);
        }
    }

    /** Decides at random whether the frame is lost; false unless it is a report fragment. */
    boolean loses(final UnsafeBuffer frame) {
        return isFragment(frame) && world.drawAndCountFault("report fragment lost", 15);
    }

    /** Decides at random whether the frame is duplicated; false unless it is a report fragment. */
    boolean repeats(final UnsafeBuffer frame) {
        return isFragment(frame) && world.drawAndCountFault("report fragment repeated", 15);
    }

    private static boolean isFragment(final UnsafeBuffer frame) {
        final int templateId = new MessageHeaderDecoder().wrap(frame, 0).templateId();
        return templateId == ReportSpaceEndDecoder.TEMPLATE_ID || templateId == ReportSpaceRowsDecoder.TEMPLATE_ID;
    }

    private void damageEnd(final UnsafeBuffer frame) {
        final ReportSpaceEndEncoder end = new ReportSpaceEndEncoder().wrap(frame, MessageHeaderDecoder.ENCODED_LENGTH);
        if (world.drawAndCountFault("wrong checksum of a report", 15)) {
            end.checksum(world.between(1, 1L << 62));
        }
        if (world.drawAndCountFault("wrong row count of a report", 15)) {
            end.rowCount(world.below(100) + 10_000L);
        }
        if (world.drawAndCountFault("impossible width in a report", 15)) {
            end.widths(world.chance(500) ? 1 : 1L << world.between(Limits.MAX_SEGMENTS_PER_EXTENT + 1, Long.SIZE - 1));
        }
    }

    private void damageRow(final UnsafeBuffer frame) {
        if (world.drawAndCountFault("wrong bytes in a report", 10)) {
            final int at = FIRST_ROW + ReportSpaceRowsEncoder.RowsEncoder.bytesEncodingOffset();
            frame.putLong(at, Math.max(1, frame.getLong(at) + world.between(-4_096, 4_096) * 4_096 + 1));
        }
        if (world.drawAndCountFault("unknown chunk in a report", 5)) {
            frame.putInt(FIRST_ROW + ReportSpaceRowsEncoder.RowsEncoder.chunkEncodingOffset(), NO_CHUNK);
        }
    }
}
