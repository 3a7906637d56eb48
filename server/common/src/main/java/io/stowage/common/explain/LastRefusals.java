package io.stowage.common.explain;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.common.journal.JournalDirectory;
import io.stowage.common.text.Json;
import io.stowage.common.text.ToolException;
import io.stowage.engine.Engine;
import io.stowage.engine.Limits;
import io.stowage.engine.ReplySink;
import io.stowage.engine.explain.Explanation;
import io.stowage.server.journal.JournalReader;
import io.stowage.server.snapshot.SnapshotStore;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The reservations that were refused last. No reply is kept anywhere, so the journal is applied again from its newest snapshot, and from the
 * one before if that finds none. A copy that waits for a slot is no refusal: every rebuild has thousands.
 */
public final class LastRefusals {
    /** Kinds of refusals that are kept: one for each extent manager, purpose and result. */
    private static final int MAX_KEPT = 20;

    private static final long LIMIT_SECONDS = 45;

    private final Path directory;
    private final Limits limits;
    private final SequencedMap<List<Object>, Refusal> byKind = new LinkedHashMap<>();
    private final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
    private long sinceMs = Long.MAX_VALUE;

    /** The newest of its kind, the first item of it that was refused, and how many there were. */
    private record Refusal(Reservation request, int item, ResultCode result, long count) {}

    private LastRefusals(final Path directory, final Limits limits) {
        this.directory = JournalDirectory.require(directory);
        this.limits = limits;
    }

    /**
     * Only reads; the directory's server may run.
     *
     * @throws ToolException where there is no journal, or it takes too long.
     */
    public static LastRefusals of(final Path directory, final Limits limits) {
        final LastRefusals refusals = new LastRefusals(directory, limits);
        final long start = refusals.search(Long.MAX_VALUE);
        if (refusals.byKind.isEmpty() && start > JournalDirectory.oldestState(directory)) {
            refusals.search(start);
        }
        return refusals;
    }

    /** From the last snapshot before a position up to that; tells where it began. */
    private long search(final long end) {
        try (Engine engine = new SnapshotStore(directory)
                        .restore(limits, end - 1, Long.MAX_VALUE)
                        .engine();
                JournalReader reader = JournalReader.open(directory, engine.position())) {
            final long start = engine.position();
            final Outcome outcome = new Outcome();
            int delivered;
            do {
                if (System.nanoTime() - deadlineNs >= 0
                        || Thread.currentThread().isInterrupted()) {
                    throw new ToolException("replaying the journal since the last snapshot takes longer than "
                            + LIMIT_SECONDS + " s; use 'stowage explain', or lower snapshot.interval-bytes");
                }
                delivered = reader.poll((position, timestampMs, sessionId, flags, buffer, offset, length) -> {
                    sinceMs = Math.min(sinceMs, timestampMs);
                    final Reservation request = Reservation.of(position, timestampMs, buffer, offset, length);
                    outcome.result = ResultCode.OK;
                    engine.onEntry(
                            position,
                            timestampMs,
                            sessionId,
                            buffer,
                            offset,
                            length,
                            request == null ? ReplySink.NONE : outcome);
                    if (request != null && outcome.result != ResultCode.OK) {
                        keep(request, outcome);
                    }
                });
            } while (delivered > 0 && reader.position() < end);
            return start;
        }
    }

    private void keep(final Reservation request, final Outcome outcome) {
        final List<Object> kind = List.of(request.em(), request.isReposition(), outcome.result);
        final Refusal before = byKind.get(kind);
        byKind.putFirst(
                kind, new Refusal(request, outcome.item, outcome.result, before == null ? 1 : before.count() + 1));
        if (byKind.size() > MAX_KEPT) {
            byKind.pollLastEntry();
        }
    }

    /** The newest first, and the time from which the journal was looked at. */
    public Map<String, @Nullable Object> json() {
        return Json.object(
                "since",
                sinceMs == Long.MAX_VALUE ? null : sinceMs,
                "refusals",
                byKind.values().stream()
                        .map(each -> Json.object(
                                "position", each.request().position(),
                                "time", each.request().timestampMs(),
                                "em", Integer.toUnsignedLong(each.request().em()),
                                "reposition", each.request().isReposition(),
                                "result", each.result(),
                                "count", each.count()))
                        .toList());
    }

    /** What {@code explain --json} prints of the refused item, without its extents; null where none of these stands at that position. */
    public @Nullable Object explain(final long position) {
        final Refusal refusal = byKind.values().stream()
                .filter(each -> each.request().position() == position)
                .findFirst()
                .orElse(null);
        if (refusal == null) {
            return null;
        }
        try (History.Moment moment = new History(directory, limits).at(position);
                Trial trial = new Trial(moment.engine(), limits, moment.entry())) {
            final Explanation explanation = moment.entry().explainBy(moment.engine(), 0);
            final List<WaysOut.WayOut> ways =
                    explanation.items().isEmpty() ? List.of() : WaysOut.of(explanation, refusal.item(), trial);
            return new ExplanationJson(explanation, refusal.item(), ways).brief();
        }
    }

    /** Reads the first refusal out of a reply. */
    private static final class Outcome implements ReplySink {
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final ReserveForAllocationReplyDecoder allocation = new ReserveForAllocationReplyDecoder();
        private final ReserveForRepositionReplyDecoder reposition = new ReserveForRepositionReplyDecoder();
        private ResultCode result = ResultCode.OK;
        private int item;

        @Override
        public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
            final int template = header.wrap(buffer, offset).templateId();
            int count = 0;
            if (template == ReserveForAllocationReplyDecoder.TEMPLATE_ID) {
                for (final var each :
                        allocation.wrapAndApplyHeader(buffer, offset, header).items()) {
                    note(count++, each.result());
                    each.sbeSkip();
                }
            } else if (template == ReserveForRepositionReplyDecoder.TEMPLATE_ID) {
                for (final var each :
                        reposition.wrapAndApplyHeader(buffer, offset, header).items()) {
                    note(count++, each.result());
                    each.sbeSkip();
                }
            }
            if (count == 0) {
                note(
                        0,
                        new ReplyHeaderDecoder()
                                .wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH)
                                .result());
            }
        }

        private void note(final int index, final ResultCode ofItem) {
            if (result == ResultCode.OK && ofItem != ResultCode.NO_SLOT) {
                result = ofItem;
                item = index;
            }
        }

        @Override
        public void onEvent(
                final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
            // Nobody has subscribed to a replay.
        }
    }
}
