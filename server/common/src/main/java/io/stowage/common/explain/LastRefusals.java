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
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.explain.Explanation;
import io.stowage.engine.state.Limits;
import io.stowage.server.history.HistoryObserver;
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
 * Finds the most recently refused space reservations. Replies are not stored, so it replays the journal from the latest
 * snapshot, and from the previous one if that finds none. NO_SLOT (too many concurrent copies) is ignored, because
 * every rebuild causes thousands.
 */
public final class LastRefusals {
    /**
     * The maximum number of refusals kept. Only the latest is kept for each combination of extent manager, request type
     * and result.
     */
    private static final int MAX_KEPT = 20;

    private static final long LIMIT_SECONDS = 45;

    private final Path directory;
    private final Limits limits;
    private final SequencedMap<List<Object>, Refusal> byKind = new LinkedHashMap<>();
    private final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
    private long sinceMs = Long.MAX_VALUE;

    /** The latest refusal of one kind, with the index of its first refused item and the number of such refusals. */
    private record Refusal(Reservation request, int item, ResultCode result, long count) {}

    private LastRefusals(final Path directory, final Limits limits) {
        this.directory = JournalDirectory.require(directory);
        this.limits = limits;
    }

    /**
     * Finds the most recently refused space reservations in a data directory's journal. It only reads, so the server
     * may be running.
     *
     * @throws ToolException if there is no journal, or the replay takes too long.
     */
    public static LastRefusals of(final Path directory, final Limits limits) {
        final LastRefusals refusals = new LastRefusals(directory, limits);
        final long start = refusals.search(Long.MAX_VALUE);
        if (refusals.byKind.isEmpty() && start > JournalDirectory.oldestState(directory)) {
            refusals.search(start);
        }
        return refusals;
    }

    /**
     * Collects the refusals between the last snapshot before {@code end} and {@code end}. Returns the position at which
     * the replay started.
     */
    private long search(final long end) {
        try (Engine engine = new SnapshotStore(directory)
                        .restoreForReplay(limits, 0, end - 1)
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

    /** Returns the refusals as JSON, newest first, with the start time of the searched period. */
    public Map<String, @Nullable Object> json() {
        return Json.with("since", sinceMs == Long.MAX_VALUE ? null : sinceMs)
                .with(
                        "refusals",
                        byKind.values().stream()
                                .map(each -> Json.object(
                                        "position", each.request().position(),
                                        "time", each.request().timestampMs(),
                                        "em",
                                                Integer.toUnsignedLong(
                                                        each.request().em()),
                                        "reposition", each.request().isReposition(),
                                        "result", each.result(),
                                        "count", each.count()))
                                .toList());
    }

    /**
     * Returns the refused item as {@code explain --json} prints it, without its extents; null if no collected refusal
     * has this position.
     */
    public @Nullable Object explain(final long position) {
        final Refusal refusal = byKind.values().stream()
                .filter(each -> each.request().position() == position)
                .findFirst()
                .orElse(null);
        if (refusal == null) {
            return null;
        }
        try (History.Moment moment = new History(directory, limits, HistoryObserver.NONE).at(position);
                Trial trial = new Trial(moment.engine(), limits, moment.entry())) {
            final Explanation explanation = moment.entry().explainBy(moment.engine(), 0);
            final List<Remedies.Remedy> remedies =
                    explanation.items().isEmpty() ? List.of() : Remedies.of(explanation, refusal.item(), trial);
            return new ExplanationJson(explanation, refusal.item(), remedies).brief();
        }
    }

    /** Records the result and index of the first refused item in a reservation reply, ignoring NO_SLOT. */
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
            // A replay has no event subscribers.
        }
    }
}
