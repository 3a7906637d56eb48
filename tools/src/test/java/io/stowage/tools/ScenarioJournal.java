package io.stowage.tools;

import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RaiseLevelEncoder;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.scenario.EngineTarget;
import io.stowage.scenario.ScenarioRunner;
import io.stowage.scenario.log.LogEntry;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalAppender;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import tools.jackson.databind.JsonNode;

/** A test journal written from a scenario, so that its positions, timestamps and placements are deterministic. */
final class ScenarioJournal {
    private final List<LogEntry> entries;
    private final List<JsonNode> replies;

    private ScenarioJournal(final List<LogEntry> entries, final List<JsonNode> replies) {
        this.entries = entries;
        this.replies = replies;
    }

    /**
     * Runs a scenario and writes its log as a journal, one entry per batch. The journal does not raise the feature
     * level, so it is replayed with the rules of version 0.1.
     */
    static ScenarioJournal write(final Path directory, final String scenario) throws IOException {
        return write(directory, scenario, false);
    }

    /**
     * Runs a scenario and writes its log as a journal that first raises the feature level to the newest, as a current
     * server does.
     */
    static ScenarioJournal writeAtNewestLevel(final Path directory, final String scenario) throws IOException {
        return write(directory, scenario, true);
    }

    private static ScenarioJournal write(final Path directory, final String scenario, final boolean raisesLevel)
            throws IOException {
        final StringWriter out = new StringWriter();
        try (EngineTarget target = new EngineTarget(Limits.small(), true)) {
            if (raisesLevel) {
                final UnsafeBuffer frame = new UnsafeBuffer(new byte[64]);
                final RaiseLevelEncoder raise =
                        new RaiseLevelEncoder().wrapAndApplyHeader(frame, 0, new MessageHeaderEncoder());
                raise.release(0).level(FeatureLevel.NEWEST);
                new MessageHeaderEncoder()
                        .wrap(frame, 0)
                        .version(2)
                        .blockLength(RaiseLevelEncoder.limitsEncodingOffset());
                target.append(frame, MessageHeaderEncoder.ENCODED_LENGTH + RaiseLevelEncoder.limitsEncodingOffset());
            }
            new ScenarioRunner(target).run(new StringReader(scenario), new PrintWriter(out));
            final List<LogEntry> entries = List.copyOf(target.log().entries());
            append(directory, entries);
            final List<JsonNode> replies = new ArrayList<>();
            out.toString().lines().map(Cli::parse).forEach(replies::add);
            return new ScenarioJournal(entries, replies);
        }
    }

    private static void append(final Path directory, final List<LogEntry> entries) {
        final Journal.Context context = new Journal.Context()
                .directory(directory)
                .syncLevel(SyncLevel.PROCESS)
                .cycleBytes(4 << 20)
                .blockBytes(1 << 20)
                .maxBatchBytes(1 << 16)
                .reserveBytes(0)
                .minFreeBytes(0);
        try (Journal journal = Journal.open(context)) {
            final JournalAppender appender = journal.appender();
            for (final LogEntry entry : entries) {
                appender.beginBatch(entry.timestampMs());
                appender.append(
                        entry.sessionId(), 0, entry.frame(), 0, entry.frame().capacity());
                appender.commit();
            }
        }
    }

    /** Returns the log position of the last entry. */
    long lastPosition() {
        return entries.getLast().position();
    }

    /** Returns the log position of the entry that is {@code count} entries before the last. */
    long positionFromEnd(final int count) {
        return entries.get(entries.size() - 1 - count).position();
    }

    /** Returns the reply to the scenario's last line. */
    JsonNode lastReply() {
        return replies.getLast();
    }
}
