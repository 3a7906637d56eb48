package io.stowage.bench.load;

import io.stowage.bench.harness.BenchException;
import io.stowage.client.StowageClient;
import io.stowage.client.internal.frame.FrameReader;
import io.stowage.codecs.wire.Templates;
import io.stowage.engine.local.Commander;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;

/** Sends one command at a time over a session, and waits for its reply. Used only for setup. */
public final class SessionCommander extends Commander {
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(60);

    private final StowageClient session;
    private final IdleStrategy idle;
    private final FrameReader reader = new FrameReader();
    private boolean isAnswered;

    /** Wraps an open session. */
    public SessionCommander(final StowageClient session, final UUID clusterId, final IdleStrategy idle) {
        cluster(clusterId.getMostSignificantBits(), clusterId.getLeastSignificantBits());
        this.session = session;
        this.idle = idle;
    }

    @Override
    protected void exchange(final long ignoredSessionId, final DirectBuffer buffer, final int length) {
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        isAnswered = false;
        while (session.offer(buffer, 0, length) <= 0) {
            step(deadlineNs);
        }
        while (!isAnswered) {
            step(deadlineNs);
        }
    }

    private void step(final long deadlineNs) {
        idle.idle(session.poll(this::onFrame));
        if (session.state() != StowageClient.State.OPEN) {
            throw new BenchException("the session ended during fleet setup: " + session.lossText());
        }
        if (System.nanoTime() - deadlineNs >= 0) {
            throw new BenchException(
                    "a command was not answered within a minute during fleet setup; see the server errors above");
        }
    }

    private boolean onFrame(final DirectBuffer frame, final int offset, final int length) {
        if (reader.wrap(frame, offset, length) && Templates.isReply(reader.templateId())) {
            keepReply(frame, offset, length);
            isAnswered = true;
        }
        return true;
    }
}
