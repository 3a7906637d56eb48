package io.stowage.client.internal.session;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.stowage.client.ResultText;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.FrameHandler;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.aeron.SessionAeron;
import io.stowage.client.internal.frame.FrameReader;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.client.internal.transport.Transport;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SessionEventDecoder;
import java.util.UUID;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One session, from its acceptance to its loss: sends and receives frames, and keeps the session alive. {@code
 * StowageClient} is its public face, and documents the methods that they share.
 */
@SuppressWarnings("doclint:missing")
public final class OpenSession implements FrameSink, AutoCloseable {
    public enum State {
        OPEN,
        LOST,
        CLOSED
    }

    /**
     * While frames keep arriving, only one poll in this many reads the clock and checks the connection, which reduces
     * reply latency. The number is small enough that a client that polls once a second still keeps its session alive.
     */
    private static final int POLLS_PER_CHECK = 4;

    private final SessionResources resources;
    private final SessionSettings settings;
    private final SessionAeron aeron;
    private final CommandIdentity identity;
    private final Transport transport;
    private final boolean closesResources;
    private final ControlledFragmentHandler fragmentHandler = this::onFragment;
    private final FrameReader reader = new FrameReader();
    private final SessionEventDecoder sessionEvent = new SessionEventDecoder();

    private State state = State.OPEN;
    private String lossText = "";
    private FrameHandler handler = (frame, offset, length) -> true;
    private long lastSentNs;
    private int busyPolls;

    OpenSession(
            final SessionResources resources,
            final CommandIdentity identity,
            final Transport transport,
            final boolean closesResources) {
        this.resources = resources;
        settings = resources.settings();
        aeron = resources.aeron();
        this.identity = identity;
        this.transport = transport;
        this.closesResources = closesResources;
        lastSentNs = settings.nanoClock().nanoTime();
    }

    @Override
    public long offer(final DirectBuffer frame, final int offset, final int length) {
        if (state != State.OPEN) {
            return state == State.CLOSED ? OfferCode.CLOSED : OfferCode.NOT_CONNECTED;
        }
        if (length > transport.maxFrameLength()) {
            return OfferCode.FRAME_TOO_LONG;
        }
        final long result = transport.offer(frame, offset, length);
        if (result > 0) {
            lastSentNs = settings.nanoClock().nanoTime();
        } else {
            checkForLoss();
        }
        return result;
    }

    @Override
    public int maxFrameLength() {
        return transport.maxFrameLength();
    }

    public int poll(final FrameHandler frames) {
        int work = aeron.poll();
        if (state == State.OPEN) {
            handler = frames;
            final int taken = transport.poll(fragmentHandler);
            work += taken;
            if (taken > 0 && ++busyPolls < POLLS_PER_CHECK) {
                return work;
            }
            busyPolls = 0;
        }
        if (state == State.OPEN) {
            work += keepSessionAlive();
        }
        if (state == State.OPEN) {
            checkForLoss();
        }
        return work;
    }

    public State state() {
        return state;
    }

    public String lossText() {
        return lossText;
    }

    public long sessionId() {
        return transport.sessionId();
    }

    public int leaderMember() {
        return transport.leaderMember();
    }

    public CommandIdentity identity() {
        return identity;
    }

    public UUID clusterId() {
        return new UUID(identity.clusterHigh(), identity.clusterLow());
    }

    @Override
    public void close() {
        if (state == State.CLOSED) {
            return;
        }
        if (state == State.OPEN) {
            transport.endSession();
        }
        state = State.CLOSED;
        transport.close();
        if (closesResources) {
            CloseHelper.close(settings.errorHandler(), resources);
        }
    }

    /**
     * Returns whether the leader has changed since the last call. If so, unanswered requests may or may not have
     * arrived.
     */
    boolean takeLeaderChange() {
        return transport.takeLeaderChange();
    }

    /** Returns the session that replaces this lost one, if one is already open. It does not close the resources. */
    @Nullable
    OpenSession takeSuccessor() {
        final Transport next = transport.takeSuccessor();
        return next == null ? null : new OpenSession(resources, identity, next, false);
    }

    boolean takesRegisteredId() {
        return transport.takesRegisteredId();
    }

    private int keepSessionAlive() {
        final long nowNs = settings.nanoClock().nanoTime();
        transport.probe(nowNs);
        if (nowNs - lastSentNs < settings.keepAliveIntervalNs() || !transport.keepAlive()) {
            return 0;
        }
        lastSentNs = nowNs;
        return 1;
    }

    private ControlledFragmentHandler.Action onFragment(
            final DirectBuffer frame, final int offset, final int length, final Header header) {
        if (reader.wrap(frame, offset, length) && reader.templateId() == SessionEventDecoder.TEMPLATE_ID) {
            sessionEvent.wrapAndApplyHeader(frame, offset, reader.header());
            onSessionEvent();
            return state == State.OPEN
                    ? ControlledFragmentHandler.Action.CONTINUE
                    : ControlledFragmentHandler.Action.BREAK;
        }
        return handler.onFrame(frame, offset, length)
                ? ControlledFragmentHandler.Action.CONTINUE
                : ControlledFragmentHandler.Action.ABORT;
    }

    private void onSessionEvent() {
        if (sessionEvent.sessionId() != transport.sessionId()) {
            return;
        }
        final Reason reason = sessionEvent.reason();
        final ResultCode result = sessionEvent.result();
        if (sessionEvent.closed() == BooleanType.TRUE || result != ResultCode.OK) {
            final String detail = sessionEvent.detail();
            lose(detail.isEmpty() ? "the server closed the session: " + ResultText.of(result, reason, 0, 0) : detail);
        }
    }

    private void checkForLoss() {
        final String loss = transport.loss();
        if (loss != null) {
            lose(loss);
        }
    }

    private void lose(final String text) {
        state = State.LOST;
        lossText = text;
    }
}
