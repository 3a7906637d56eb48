package io.stowage.common.timeline;

import static io.stowage.common.timeline.EventKind.SERVER;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.codecs.ClusterStartDecoder;
import io.stowage.codecs.RaiseChunkIdsDecoder;
import io.stowage.codecs.RaiseLevelDecoder;
import io.stowage.codecs.SessionClosedDecoder;
import io.stowage.codecs.StartAfreshDecoder;
import io.stowage.codecs.wire.Templates;
import io.stowage.common.journal.AppliedCommand;
import io.stowage.common.text.Text;
import io.stowage.server.health.Level;
import io.stowage.server.history.JournalHistory;
import io.stowage.server.host.HostEntryFrames;
import java.util.Map;
import java.util.NavigableMap;

/** Reports the server itself: starts, pauses, elections, restores and upgrades. */
final class ServerEvents implements EventSource {
    private static final Topic CREATED = Topic.ofSentences(SERVER, Level.OK, "The cluster was created");
    private static final Topic RESTARTED = Topic.ofSentences(SERVER, Level.WARN, "The server restarted");
    private static final Topic PAUSED = Topic.ofSentences(SERVER, Level.WARN, "Nothing was logged for a while");
    private static final Topic CLOCK = Topic.ofSentences(SERVER, Level.WARN, "The server's clock was set back");
    private static final Topic ELECTED = Topic.ofSentences(SERVER, Level.WARN, "A leader was elected");
    private static final Topic UPGRADED = Topic.ofSentences(SERVER, Level.OK, "The feature level or limits changed");
    private static final Topic RESTORED = Topic.ofSentences(SERVER, Level.WARN, "The state was restored or reset");
    private static final Topic GAP = Topic.ofSentences(SERVER, Level.WARN, "The replay skipped to a snapshot");

    private final Summary summary;
    private final NavigableMap<Long, Long> termsByTimeMs;
    private long previousMs;
    private long previousPosition;
    private int level;

    /** Whether the entries since the cluster's creation are all part of the server's first start. */
    private boolean isFirstStart;

    ServerEvents(final Summary summary, final NavigableMap<Long, Long> termsByTimeMs) {
        this.summary = summary;
        this.termsByTimeMs = termsByTimeMs;
    }

    @Override
    public void onStart(final BlockingQueries state) {
        final ClusterStatus status = state.status();
        previousMs = status.timeMs();
        previousPosition = status.position();
        level = new ClusterQueries(state).rules().level();
        termsByTimeMs.headMap(previousMs, true).clear();
    }

    void onGap(final long position) {
        // The same position is only reloaded, because the limits changed there.
        if (position != previousPosition) {
            summary.add(
                    GAP,
                    "This directory has no journal for the entries from position " + Text.count(previousPosition)
                            + " to " + Text.count(position) + ". Their events are not known.");
        }
    }

    @Override
    public void afterEntry(final AppliedCommand command, final BlockingQueries state) {
        final boolean isOfServer = Templates.isHostEntry(command.templateId()) && command.isWellFormed();
        if (isOfServer && command.templateId() == ClusterStartDecoder.TEMPLATE_ID && previousPosition == 0) {
            onStart(state);
            isFirstStart = true;
            summary.add(CREATED, "The cluster was created.");
            return;
        }
        final long passedMs = command.timeMs() - previousMs;
        isFirstStart &= passedMs == 0;
        if (passedMs > JournalHistory.MAX_SILENCE_MS) {
            summary.add(
                    PAUSED,
                    "Nothing was logged for " + Text.duration(passedMs)
                            + ": the server was down or had no leader, or its clock jumped.");
        } else if (passedMs < -JournalHistory.MAX_SILENCE_MS) {
            summary.add(CLOCK, "The server's clock was set back by " + Text.duration(-passedMs) + '.');
        }
        addElections(command.timeMs());
        if (isOfServer) {
            addEntry(command, state);
        }
        previousMs = command.timeMs();
        previousPosition = command.position();
    }

    private void addElections(final long timeMs) {
        while (!termsByTimeMs.isEmpty() && termsByTimeMs.firstKey() <= timeMs) {
            final Map.Entry<Long, Long> term = termsByTimeMs.pollFirstEntry();
            summary.add(ELECTED, "After an election, this member entered leadership term " + term.getValue() + '.');
        }
    }

    private void addEntry(final AppliedCommand command, final BlockingQueries state) {
        switch (command.templateId()) {
            case SessionClosedDecoder.TEMPLATE_ID -> {
                if (!isFirstStart
                        && command.decode(new SessionClosedDecoder()).sessionId() == HostEntryFrames.ALL_SESSIONS) {
                    summary.add(RESTARTED, "The server restarted.");
                }
            }
            case RaiseLevelDecoder.TEMPLATE_ID -> {
                final int before = level;
                level = new ClusterQueries(state).rules().level();
                if (!isFirstStart) {
                    summary.add(
                            UPGRADED,
                            level == before
                                    ? "The table limits were set."
                                    : "The feature level rose from " + before + " to " + level + '.');
                }
            }
            case RaiseChunkIdsDecoder.TEMPLATE_ID ->
                summary.add(RESTORED, "The server started from a backup or copy, or after it may have lost commands.");
            case StartAfreshDecoder.TEMPLATE_ID ->
                summary.add(RESTORED, "The cluster started again with an empty state.");
            default -> {}
        }
    }
}
