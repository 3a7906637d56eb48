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
import io.stowage.tools.journal.whatif.Bag.Spot;
import io.stowage.tools.journal.whatif.Grants.Asked;
import io.stowage.tools.journal.whatif.Grants.Granted;
import io.stowage.tools.journal.whatif.Holdings.Cell;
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

    private final Map<Integer, Holdings> held = new HashMap<>();
    private final Map<Integer, ReportRows> reports = new HashMap<>();
    private final ThinShares shares = new ThinShares();
    private final Frames frames = new Frames();
    private final boolean keepsExtra;
    private final long thinBlockBytes;
    private long leftOut;

    /**
     * Creates a translator. With {@code keepsExtra}, segments that only the what-if run grants are kept to the end;
     * otherwise the next report drops them.
     */
    Translator(final boolean keepsExtra, final long thinBlockBytes) {
        this.keepsExtra = keepsExtra;
        this.thinBlockBytes = thinBlockBytes;
    }

    /** Returns the number of reports, deltas and releases that were skipped because the recorded run refused them. */
    long leftOut() {
        return leftOut;
    }

    /** Returns the segment pairs of all extent managers. */
    Iterable<Holdings> held() {
        return held.values();
    }

    /** Returns the frames to apply to the what-if engine for an entry that the recorded engine has already answered. */
    List<DirectBuffer> translate(final JournalEntry entry, final EntryAnswers answers, final boolean haveParted) {
        final DirectBuffer frame = entry.frame();
        final boolean isWellFormed = CommandShape.check(frame, 0, frame.capacity()) == Reason.NONE;
        final int templateId = isWellFormed ? Engine.templateId(frame, 0, frame.capacity()) : -1;
        if (haveParted && templateId == ReportSpreadDecoder.TEMPLATE_ID && answers.result() == ResultCode.OK) {
            return List.of(Frames.outdatedSpreadReport(frame));
        }
        final boolean tells = switch (templateId) {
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
        if (!tells) {
            return List.of(frame);
        }
        if (answers.result() != ResultCode.OK) {
            final boolean isPut = !haveParted
                    || templateId == KeepAliveDecoder.TEMPLATE_ID
                    || templateId == RemoveEmDecoder.TEMPLATE_ID;
            leftOut += isPut ? 0 : 1;
            return isPut ? List.of(frame) : List.of();
        }
        final List<DirectBuffer> other = tell(frame, templateId);
        return haveParted ? other : List.of(frame);
    }

    private List<DirectBuffer> tell(final DirectBuffer frame, final int templateId) {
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
                final ReportRows told = reports.remove(em);
                final ReportRows rows = ledger(em).report(version, told == null ? new ReportRows() : told, keepsExtra);
                yield frames.report(frame, version, rows);
            }
            case SpaceDeltaDecoder.TEMPLATE_ID -> {
                final long version = new SpaceDeltaDecoder()
                        .wrapAndApplyHeader(frame, 0, HEADER)
                        .version();
                yield frames.delta(frame, version, ledger(em).change(ReportRows.ofDelta(frame)));
            }
            case UpdateProvisionDecoder.TEMPLATE_ID -> {
                final long version = new UpdateProvisionDecoder()
                        .wrapAndApplyHeader(frame, 0, HEADER)
                        .version();
                yield frames.delta(frame, version, ledger(em).change(ReportRows.ofProvisionChange(frame)));
            }
            case RemoveExtentsDecoder.TEMPLATE_ID -> {
                final long version = new RemoveExtentsDecoder()
                        .wrapAndApplyHeader(frame, 0, HEADER)
                        .version();
                yield frames.delta(frame, version, ledger(em).change(ReportRows.ofRemoval(frame)));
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
                holdings(removed).clear();
                held.remove(removed);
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
            chunks.add(holdings(em).freed(version, false, new Cell((int) each.chunk(), spaceClass), bytes));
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
            holdings(em).stays(chunk, spaceClass);
            chunks.add(holdings(em).freed(version, true, new Cell(chunk, spaceClass), bytes));
        }
        return freed(frame, true, chunks);
    }

    private List<DirectBuffer> freed(final DirectBuffer frame, final boolean isRx, final List<Integer> chunks) {
        chunks.removeIf(chunk -> chunk == Bag.NOWHERE);
        return chunks.isEmpty() ? List.of() : List.of(frames.free(frame, isRx, chunks));
    }

    /** Pairs the segments that the two runs granted for one reservation. */
    void couple(
            final DirectBuffer frame,
            final List<Asked> asked,
            final List<Granted> granted,
            final List<Granted> otherGranted) {
        final Holdings holdings = holdings(sender(frame));
        if (Engine.templateId(frame, 0, frame.capacity()) == ReserveForAllocationDecoder.TEMPLATE_ID) {
            final long version = new ReserveForAllocationDecoder()
                    .wrapAndApplyHeader(frame, 0, HEADER)
                    .version();
            for (int i = 0; i < asked.size(); i++) {
                couple(holdings, version, asked.get(i), granted.get(i), otherGranted.get(i));
            }
            return;
        }
        final long version = new ReserveForRepositionDecoder()
                .wrapAndApplyHeader(frame, 0, HEADER)
                .version();
        for (int i = 0; i < asked.size(); i++) {
            // Ignore a reposition that only the what-if run granted; the next report frees its reservation.
            if (!granted.get(i).chunks().isEmpty()) {
                final int spaceClass = asked.get(i).spaceClass();
                final int destination = granted.get(i).chunks().getFirst();
                final boolean isInBoth = !otherGranted.get(i).chunks().isEmpty();
                final int other = isInBoth ? otherGranted.get(i).chunks().getFirst() : Bag.NOWHERE;
                holdings.granted(
                        version,
                        true,
                        new Cell(destination, spaceClass),
                        new Spot(other, granted.get(i).bytes()));
                holdings.departs(new Cell(asked.get(i).replace(), spaceClass), destination, isInBoth);
            }
        }
    }

    private static void couple(
            final Holdings holdings, final long version, final Asked asked, final Granted mine, final Granted other) {
        for (int i = 0; i < Math.max(mine.chunks().size(), other.chunks().size()); i++) {
            final boolean isMine = i < mine.chunks().size();
            final int chunk = isMine ? mine.chunks().get(i) : Bag.NOWHERE;
            final int otherChunk = i < other.chunks().size() ? other.chunks().get(i) : Bag.NOWHERE;
            holdings.granted(
                    version,
                    false,
                    new Cell(chunk, asked.spaceClass()),
                    new Spot(otherChunk, isMine ? mine.bytes() : other.bytes()));
        }
    }

    private Ledger ledger(final int em) {
        return new Ledger(holdings(em));
    }

    private Holdings holdings(final int em) {
        return held.computeIfAbsent(em, key -> new Holdings(shares));
    }

    private static int sender(final DirectBuffer frame) {
        return (int) SENDER.wrap(frame, MessageHeaderDecoder.ENCODED_LENGTH).sender();
    }
}
