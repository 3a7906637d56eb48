package io.stowage.client.internal.inprocess;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.stowage.client.StowageException;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.settings.Deadline;
import io.stowage.client.internal.transport.ConnectState;
import io.stowage.client.internal.transport.Transport;
import io.stowage.client.internal.transport.TransportConnect;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/** Opens a session with an {@link InProcessEndpoint}. */
@SuppressWarnings("doclint:missing")
public final class InProcessTransportConnect implements TransportConnect {
    private final InProcessEndpoint server;
    private final NanoClock clock;
    private final CommandIdentity identity;
    private final Deadline deadline;
    private ConnectState state = ConnectState.AWAIT_SESSION_EVENT;

    public InProcessTransportConnect(
            final InProcessEndpoint server,
            final NanoClock clock,
            final CommandIdentity identity,
            final Deadline deadline) {
        this.server = server;
        this.clock = clock;
        this.identity = identity;
        this.deadline = deadline;
    }

    @Override
    public ConnectState state() {
        return state;
    }

    @Override
    public @Nullable Transport poll() {
        final InProcessEndpoint.Session session = server.open(identity);
        if (session != null) {
            state = ConnectState.DONE;
            return new SessionTransport(session, new Header(0, 0));
        }
        if (deadline.isExpired(clock)) {
            close();
            throw new StowageException("the in-process server did not start " + deadline.text());
        }
        return null;
    }

    @Override
    public void close() {
        if (state != ConnectState.DONE) {
            state = ConnectState.FAILED;
        }
    }

    private record SessionTransport(InProcessEndpoint.Session session, Header header) implements Transport {
        @Override
        public long sessionId() {
            return session.id();
        }

        @Override
        public int leaderMember() {
            return -1;
        }

        @Override
        public int maxFrameLength() {
            return session.maxFrameLength();
        }

        @Override
        public long offer(final DirectBuffer frame, final int offset, final int length) {
            return session.offer(frame, offset, length);
        }

        @Override
        public int poll(final ControlledFragmentHandler frames) {
            return session.poll((frame, offset, length) ->
                    frames.onFragment(frame, offset, length, header) != ControlledFragmentHandler.Action.ABORT);
        }

        @Override
        public boolean keepAlive() {
            return true;
        }

        @Override
        public @Nullable String loss() {
            return session.isOpen() ? null : "the in-process server has stopped";
        }

        @Override
        public boolean takeLeaderChange() {
            return false;
        }

        @Override
        public void endSession() {
            session.close();
        }

        @Override
        public void close() {
            session.close();
        }
    }
}
