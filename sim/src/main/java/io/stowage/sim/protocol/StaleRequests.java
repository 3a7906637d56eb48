package io.stowage.sim.protocol;

import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.ReportSpaceBeginEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.sim.simulation.World;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Builds requests with a version number that a space report has already superseded. Sessions keep their order, so no
 * correct client sends such a request, but the engine must not rely on that.
 */
final class StaleRequests {
    private static final int BUFFER_LENGTH = 256;

    private final Map<Integer, Long> reported = new TreeMap<>();
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();

    void onReported(final int em, final long version) {
        reported.put(em, version);
    }

    void onForgotten(final int em) {
        reported.remove(em);
    }

    /**
     * Returns whether the extent manager's last space report has a version above 1, so that a request with an outdated
     * version can be built.
     */
    boolean hasStaleVersion(final int em) {
        return reported.getOrDefault(em, 0L) > 1;
    }

    /**
     * Returns a reservation request that must be refused, because its version is one below that of the extent manager's
     * last space report.
     */
    byte[] reservation(final int em, final long incarnation) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BUFFER_LENGTH]);
        final ReserveForAllocationWriter writer = new ReserveForAllocationWriter();
        fillHeader(writer.wrap(buffer, reported.getOrDefault(em, 0L) - 1), em, incarnation);
        writer.item(0).extents(1).replicas((short) 1).purpose(Purpose.TEMPORARY);
        return frame(buffer, writer.encodedLength());
    }

    /** Returns a {@code ReportSpaceBegin} that repeats the version of the last report. */
    byte[] report(final int em, final long incarnation) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BUFFER_LENGTH]);
        final ReportSpaceBeginEncoder encoder = new ReportSpaceBeginEncoder();
        fillHeader(Blank.message(encoder, buffer, messageHeader).header(), em, incarnation);
        encoder.version(reported.getOrDefault(em, 0L));
        return frame(buffer, encoder.encodedLength());
    }

    private static void fillHeader(final CommandHeaderEncoder header, final int em, final long incarnation) {
        header.clusterHigh(World.CLUSTER_HIGH)
                .clusterLow(World.CLUSTER_LOW)
                .correlationId(0)
                .incarnation(incarnation)
                .sender(em)
                .role(Role.EXTENT_MANAGER);
    }

    private static byte[] frame(final UnsafeBuffer buffer, final int encodedLength) {
        final byte[] frame = new byte[MessageHeaderEncoder.ENCODED_LENGTH + encodedLength];
        buffer.getBytes(0, frame);
        return frame;
    }
}
