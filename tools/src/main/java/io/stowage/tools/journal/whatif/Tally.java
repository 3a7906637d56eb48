package io.stowage.tools.journal.whatif;

import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.Engine;
import io.stowage.tools.journal.whatif.Grants.Granted;
import io.stowage.tools.journal.whatif.Grants.Requested;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.DirectBuffer;

/** Counts what one run, recorded or what-if, granted and refused. */
final class Tally {
    private final Map<ResultCode, Long> allocations = new TreeMap<>();
    private final Map<ResultCode, Long> repositions = new TreeMap<>();
    private final Map<String, Long> refusals = new TreeMap<>();
    private final Map<ChunkDomains.Level, Long> shared = new TreeMap<>();
    private long segments;
    private long bytes;
    private long extents;

    /**
     * Counts the results of a reservation request's items. For an allocation, also counts the granted extents, segments
     * and bytes, and the extents with two segments in one failure domain.
     */
    void reservation(
            final DirectBuffer frame,
            final List<Requested> requested,
            final List<Granted> granted,
            final ChunkDomains domains) {
        final boolean isAllocation =
                Engine.templateId(frame, 0, frame.capacity()) == ReserveForAllocationDecoder.TEMPLATE_ID;
        for (int i = 0; i < requested.size(); i++) {
            final Granted item = granted.get(i);
            (isAllocation ? allocations : repositions).merge(item.result(), 1L, Long::sum);
            if (isAllocation) {
                segments += item.chunks().size();
                bytes += item.bytes() * item.chunks().size();
                spread(item.chunks(), requested.get(i).perExtent(), domains);
            }
        }
    }

    private void spread(final List<Integer> chunks, final int perExtent, final ChunkDomains domains) {
        for (int first = 0; perExtent > 0 && first + perExtent <= chunks.size(); first += perExtent) {
            extents++;
            domains.shared(chunks.subList(first, first + perExtent))
                    .forEach(level -> shared.merge(level, 1L, Long::sum));
        }
    }

    /** Counts a refused command other than a reservation. */
    void refused(final String command, final ResultCode result) {
        refusals.merge(command + " " + result, 1L, Long::sum);
    }

    /** Returns the number of allocation items with each result. */
    Map<ResultCode, Long> allocations() {
        return allocations;
    }

    /** Returns the number of requested rebuilds and moves with each result. */
    Map<ResultCode, Long> repositions() {
        return repositions;
    }

    /** Returns the number of refused commands other than reservations, keyed by command name and result. */
    Map<String, Long> refusals() {
        return refusals;
    }

    /** Returns, for each level, the number of extents with at least two segments in one failure domain. */
    Map<ChunkDomains.Level, Long> shared() {
        return shared;
    }

    long extents() {
        return extents;
    }

    long segments() {
        return segments;
    }

    long bytes() {
        return bytes;
    }
}
