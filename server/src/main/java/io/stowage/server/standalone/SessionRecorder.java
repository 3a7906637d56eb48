package io.stowage.server.standalone;

import io.stowage.server.admin.ServerCounter;
import io.stowage.server.admin.ServerCounters;
import io.stowage.server.datagram.DatagramLink;
import io.stowage.server.session.EndReason;
import io.stowage.server.session.Refusal;
import io.stowage.server.session.Refusals;
import io.stowage.server.session.Session;
import io.stowage.server.session.SessionListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts sessions, logs why they ended, and queues the log entry that notifies the engine of each end. Confined to the
 * server thread.
 */
final class SessionRecorder implements SessionListener {
    private static final Logger LOGGER = LoggerFactory.getLogger(SessionRecorder.class);

    private static final EndReason[] REASONS = EndReason.values();

    private final HostEntries hostEntries;
    private final ServerCounters counters;
    private final Refusals refusals;
    private final @Nullable DatagramLink datagrams;
    private final int[] endedCounts = new int[REASONS.length];
    private final @Nullable Session[] lastEnded = new Session[endedCounts.length];
    private int openCount;

    SessionRecorder(
            final HostEntries hostEntries,
            final ServerCounters counters,
            final Refusals refusals,
            final @Nullable DatagramLink datagrams) {
        this.hostEntries = hostEntries;
        this.counters = counters;
        this.refusals = refusals;
        this.datagrams = datagrams;
    }

    @Override
    public void onOpened(final Session session) {
        openCount++;
        publish();
        LOGGER.debug("{} is open", session);
    }

    @Override
    public void onRefused(final Session session, final Refusal why) {
        publish();
    }

    @Override
    public void onEnded(final Session session, final EndReason why, final boolean wasOpen) {
        if (!wasOpen) {
            return;
        }
        hostEntries.sessionClosed(session.id());
        openCount--;
        publish();
        if (why == EndReason.TOO_SLOW) {
            counters.increment(ServerCounter.SESSIONS_CLOSED_SLOW);
        }
        switch (why) {
            case CLOSED_BY_CLIENT, SERVER_CLOSED, IMAGE_LOST -> LOGGER.debug("{}: {}", session, why.detail());
            default -> {
                endedCounts[why.ordinal()]++;
                lastEnded[why.ordinal()] = session;
            }
        }
    }

    /**
     * Updates the session counters, and warns about the sessions that ended abnormally since the last call. It logs one
     * line per reason, because a dying process may end hundreds.
     */
    @Override
    public void onTick() {
        publish();
        for (final EndReason why : REASONS) {
            final int count = endedCounts[why.ordinal()];
            if (count > 0) {
                LOGGER.warn(
                        "closed {}{}: {}",
                        lastEnded[why.ordinal()],
                        count == 1 ? "" : " and " + (count - 1) + " more",
                        why.detail());
                endedCounts[why.ordinal()] = 0;
                lastEnded[why.ordinal()] = null;
            }
        }
    }

    /**
     * Updates the session counters, including the sessions that the datagram listener has opened or refused on its own
     * thread.
     */
    private void publish() {
        counters.set(ServerCounter.SESSIONS_OPEN, openCount + (datagrams == null ? 0 : datagrams.sessionCount()));
        counters.set(refusals);
    }
}
