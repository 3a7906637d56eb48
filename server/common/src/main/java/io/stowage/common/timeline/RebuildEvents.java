package io.stowage.common.timeline;

import static io.stowage.common.timeline.EventKind.REBUILD;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.CachingChannel;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.common.journal.AppliedCommand;
import io.stowage.common.text.Text;
import io.stowage.server.health.Level;
import io.stowage.server.health.MissingSegments;
import io.stowage.server.health.Observation;
import io.stowage.server.health.RebuildBlocker;

/** Reports when segments went missing, when their rebuild stalled and why, and when it ended. */
final class RebuildEvents implements EventSource {
    private static final long CHECK_INTERVAL_MS = 5_000;
    private static final long STALL_MS = 120_000;

    private static final Topic NEEDED = Topic.ofSentences(REBUILD, Level.WARN, "A rebuild was needed");
    private static final Topic STALLED = Topic.ofSentences(REBUILD, Level.ERROR, "A rebuild stalled");
    private static final Topic RESUMED = Topic.ofSentences(REBUILD, Level.OK, "A stalled rebuild made progress");
    private static final Topic ENDED = Topic.ofSentences(REBUILD, Level.OK, "A rebuild ended");
    private static final Topic UNREPORTED = Topic.counted(
            REBUILD, Level.WARN, "copy was granted to rebuild a segment", "copies were granted to rebuild segments");

    private enum Phase {
        IDLE,
        RUNNING,
        STALLED
    }

    private final Summary summary;
    private final Interval checks = new Interval(CHECK_INTERVAL_MS);
    private Phase phase = Phase.IDLE;
    private long missing;
    private long progressMs;

    /** 0 if the rebuild began before the replay. */
    private long beganMs;

    RebuildEvents(final Summary summary) {
        this.summary = summary;
    }

    @Override
    public void onStart(final BlockingQueries state) {
        missing = missingSegments(state);
        phase = missing == 0 ? Phase.IDLE : Phase.RUNNING;
        progressMs = state.status().timeMs();
        beganMs = 0;
    }

    @Override
    public void afterEntry(final AppliedCommand command, final BlockingQueries state) {
        // A short rebuild can begin and end between two checks.
        final boolean isFirstCopy = phase == Phase.IDLE && isRebuildRequest(command);
        if (checks.isDue(command.timeMs()) || isFirstCopy) {
            check(command.timeMs(), state);
        }
        // The server does not know that a segment is missing if its chunk is healthy, and no report has said so yet.
        if (isFirstCopy && phase == Phase.IDLE) {
            command.items().stream().filter(item -> !item.isRefused()).forEach(_ -> summary.add(UNREPORTED, ""));
        }
    }

    private static boolean isRebuildRequest(final AppliedCommand command) {
        return command.templateId() == ReserveForRepositionDecoder.TEMPLATE_ID
                && command.isWellFormed()
                && command.decode(new ReserveForRepositionDecoder()).kind() == RepositionKind.RECOVER;
    }

    private void check(final long nowMs, final BlockingQueries state) {
        final long before = missing;
        missing = missingSegments(state);
        if (phase == Phase.IDLE) {
            if (missing > 0) {
                begin(nowMs);
            }
        } else if (missing == 0) {
            phase = Phase.IDLE;
            final String duration = beganMs == 0 ? "" : " after " + Text.duration(nowMs - beganMs);
            summary.add(ENDED, "The rebuild ended" + duration + ": no segment is missing.");
        } else if (missing < before) {
            if (phase == Phase.STALLED) {
                summary.add(RESUMED, "The rebuild is making progress, with " + segments() + " left.");
            }
            phase = Phase.RUNNING;
            progressMs = nowMs;
        } else if (phase == Phase.RUNNING && nowMs - progressMs >= STALL_MS) {
            phase = Phase.STALLED;
            summary.add(STALLED, "The rebuild has stalled, with " + segments() + " left" + obstacle(state) + '.');
        }
    }

    private void begin(final long nowMs) {
        phase = Phase.RUNNING;
        beganMs = nowMs;
        progressMs = nowMs;
        summary.add(NEEDED, "A rebuild is needed: " + segments() + (missing == 1 ? " is" : " are") + " missing.");
    }

    private String segments() {
        return Text.count(missing, "segment");
    }

    private static String obstacle(final BlockingQueries state) {
        final Observation seen = Observation.ofPast(state);
        return RebuildBlocker.of(seen)
                .map(blocker -> ": " + blocker.cause(seen))
                .orElse("");
    }

    private static long missingSegments(final BlockingQueries state) {
        final BlockingQueries ems = CachingChannel.around(state);
        return MissingSegments.of(
                        new ManagerQueries(ems).recovery(),
                        new ManagerQueries(ems).obstacles(),
                        new ManagerQueries(ems).holdings())
                .segments();
    }
}
