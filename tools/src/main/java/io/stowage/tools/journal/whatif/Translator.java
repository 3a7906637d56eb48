package io.stowage.tools.journal.whatif;

import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.FreeForAllocationDecoder;
import io.stowage.codecs.FreeForRepositionDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RemoveEmDecoder;
import io.stowage.codecs.RemoveExtentsDecoder;
import io.stowage.codecs.ReportSpaceBeginDecoder;
import io.stowage.codecs.ReportSpaceEndDecoder;
import io.stowage.codecs.ReportSpaceRowsDecoder;
import io.stowage.codecs.ReportSpreadDecoder;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SpaceDeltaDecoder;
import io.stowage.codecs.UpdateProvisionDecoder;
import io.stowage.common.journal.JournalEntry;
import io.stowage.engine.Engine;
import io.stowage.engine.command.CommandShape;
import io.stowage.tools.journal.whatif.Counterparts.SegmentLocation;
import io.stowage.tools.journal.whatif.Grants.Granted;
import io.stowage.tools.journal.whatif.Grants.Requested;
import io.stowage.tools.journal.whatif.SegmentPairs.Cell;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Translates recorded commands for the what-if run. Requests for space pass unchanged. Commands that describe existing
 * segments (reports, deltas, releases and keepalives) are rewritten to refer to the segments' counterparts. Until the
 * two engines first reply differently, commands keep their original form.
 */
final class Translator {
    private static final MessageHeaderDecoder HEADER = new MessageHeaderDecoder();
    private static final CommandHeaderDecoder SENDER = new CommandHeaderDecoder();

    private final Map<Integer, SegmentPairs> segmentPairs = new HashMap<>();
    private final Map<Integer, ReportRows> reports = new HashMap<>();
    private final ThinShares shares = new ThinShares();
    private final Frames frames = new Frames();
    private final boolean keepsExtra;
    private final long thinBlockBytes;
    private long skippedCount;

    /**
     * Creates a translator. With {@code keepsExtra}, segments that only the what-if run grants are kept to the end;
     * otherwise the next report drops them.
     */
    Translator(final boolean keepsExtra, final long thinBlockBytes) {
        this.keepsExtra = keepsExtra;
        this.thinBlockBytes = thinBlockBytes;
    }

    /** Returns the number of reports, deltas and releases that were skipped because the recorded run refused them. */
    long skippedCount() {
        return skippedCount;
    }

    /** Returns each extent manager's mapping from recorded segment locations to those of the what-if replay. */
    Iterable<SegmentPairs> segmentPairs() {
        return segmentPairs.values();
    }

    /**
     * Translates a journal entry into zero or more frames for the engine with changed settings, and updates the mapping
     * between both engines' segments.
     *
     * @param answers the original engine's responses to the entry.
     * @param haveDiverged whether the engines have responded differently yet; until then, the entry is returned
     *     unchanged.
     */
    List<DirectBuffer> translate(final JournalEntry entry, final EntryAnswers answers, final boolean haveDiverged) {
        final DirectBuffer frame = entry.frame();
        final boolean isWellFormed = CommandShape.check(frame, 0, frame.capacity()) == Reason.NONE;
        final int templateId = isWellFormed ? Engine.templateId(frame, 0, frame.capacity()) : -1;
        if (haveDiverged && templateId == ReportSpreadDecoder.TEMPLATE_ID && answers.result() == ResultCode.OK) {
            return List.of(Frames.outdatedSpreadReport(frame));
        }
        final boolean describesSegments = switch (templateId) {
            case FreeForAllocationDecoder.TEMPLATE_ID,
                    FreeForRepositionDecoder.TEMPLATE_ID,
                    ReportSpaceBeginDecoder.TEMPLATE_ID,
                    ReportSpaceRowsDecoder.TEMPLATE_ID,
                    ReportSpaceEndDecoder.TEMPLATE_ID,
                    SpaceDeltaDecoder.TEMPLATE_ID,
                    UpdateProvisionDecoder.TEMPLATE_ID,
                    RemoveExtentsDecoder.TEMPLATE_ID,
                    KeepAliveDecoder.TEMPLATE_ID,
                    RemoveEmDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
        if (!describesSegments) {
            return List.of(frame);
        }
        if (answers.result() != ResultCode.OK) {
            final boolean isForwarded = !haveDiverged
                    || templateId == KeepAliveDecoder.TEMPLATE_ID
                    || templateId == RemoveEmDecoder.TEMPLATE_ID;
            skippedCount += isForwarded ? 0 : 1;
            return isForwarded ? List.of(frame) : List.of();
        }
        final List<DirectBuffer> other = rewrite(frame, templateId);
        return haveDiverged ? other : List.of(frame);
    }

    private List<DirectBuffer> rewrite(final DirectBuffer frame, final int templateId) {
        final int em = sender(frame);
        return switch (templateId) {
            case FreeForAllocationDecoder.TEMPLATE_ID -> freeForAllocation(frame, em);
            case FreeForRepositionDecoder.TEMPLATE_ID -> freeForReposition(frame, em);
            case ReportSpaceBeginDecoder.TEMPLATE_ID -> {
                reports.put(em, new ReportRows());
                yield List.of(frame);
            }
            case ReportSpaceRowsDecoder.TEMPLATE_ID -> {
                reports.computeIfAbsent(em, key -> new ReportRows()).addReport(frame);
                // The whole report is sent with its end frame, once it is known to be accepted.
                yield List.of();
            }
            case ReportSpaceEndDecoder.TEMPLATE_ID -> {
                final long version = new ReportSpaceEndDecoder()
                        .wrapAndApplyHeader(frame, 0, HEADER)
                        .version();
                final ReportRows recorded = reports.remove(em);
                final ReportRows rows =
                        mapper(em).report(version, recorded == null ? new ReportRows() : recorded, keepsExtra);
                yield frames.report(frame, version, rows);
            }
            case SpaceDeltaDecoder.TEMPLATE_ID -> {
                final long version = new SpaceDeltaDecoder()
                        .wrapAndApplyHeader(frame, 0, HEADER)
                        .version();
                yield frames.delta(frame, version, mapper(em).change(ReportRows.ofDelta(frame)));
            }
            case UpdateProvisionDecoder.TEMPLATE_ID -> {
                final long version = new UpdateProvisionDecoder()
                        .wrapAndApplyHeader(frame, 0, HEADER)
                        .version();
                yield frames.delta(frame, version, mapper(em).change(ReportRows.ofProvisionChange(frame)));
            }
            case RemoveExtentsDecoder.TEMPLATE_ID -> {
                final long version = new RemoveExtentsDecoder()
                        .wrapAndApplyHeader(frame, 0, HEADER)
                        .version();
                yield frames.delta(frame, version, mapper(em).change(ReportRows.ofRemoval(frame)));
            }
            case KeepAliveDecoder.TEMPLATE_ID -> {
                final int chunk = (int) new KeepAliveDecoder()
                        .wrapAndApplyHeader(frame, 0, HEADER)
                        .chunk();
                yield List.of(frames.keepAlive(
                        frame,
                        thinBlockBytes,
                        (tier, priority, bytes) -> shares.measured(chunk, tier, priority, bytes)));
            }
            case RemoveEmDecoder.TEMPLATE_ID -> {
                final int removed = (int) new RemoveEmDecoder()
                        .wrapAndApplyHeader(frame, 0, HEADER)
                        .em();
                pairsOf(removed).clear();
                segmentPairs.remove(removed);
                reports.remove(removed);
                yield List.of(frame);
            }
            default -> throw new IllegalStateException("template " + templateId + " does not describe segments");
        };
    }

    private List<DirectBuffer> freeForAllocation(final DirectBuffer frame, final int em) {
        final FreeForAllocationDecoder free = new FreeForAllocationDecoder().wrapAndApplyHeader(frame, 0, HEADER);
        final long version = free.version();
        final long bytes = free.segmentBytes();
        final int spaceClass = free.tierRaw() << 2 | free.provisionRaw() << 1 | free.priorityRaw();
        final List<Integer> chunks = new ArrayList<>();
        for (final FreeForAllocationDecoder.ChunksDecoder each : free.chunks()) {
            chunks.add(pairsOf(em).freed(version, false, new Cell((int) each.chunk(), spaceClass), bytes));
        }
        return freed(frame, false, chunks);
    }

    private List<DirectBuffer> freeForReposition(final DirectBuffer frame, final int em) {
        final FreeForRepositionDecoder free = new FreeForRepositionDecoder().wrapAndApplyHeader(frame, 0, HEADER);
        final long version = free.version();
        final long bytes = free.segmentBytes();
        final int spaceClass = free.tierRaw() << 2 | free.provisionRaw() << 1 | free.priorityRaw();
        final List<Integer> chunks = new ArrayList<>();
        for (final FreeForRepositionDecoder.ChunksDecoder each : free.chunks()) {
            final int chunk = (int) each.chunk();
            pairsOf(em).cancelDeparture(chunk, spaceClass);
            chunks.add(pairsOf(em).freed(version, true, new Cell(chunk, spaceClass), bytes));
        }
        return freed(frame, true, chunks);
    }

    private List<DirectBuffer> freed(final DirectBuffer frame, final boolean isRx, final List<Integer> chunks) {
        chunks.removeIf(chunk -> chunk == Counterparts.NOWHERE);
        return chunks.isEmpty() ? List.of() : List.of(frames.free(frame, isRx, chunks));
    }

    /**
     * Pairs, in order, the segments that the recorded history and the what-if replay granted for one reservation
     * request.
     */
    void pair(
            final DirectBuffer frame,
            final List<Requested> requested,
            final List<Granted> granted,
            final List<Granted> otherGranted) {
        final SegmentPairs pairs = pairsOf(sender(frame));
        if (Engine.templateId(frame, 0, frame.capacity()) == ReserveForAllocationDecoder.TEMPLATE_ID) {
            final long version = new ReserveForAllocationDecoder()
                    .wrapAndApplyHeader(frame, 0, HEADER)
                    .version();
            for (int i = 0; i < requested.size(); i++) {
                pair(pairs, version, requested.get(i), granted.get(i), otherGranted.get(i));
            }
            return;
        }
        final long version = new ReserveForRepositionDecoder()
                .wrapAndApplyHeader(frame, 0, HEADER)
                .version();
        for (int i = 0; i < requested.size(); i++) {
            // Ignore a reposition that only the what-if run granted; the next report frees its reservation.
            if (!granted.get(i).chunks().isEmpty()) {
                final int spaceClass = requested.get(i).spaceClass();
                final int destination = granted.get(i).chunks().getFirst();
                final boolean isInBoth = !otherGranted.get(i).chunks().isEmpty();
                final int other = isInBoth ? otherGranted.get(i).chunks().getFirst() : Counterparts.NOWHERE;
                pairs.granted(
                        version,
                        true,
                        new Cell(destination, spaceClass),
                        new SegmentLocation(other, granted.get(i).bytes()));
                pairs.addDeparture(new Cell(requested.get(i).replace(), spaceClass), destination, isInBoth);
            }
        }
    }

    private static void pair(
            final SegmentPairs pairs,
            final long version,
            final Requested requested,
            final Granted recorded,
            final Granted other) {
        for (int i = 0; i < Math.max(recorded.chunks().size(), other.chunks().size()); i++) {
            final boolean isRecorded = i < recorded.chunks().size();
            final int chunk = isRecorded ? recorded.chunks().get(i) : Counterparts.NOWHERE;
            final int otherChunk = i < other.chunks().size() ? other.chunks().get(i) : Counterparts.NOWHERE;
            pairs.granted(
                    version,
                    false,
                    new Cell(chunk, requested.spaceClass()),
                    new SegmentLocation(otherChunk, isRecorded ? recorded.bytes() : other.bytes()));
        }
    }

    private ReportMapper mapper(final int em) {
        return new ReportMapper(pairsOf(em));
    }

    private SegmentPairs pairsOf(final int em) {
        return segmentPairs.computeIfAbsent(em, key -> new SegmentPairs(shares));
    }

    private static int sender(final DirectBuffer frame) {
        return (int) SENDER.wrap(frame, MessageHeaderDecoder.ENCODED_LENGTH).sender();
    }
}
