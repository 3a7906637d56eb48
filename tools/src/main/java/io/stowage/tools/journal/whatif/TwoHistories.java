package io.stowage.tools.journal.whatif;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MoveNodeDecoder;
import io.stowage.codecs.PoolReplyDecoder;
import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.RegisterChunkReplyDecoder;
import io.stowage.codecs.RegisterNodeDecoder;
import io.stowage.codecs.RegisterNodeReplyDecoder;
import io.stowage.codecs.RemoveNodeDecoder;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.common.journal.CommandSchema;
import io.stowage.common.journal.JournalEntry;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.Setting;
import io.stowage.tools.journal.source.StateListing;
import io.stowage.tools.journal.whatif.EntryAnswers.Answer;
import io.stowage.tools.journal.whatif.Grants.Granted;
import io.stowage.tools.journal.whatif.Grants.Requested;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Applies one log to two engines, the recorded run and a what-if run with another configuration, and collects
 * statistics on both.
 */
final class TwoHistories {
    private static final long OPERATOR_SESSION_ID = 0;

    private final Engine engine;
    private final Engine other;
    private final ChangeSchedule changes;
    private final CommandSchema schema;
    private final StateListing listing;
    private final ChunkDomains domains;
    private final EntryAnswers answers = new EntryAnswers();
    private final EntryAnswers otherAnswers = new EntryAnswers();
    private final Tally tally = new Tally();
    private final Tally otherTally = new Tally();
    private final List<Sample> samples = new ArrayList<>();
    private final Translator translator;
    private long entries;
    private long skippedSettings;
    private @Nullable Divergence divergence;

    /** Starts from two engines in the same state. The caller remains responsible for closing them. */
    TwoHistories(
            final Engine engine,
            final Engine other,
            final WhatIfSettings changes,
            final boolean keepsExtra,
            final CommandSchema schema) {
        this.engine = engine;
        this.other = other;
        this.changes = new ChangeSchedule(changes.settings(), other);
        this.schema = schema;
        listing = new StateListing(schema);
        domains = new ChunkDomains(listing);
        translator = new Translator(keepsExtra, thinBlockBytes());
    }

    /**
     * The first entry to which the engines responded differently.
     *
     * @param number its index since the start of the comparison, from 1.
     * @param was the replies and events of the recorded run.
     * @param whatIf those of the what-if run.
     */
    record Divergence(JournalEntry entry, long number, List<Answer> was, List<Answer> whatIf) {}

    /**
     * The fill of both runs at one log position and time.
     *
     * @param was the recorded run's fill, by tier.
     * @param whatIf the what-if run's fill, by tier.
     */
    record Sample(long position, long timestampMs, Map<String, Fill> was, Map<String, Fill> whatIf) {}

    private long thinBlockBytes() {
        final Map<String, String> row =
                listing.rows(engine, StateListing.Kind.SETTING).getOrDefault("THIN_BLOCK_BYTES", Map.of());
        return Long.parseLong(row.getOrDefault("value", Long.toString(Setting.THIN_BLOCK_BYTES.defaultValue())));
    }

    /**
     * Applies the next log entry to the original engine and, translated, to the engine with changed settings, then
     * compares and counts their responses. The latter skips an entry that sets one of the changed settings.
     */
    void apply(final JournalEntry entry) {
        applyChanges();
        entries++;
        answers.clear();
        otherAnswers.clear();
        entry.applyTo(engine, answers);
        if (changes.isUndoneBy(entry.frame())) {
            skippedSettings++;
            return;
        }
        applyToOther(entry, translator.translate(entry, answers, divergence != null));
        changes.onApplied(entry.frame());
        if (divergence == null && !answers.isSameAs(otherAnswers)) {
            divergence = new Divergence(entry, entries, answers.all(), otherAnswers.all());
        }
        tally(entry);
    }

    /** Ends the comparison. Throws if a changed setting could not be applied at any point. */
    void finish() {
        applyChanges();
        changes.requireAllMade();
    }

    /**
     * Applies each changed setting to the what-if engine as soon as that accepts it. The commands use the unused
     * positions between two log entries.
     */
    private void applyChanges() {
        final long position = engine.position();
        final List<DirectBuffer> commands = changes.takeDue();
        for (int i = 0; i < commands.size(); i++) {
            final DirectBuffer frame = commands.get(i);
            other.onEntry(
                    position + 1 + i,
                    engine.timestampMs(),
                    OPERATOR_SESSION_ID,
                    frame,
                    0,
                    frame.capacity(),
                    ReplySink.NONE);
        }
    }

    /**
     * Applies translated frames to the what-if engine. The last one gets the entry's log position, so that positions
     * quoted in later keepalives mean the same in both engines. The others get the positions just before it.
     */
    private void applyToOther(final JournalEntry entry, final List<DirectBuffer> frames) {
        for (int i = 0; i < frames.size(); i++) {
            final DirectBuffer frame = frames.get(i);
            other.onEntry(
                    entry.position() - (frames.size() - 1 - i),
                    entry.timestampMs(),
                    entry.sessionId(),
                    frame,
                    0,
                    frame.capacity(),
                    otherAnswers);
        }
    }

    private void tally(final JournalEntry entry) {
        final DirectBuffer frame = entry.frame();
        switch (Engine.templateId(frame, 0, frame.capacity())) {
            case ReserveForAllocationDecoder.TEMPLATE_ID, ReserveForRepositionDecoder.TEMPLATE_ID -> reservation(frame);
            case RegisterNodeDecoder.TEMPLATE_ID,
                    RegisterChunkDecoder.TEMPLATE_ID,
                    MoveNodeDecoder.TEMPLATE_ID,
                    RemoveNodeDecoder.TEMPLATE_ID -> {
                domains.invalidate();
                refusals(frame);
            }
            default -> refusals(frame);
        }
        requireSameIds(entry);
    }

    private void reservation(final DirectBuffer frame) {
        if (answers.result() == ResultCode.MALFORMED) {
            return;
        }
        domains.refresh(engine);
        final List<Requested> requested = Grants.requested(frame);
        final List<Granted> granted = Grants.granted(answers, requested.size());
        final List<Granted> otherGranted = Grants.granted(otherAnswers, requested.size());
        tally.reservation(frame, requested, granted, domains);
        otherTally.reservation(frame, requested, otherGranted, domains);
        translator.pair(frame, requested, granted, otherGranted);
    }

    private void refusals(final DirectBuffer frame) {
        final String name = schema.name(frame, 0, frame.capacity());
        if (answers.result() != ResultCode.OK) {
            tally.refused(name, answers.result());
        }
        for (final DirectBuffer reply : otherAnswers.replies()) {
            if (otherAnswers.result(reply) != ResultCode.OK) {
                otherTally.refused(name, otherAnswers.result(reply));
            }
        }
    }

    /**
     * Throws if the engines assigned different IDs to a new node, chunk or pool. Later entries refer to these IDs, so
     * the runs could no longer be compared.
     */
    private void requireSameIds(final JournalEntry entry) {
        if (answers.replies().isEmpty() || otherAnswers.replies().isEmpty()) {
            return;
        }
        final long id = id(answers);
        final long otherId = id(otherAnswers);
        if (id != otherId && id != 0 && otherId != 0) {
            throw new ToolException("the two histories cannot be compared beyond position "
                    + Text.count(entry.position()) + ": what was registered there got id " + id + " in one and "
                    + otherId + " in the other; compare up to there with --to " + (entry.position() - 1));
        }
    }

    private static long id(final EntryAnswers answers) {
        final DirectBuffer reply = answers.replies().getFirst();
        if (answers.result(reply) != ResultCode.OK) {
            return 0;
        }
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        return switch (Engine.templateId(reply, 0, reply.capacity())) {
            case RegisterChunkReplyDecoder.TEMPLATE_ID ->
                new RegisterChunkReplyDecoder()
                        .wrapAndApplyHeader(reply, 0, header)
                        .chunk();
            case RegisterNodeReplyDecoder.TEMPLATE_ID ->
                new RegisterNodeReplyDecoder()
                        .wrapAndApplyHeader(reply, 0, header)
                        .node();
            case PoolReplyDecoder.TEMPLATE_ID ->
                new PoolReplyDecoder().wrapAndApplyHeader(reply, 0, header).pool();
            default -> 0;
        };
    }

    /** Records the current fill of both engines. */
    void sample() {
        samples.add(
                new Sample(engine.position(), engine.timestampMs(), Fill.of(listing, engine), Fill.of(listing, other)));
    }

    List<Sample> samples() {
        return samples;
    }

    Engine engine() {
        return engine;
    }

    Engine other() {
        return other;
    }

    Tally tally() {
        return tally;
    }

    Tally otherTally() {
        return otherTally;
    }

    Translator translator() {
        return translator;
    }

    long entries() {
        return entries;
    }

    /** Returns the number of recorded changes to overridden settings, which the what-if run skipped. */
    long skippedSettings() {
        return skippedSettings;
    }

    /** Returns the first entry with different responses, or null if there is none. */
    @Nullable
    Divergence divergence() {
        return divergence;
    }
}
