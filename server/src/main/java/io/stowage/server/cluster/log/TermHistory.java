package io.stowage.server.cluster.log;

import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.stowage.server.aeron.ArchiveCatalog;
import io.stowage.server.aeron.Recording;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * Completes the list of terms in a copied log. Aeron's copy lists only the snapshot's term and the last one. A leader
 * with that list could not inform a returning member where an earlier term ended, so that member would keep its
 * uncommitted entries.
 */
public final class TermHistory {
    private TermHistory() {}

    public static void complete(final LogFiles files) throws IOException {
        try (RecordingLog terms = new RecordingLog(files.cluster().toFile(), false)) {
            final RecordingLog.Entry last = terms.findLastTerm();
            final Recording log = last == null ? null : new ArchiveCatalog(files.archive()).recording(last.recordingId);
            if (last == null || log == null) {
                return;
            }
            final Map<Long, Long> bases = basePositions(log);
            terms.entries().forEach(entry -> bases.put(entry.leadershipTermId, entry.termBaseLogPosition));
            final long first = Collections.min(bases.keySet());
            long base = last.termBaseLogPosition;
            for (long term = last.leadershipTermId - 1; term >= first; term--) {
                // A term without a leader is empty.
                base = bases.getOrDefault(term, base);
                if (terms.isUnknown(term)) {
                    terms.appendTerm(last.recordingId, term, base, last.timestamp);
                }
            }
            terms.force(2);
        }
    }

    /** Returns the start position of each term, by term ID, from the log's new-leadership events. */
    private static Map<Long, Long> basePositions(final Recording log) throws IOException {
        final Map<Long, Long> bases = new HashMap<>();
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final NewLeadershipTermEventDecoder event = new NewLeadershipTermEventDecoder();
        log.scan(log.start(), Long.MAX_VALUE, (block, frame) -> {
            final int message = frame + DataHeaderFlyweight.HEADER_LENGTH;
            if (!FrameDescriptor.isPaddingFrame(block, frame)
                    && FrameDescriptor.frameFlags(block, frame) == FrameDescriptor.UNFRAGMENTED
                    && header.wrap(block, message).templateId() == NewLeadershipTermEventDecoder.TEMPLATE_ID) {
                event.wrapAndApplyHeader(block, message, header);
                bases.put(event.leadershipTermId(), event.termBaseLogPosition());
            }
        });
        return bases;
    }
}
