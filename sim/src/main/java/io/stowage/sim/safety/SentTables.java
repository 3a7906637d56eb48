package io.stowage.sim.safety;

import io.stowage.client.internal.frame.FrameSink;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.ReportSpreadDecoder;
import io.stowage.engine.Engine;
import io.stowage.sim.simulation.FrameFields;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;

/**
 * Keeps copies of an extent manager's table as of the last heartbeat and the last spread report (which states how many
 * failures its extents survive) that the server accepted.
 */
final class SentTables {
    private final Map<ByteBuffer, Map<Long, ExtentRecord>> byFrame = new HashMap<>();
    private final Set<ByteBuffer> sentInDoubt = new HashSet<>();
    private boolean isReportExact = true;
    private Map<Long, ExtentRecord> atReport = Map.of();
    private Map<Long, ExtentRecord> atHeartbeat = Map.of();

    /**
     * Wraps {@code sink} to save a copy of {@code table} whenever a heartbeat or a report of survivable failures is
     * sent.
     *
     * @param mayBeInDoubt whether the outcome of a save may be unknown at that time, so that the report need not match
     *     the table exactly.
     */
    FrameSink record(
            final FrameSink sink, final SortedMap<Long, ExtentRecord> table, final BooleanSupplier mayBeInDoubt) {
        return new FrameSink() {
            @Override
            public long offer(final DirectBuffer buffer, final int offset, final int length) {
                final int templateId = Engine.templateId(buffer, offset, length);
                if (templateId == ReportSpreadDecoder.TEMPLATE_ID || templateId == EmHeartbeatDecoder.TEMPLATE_ID) {
                    final byte[] frame = new byte[length];
                    buffer.getBytes(offset, frame);
                    byFrame.put(ByteBuffer.wrap(frame), new TreeMap<>(table));
                    if (mayBeInDoubt.getAsBoolean()) {
                        sentInDoubt.add(ByteBuffer.wrap(frame));
                    }
                }
                return sink.offer(buffer, offset, length);
            }

            @Override
            public int maxFrameLength() {
                return sink.maxFrameLength();
            }
        };
    }

    void onAccepted(final byte[] frame) {
        if (FrameFields.templateId(frame) == ReportSpreadDecoder.TEMPLATE_ID) {
            atReport = byFrame.getOrDefault(ByteBuffer.wrap(frame), Map.of());
            isReportExact = !sentInDoubt.contains(ByteBuffer.wrap(frame));
        } else {
            atHeartbeat = byFrame.getOrDefault(ByteBuffer.wrap(frame), atHeartbeat);
        }
    }

    /**
     * Returns whether the last accepted report of survivable failures must exactly match the extent table as it was
     * when the report was sent. False if the {@code ExtentKeeper} may then have been unsure whether a save was stored,
     * because it reports the worse case.
     */
    boolean isReportExact() {
        return isReportExact;
    }

    Map<Long, ExtentRecord> atReport() {
        return atReport;
    }

    Map<Long, ExtentRecord> atHeartbeat() {
        return atHeartbeat;
    }
}
